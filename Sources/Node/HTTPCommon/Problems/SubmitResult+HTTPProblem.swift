package import Ledger
import LedgerAPI
import NodeInterface

extension SubmitResult {
    /// Returns the ledger's answer, or throws the HTTP error for a refusal or a failure.
    package func acceptedAnswer() throws(HTTPProblem) -> Answer {
        switch self {
        case .answered(let answer):
            if case .refused(let refusal) = answer.outcome { throw HTTPProblem(refusal) }
            return answer
        case .noLeader: throw HTTPProblem(.notLeader)
        case .overloaded: throw HTTPProblem(.overloaded)
        case .unreadable(let failure): throw HTTPProblem.unreadable(failure)
        case .unknown: throw HTTPProblem(.outcomeUnknown)
        }
    }
}

extension HTTPProblem {
    /// Returns the error for a write that depends on a read, when that read has failed.
    static func unreadable(_ failure: ReadFailure) -> HTTPProblem {
        switch failure {
        case .notReady: HTTPProblem(.notReady)
        case .overloaded: HTTPProblem(.overloaded)
        case .volumeMissing: HTTPProblem(.volumeMissing)
        default: HTTPProblem(.notLeader)
        }
    }
}
