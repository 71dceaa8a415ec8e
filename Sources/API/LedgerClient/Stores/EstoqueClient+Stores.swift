import GRPCWire
public import Ledger
import LedgerAPI

/// Commands about stores' agents; as with other commands, retries reuse the request id.
extension EstoqueClient {
    /// Registers a store's agent, renews its registration, or lets a new agent take over.
    public func registerStore(
        _ command: RegisterStore,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<StoreAgent> {
        let answer = try await send(.registerStore(command), id: id, timeout: timeout)
        guard case .store(let agent) = answer.outcome else { throw .unreadable(id) }
        return Applied(agent, answer)
    }

    /// Sends a store's facts to the cluster.
    public func submitFacts(
        _ submission: FactSubmission,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<FactsTaken> {
        let request = Request(id: id, actor: actor, command: .submitFacts(submission.command))
        var credit: UInt32 = 0
        let failover = submission.facts.isEmpty ? failover : failover.patient
        let answer = try await failover.send(id, timeout: timeout) { link, time in
            let (result, granted) = await withCheckedContinuation {
                (continuation: CheckedContinuation<(CommandResult, UInt32), Never>) in
                link.connection.onLoop { _ in
                    link.unary.submit(request, within: time) {
                        continuation.resume(returning: ($0, $1))
                    }
                }
            }
            credit = granted
            return result
        }
        guard case .facts(let receipt) = answer.outcome else { throw .unreadable(id) }
        return Applied(FactsTaken(receipt: receipt, credit: Int(credit)), answer)
    }

    /// Requests an allotment, the units that an agent may sell on its own; the cluster may grant less.
    public func grantAllotment(
        _ command: GrantAllotment,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<StoreAllotments> {
        try await allotments(.grantAllotment(command), id, timeout)
    }

    /// Asks an agent to return allotted units the next time that it is in contact.
    public func recallAllotment(
        _ command: RecallAllotment,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<StoreAllotments> {
        try await allotments(.recallAllotment(command), id, timeout)
    }

    /// Takes an allotment away from an unreachable agent, which may already have sold the units.
    public func revokeAllotment(
        _ command: RevokeAllotment,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<StoreAllotments> {
        try await allotments(.revokeAllotment(command), id, timeout)
    }

    /// Records an operator's decision on a conflict, and returns the outcome.
    public func resolveConflict(
        _ command: ResolveConflict,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<Outcome> {
        let answer = try await send(.resolveConflict(command), id: id, timeout: timeout)
        return Applied(answer.outcome, answer)
    }

    /// Applies a quarantined fact, or discards it if `drop` is set.
    ///
    /// The node reads the fact's content from its own database.
    public func replayFact(
        _ mark: FactMark,
        reason: Reference,
        drop: Bool = false,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Applied<FactsReceipt> {
        let message = ProtoReplayFactRequest(mark, drop: drop, reason: reason, id, actor)
        let answer = try await send(.replayFact, message.wireBytes, id, timeout)
        guard case .facts(let receipt) = answer.outcome else { throw .unreadable(id) }
        return Applied(receipt, answer)
    }

    private func allotments(
        _ command: Command,
        _ id: RequestID,
        _ timeout: Duration?
    ) async throws(EstoqueError) -> Applied<StoreAllotments> {
        let answer = try await send(command, id: id, timeout: timeout)
        guard case .allotments(let epoch, let views) = answer.outcome else { throw .unreadable(id) }
        return Applied(StoreAllotments(epoch: epoch, allotments: views), answer)
    }
}

/// The allotments of a store's agent after a command.
public struct StoreAllotments: Equatable, Sendable {
    /// The current epoch of the store's agent.
    public var epoch: UInt32
    /// The allotments of the items in the command; after a revocation, `frozen` is the quantity that was freed.
    public var allotments: [AllotmentView]
}

extension Request {
    /// Rejects `returnAllotment`, which can only be sent inside a fact.
    func checkIsCommand() throws(EstoqueError) {
        guard case .returnAllotment = command else { return }
        throw unfit("command", "an allotment can only be returned in a fact")
    }

    /// Rejects commands that a Session or a Batch can't carry, such as those about stores.
    func checkIsCommon() throws(EstoqueError) {
        try checkIsCommand()
        guard CommandMethod(command).isOnlyUnary else { return }
        throw unfit(
            "command",
            "can't be sent in a session or a batch; send it as a call of its own"
        )
    }

    private func unfit(_ field: String, _ description: String) -> EstoqueError {
        let violation = FieldViolation(field: field, description: description)
        return EstoqueError(Problem(InvalidRequest(violations: [violation])), requestID: id)
    }
}
