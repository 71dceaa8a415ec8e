import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// Stores' submissions of facts, which the node's write scheduler treats as bulk work.
extension LedgerServices {
    /// The timeout for a submission of facts to be started by the write scheduler.
    private static let factTimeout: TimeAmount = .seconds(5)
    /// The range of retry delays, in milliseconds, for a refused store; it is wide so that retries spread out.
    private static let factRetryDelay: ClosedRange<UInt64> = 250...2_500

    func registerFacts(in router: inout GRPCRouter) {
        router.unary(CommandMethod.submitFacts.path) { bytes, call in
            do throws(Problem) {
                let incoming = try CommandMethod.submitFacts.request(from: bytes.readableBytesSpan)
                if let problem = call.oldAgentProblem(of: incoming.request, node.measures) {
                    throw problem
                }
                if incoming.isHeartbeat, maySendHeartbeat(incoming, from: call) {
                    answerHeartbeat(incoming, for: call)
                } else {
                    submitFacts(incoming, for: call)
                }
            } catch {
                call.fail(GRPCStatus(error))
            }
        }
    }

    /// Answers an idle agent's heartbeat without a log entry if possible, and submits it otherwise.
    private func answerHeartbeat(_ incoming: IncomingRequest, for call: GRPCServerCall) {
        let handle = call.handle
        // Leave the rest of the call's time for a log write, in case one is needed.
        let deadline = min(deadline(of: call), .now() + Self.factTimeout)
        node.answerHeartbeat(incoming.request, deadline: deadline) { [self] answer in
            handle.run { call in
                if let answer {
                    end(call, withCredit: .answered(answer))
                } else {
                    submitFacts(incoming, for: call)
                }
            }
        }
    }

    private func submitFacts(_ incoming: IncomingRequest, for call: GRPCServerCall) {
        let handle = call.handle
        var requester = requester(of: call)
        // Refuse before the agent's own deadline, because an agent that times out considers the node dead.
        requester.options.startDeadline = min(earlyDeadline(of: call), .now() + Self.factTimeout)
        submit([incoming], by: requester, deadline: deadline(of: call)) { _, result in
            handle.run { end($0, withCredit: result) }
        }
    }

    private func end(_ call: GRPCServerCall, withCredit result: CommandResult) {
        var result = result
        if case .failed(var problem) = result, problem.reason == .overloaded {
            problem.retryDelay = Milliseconds(.random(in: Self.factRetryDelay))
            result = .failed(problem)
        }
        call.end(with: result) { $0.messageBytes(credit: $0.outcome.factCredit) }
    }
}

extension Outcome {
    /// The number of facts that the store may send in its next submission.
    ///
    /// A submission is one log entry, and all other writes wait while it is applied. A fact that cancels holds counts
    /// as four, and a store's next facts are assumed to cost as much as its last ones.
    var factCredit: Int {
        let full = 64
        guard case .facts(let receipt) = self, !receipt.fates.isEmpty else { return full }
        let weight = receipt.fates.reduce(0) { $0 + ($1.contains(.curedHolds) ? 4 : 1) }
        return full * receipt.fates.count / weight
    }
}

extension IncomingRequest {
    /// Whether this is an agent's heartbeat, which is a submission without any facts.
    fileprivate var isHeartbeat: Bool {
        guard !validateOnly, case .submitFacts(let command) = request.command else { return false }
        return command.facts.isEmpty && !command.isSalvage
    }
}
