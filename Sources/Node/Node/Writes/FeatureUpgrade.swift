import Ledger
import NIOCore
import Raft
import Replica

/// Raises the cluster's feature version from the leader, as soon as every member can read the newest one.
///
/// A ledger that an older release left below ``FeatureVersion/oldestWritten`` goes there first. Every release that can
/// be a peer reads that version, so this step waits for no member.
final class FeatureUpgrade {
    private unowned let node: NodeLoop
    private var isInFlight = false

    init(_ node: NodeLoop) { self.node = node }

    func raiseIfPossible() {
        let (isLeader, number) = node.withCore { ($0.isLeader, $0.featureVersion) }
        let current = FeatureVersion(active: number)
        guard isLeader, current < .newest, !isInFlight else { return }
        isInFlight = true
        let next: FeatureVersion = current < .oldestWritten ? .oldestWritten : .newest
        // The leader refuses this without a message or an entry while a member is too old, so each tick can try.
        node.admin.submit(.raise(to: next), deadline: .now() + .seconds(2)) { [self] _ in
            isInFlight = false
        }
    }
}

extension AdminRequest {
    static func raise(to version: FeatureVersion) -> Self {
        .change(.raise(level: version.rawValue), expecting: nil)
    }
}
