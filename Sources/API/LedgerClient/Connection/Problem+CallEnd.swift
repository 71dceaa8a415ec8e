package import GRPCWire
import Ledger
package import LedgerAPI

extension CommandResult {
    /// Converts the final status of a failed call to a refusal or a problem.
    package init(_ end: GRPCCallEnd) {
        guard let decoded = Problem.decode(statusBytes: end.status.details) else {
            self = .failed(Problem(bare: end))
            return
        }
        self = decoded.answer.map(Self.answered) ?? .failed(decoded.problem)
    }
}

extension Problem {
    /// Converts the final status of a failed call to a problem, even if it is a refusal.
    package init(_ end: GRPCCallEnd) {
        switch CommandResult(end) {
        case .failed(let problem): self = problem
        case .answered(let answer): self = answer.refusal.map(Problem.init) ?? .unreadableAnswer
        }
    }

    /// Converts a status that has no Estoque details, such as one from the transport or a proxy.
    fileprivate init(bare end: GRPCCallEnd) {
        let code = end.status.code
        self.init(
            code: code,
            reason: Self.reason(code, mayHaveRun: end.mayHaveRun),
            message: end.status.message.isEmpty ? "\(code)" : end.status.message
        )
    }

    private static func reason(_ code: StatusCode, mayHaveRun: Bool) -> Reason {
        switch code {
        case .cancelled: .cancelled
        case .resourceExhausted: .overloaded
        case .unavailable: mayHaveRun ? .connectionLost : .unreachable
        case .deadlineExceeded: mayHaveRun ? .outcomeUnknown : .unreachable
        default: Reason(rawValue: "\(code)".uppercased())
        }
    }

    static func unreachable(_ message: String) -> Problem {
        Problem(reason: .unreachable, message: message)
    }

    static var unreadableAnswer: Problem {
        Problem(
            reason: .unreadableAnswer,
            message: "this client can't decode the answer; it may be older than the node"
        )
    }

    static var cancelled: Problem {
        Problem(reason: .cancelled, message: "the caller's task was cancelled")
    }

    /// The session already has its maximum number of commands in flight, so this one wasn't sent.
    static var tooManyInFlight: Problem {
        Problem(
            reason: .overloaded,
            message: "too many commands are in flight in this session"
        )
    }

    /// The command's deadline passed before it was sent.
    static var neverSent: Problem {
        .unreachable("the command could not be sent before its deadline")
    }

    /// The command was sent, but its deadline passed before the answer arrived.
    static var noAnswerInTime: Problem {
        Problem(
            reason: .outcomeUnknown,
            message: "no answer came before the deadline"
        )
    }
}

extension Answer {
    var refusal: Refusal? {
        guard case .refused(let refusal) = outcome else { return nil }
        return refusal
    }
}
