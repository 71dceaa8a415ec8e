import DequeModule
import Raft

/// What a node knows of damaged states, its own and others'.
struct Healing {
    /// What is wrong with its own, until a copy takes its place.
    var damage: String?
    var requestedAt: NodeInstant?
    /// Since when there has been no leader with a sound state.
    var unrecoverableSince: NodeInstant?
    /// What peers last asked for.
    var requests: [NodeID: (atLeast: LogIndex, receivedAt: NodeInstant)] = [:]

    static let requestInterval: UInt64 = 250_000_000
    /// So long a damaged majority waits for a sound node to lead.
    static let timeout: UInt64 = 10_000_000_000

    func hasRequested(_ peer: NodeID, within span: UInt64, of now: NodeInstant) -> Bool {
        requests[peer].map { now.nanoseconds(since: $0.receivedAt) < span } ?? false
    }
}

/// A damaged state is given up, and the leader's copy takes its place (rule 28).
///
/// The log is sound, so the node keeps its promises, votes and acknowledges meanwhile.
extension ReplicaCore {
    /// Why there is no state to be read or applied to.
    public var damage: String? { healing.damage }

    /// A copy is of use to a peer from this position on.
    public func oldestUsefulSnapshot(for peer: NodeID) -> LogIndex {
        max(raft.status.snapshot.index, healing.requests[peer]?.atLeast ?? 0)
    }

    /// Gives up a damaged state where somebody else may have a sound one; else the node halts.
    mutating func fail(_ halt: ReplicaHalt) {
        guard case .damage(let reason) = halt, !isInstalling,
            raft.status.configuration.configuration.members != [id]
        else {
            halted = halt
            return
        }
        guard damage == nil else { return }
        healing = Healing(damage: reason, requests: healing.requests)
        stepRaft(.applied(through: applied))
        stepRaft(.stateLost)
        toApply.removeAll()
        sealed = []
        sealedIndex = applied
        abandonPending()
    }

    mutating func receiveSnapshotRequest(
        atLeast index: LogIndex,
        from peer: NodeID,
        now: NodeInstant
    ) {
        healing.requests[peer] = (index, now)
        stepRaft(.snapshotWanted(peer: peer))
    }

    /// The leader answers; the others count who is damaged.
    mutating func requestSnapshot(now: NodeInstant) {
        guard let damage else { return }
        guard !isFetching else {
            healing.unrecoverableSince = nil
            return
        }
        if let requested = healing.requestedAt,
            now.nanoseconds(since: requested) < Healing.requestInterval
        {
            return
        }
        healing.requestedAt = now
        let status = raft.status
        var requested = status.configuration.configuration.members
        if let leader = status.leader, !requested.contains(leader) { requested.append(leader) }
        for peer in requested where peer != id {
            peerMessages.append((peer, .snapshotWanted(atLeast: applied)))
        }
        haltIfUnrecoverable(damage, status, now: now)
    }

    private mutating func haltIfUnrecoverable(_ damage: String, _ status: Status, now: NodeInstant)
    {
        if let leader = status.leader, leader != id,
            !healing.hasRequested(leader, within: 8 * Healing.requestInterval, of: now)
        {
            healing.unrecoverableSince = nil
            return
        }
        let since = healing.unrecoverableSince ?? now
        healing.unrecoverableSince = since
        let voters = status.configuration.configuration.voters
        // Those that have just halted count, too.
        let damaged = voters.filter {
            $0 == id || healing.hasRequested($0, within: 2 * Healing.timeout, of: now)
        }
        guard now.nanoseconds(since: since) >= Healing.timeout, damaged.count > voters.count / 2
        else { return }
        let names = damaged.map { $0.name }.joined(separator: ", ")
        halted = .damage("\(damage); the databases of a majority are damaged (\(names))")
    }
}
