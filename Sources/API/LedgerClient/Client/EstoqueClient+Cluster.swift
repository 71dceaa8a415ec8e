public import Ledger
package import LedgerAPI
import SwiftProtobuf

/// Changes of the cluster's membership and leader, which any node accepts and forwards to the leader.
///
/// These calls have no request id, so the client retries only if an attempt certainly had no effect. Otherwise the call
/// fails with ``EstoqueError/isOutcomeUnknown``, and the message says what the cluster's status shows. A change that
/// names an expected configuration is safe to repeat even then, because it can't be applied twice.
extension EstoqueClient {
    /// Starts a membership change, whose progress the cluster's status then shows.
    /// - Parameters:
    ///   - change: The change to make.
    ///   - configuration: The log position of the configuration that the caller has seen. If the current
    ///     one differs, the call fails with `CONFIGURATION_MOVED`. Nil skips this check.
    ///   - timeout: The timeout for all attempts together, or nil for the client's default.
    /// - Returns: The position of the change's first entry in the leader's log.
    /// - Throws: The reason why the change didn't start, or that its outcome is unknown.
    public func change(
        _ change: MemberChange,
        expecting configuration: Position? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Position {
        var request = change.request
        if let configuration { request.expectedConfiguration = configuration.rawValue }
        let answer: ProtoChangeMembersResponse = try await begin(
            request,
            timeout: timeout,
            isSeen: { change.isSeen(in: $0) }
        )
        return Position(answer.configurationPosition)
    }

    /// Transfers leadership to the named voter, or else to the voter with the most complete log.
    /// - Returns: The id of the node to which leadership is being transferred.
    public func transferLeadership(
        to node: String? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> String {
        let answer: ProtoTransferLeadershipResponse = try await begin(
            ProtoTransferLeadershipRequest.with { $0.nodeID = node ?? "" },
            timeout: timeout,
            isSeen: { status in
                node.map { [status.transferTargetID, status.leaderID].contains($0) }
                    ?? status.hasTransferTargetID
            }
        )
        return answer.nodeID
    }

    /// Returns the leader's view of the cluster; a follower forwards the query to the leader.
    package func leaderStatus(
        through node: NodeAddress? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ProtoGetStatusResponse {
        try await ask(ProtoGetStatusRequest.with { $0.ofLeader = true }, of: node, timeout: timeout)
    }

    private func begin<Answer: Message>(
        _ request: some MethodRequest,
        timeout: Duration?,
        isSeen: (ProtoGetStatusResponse) -> Bool
    ) async throws(EstoqueError) -> Answer {
        do throws(Failover.Failure) {
            return try await call(request, timeout: timeout, isRepeatable: false)
        } catch {
            guard error.isOutcomeUnknown else { throw EstoqueError(error.problem) }
            throw await whatIsKnown(after: error.problem, isSeen)
        }
    }

    /// Builds the error for a change with an unknown outcome, adding whether the leader's status shows the change.
    private func whatIsKnown(
        after problem: Problem,
        _ isSeen: (ProtoGetStatusResponse) -> Bool
    ) async -> EstoqueError {
        var problem = problem
        problem.reason = .outcomeUnknown
        let said = "the change may or may not have started (\(problem.message))"
        do throws(EstoqueError) {
            let status = try await leaderStatus(timeout: failover.options.attemptTimeout)
            let isSeen = isSeen(status)
            problem.metadata[MetadataName.configurationPosition] =
                String(status.configurationPosition)
            problem.metadata[MetadataName.isChangeSeen] = String(isSeen)
            problem.message =
                "\(said); "
                + (isSeen
                    ? "the status of the leader, \(status.nodeID), shows the change"
                    : "the status of the leader, \(status.nodeID), doesn't show the change yet")
        } catch {
            problem.message =
                "\(said), and the leader's status is not available; check later with `estoque cluster status`"
        }
        return EstoqueError(problem, isOutcomeUnknown: true)
    }
}
