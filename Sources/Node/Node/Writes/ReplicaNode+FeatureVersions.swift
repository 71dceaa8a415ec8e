import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica

/// Handling of requests that need a feature version that this node hasn't applied yet.
extension ReplicaNode {
    /// Passes nil to `done` once the cluster has `version`, or else the result for the requests that need it.
    ///
    /// Only the refusal because a member is too old is an answer. Any other failure may pass.
    func require(
        _ version: FeatureVersion,
        deadline: NIODeadline,
        _ done: @escaping @Sendable (_ failure: SubmitResult?) -> Void
    ) {
        administer(.raise(to: version), deadline: deadline) { [self] result in
            switch result {
            case .accepted(let index):
                // Wait until the new version is committed, because only then are older nodes kept out of the cluster.
                onLoop { loop in
                    let session = Consistency.session(minPosition: Position(index.rawValue))
                    loop.reads.whenReadable(session, deadline: deadline) { failure in
                        done(failure == nil ? nil : .noLeader)
                    }
                }
            case .refused(let refusal) where refusal.reason == .memberBehind:
                done(.answered(answer(refusal)))
            case .refused where .now() + Self.retryPause < deadline:
                // A leader refuses for a moment after its election, and while it commits the same change.
                eventLoop.scheduleTask(in: Self.retryPause) { [self] in
                    require(version, deadline: deadline, done)
                }
            case .refused, .transferring, .noLeader, .unknown:
                // The requests weren't written, so report a retryable failure; a retry may find a stable leader.
                done(.noLeader)
            }
        }
    }

    private static let retryPause = TimeAmount.milliseconds(20)

    private func answer(_ refusal: AdminRefusal) -> Answer {
        let status = status
        let violation = FieldViolation(
            field: "command",
            description: """
                uses a feature of a newer version, which all nodes must understand first: \(refusal.detail)
                """
        )
        return Answer(
            position: status.applied,
            logTime: status.clocks.ledgerTime ?? LogTime(microseconds: 0),
            outcome: .refused(.malformed(violation))
        )
    }
}
