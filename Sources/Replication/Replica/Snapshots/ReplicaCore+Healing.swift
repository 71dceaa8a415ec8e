import DequeModule
import Raft

/// A node's knowledge of damaged databases, both its own and its peers'.
struct Healing {
    /// A description of the damage to this node's database; nil if it is intact or a snapshot has replaced it.
    var damage: String?
    var requestedAt: NodeInstant?
    /// The time since which there has been no leader with an intact database.
    var unrecoverableSince: NodeInstant?
    /// The latest snapshot request from each peer whose database is damaged.
    var requests: [NodeID: (atLeast: LogIndex, receivedAt: NodeInstant)] = [:]

    static let requestInterval: UInt64 = 250_000_000
    /// How long a damaged majority waits for an intact node to become leader before it halts.
    static let timeout: UInt64 = 10_000_000_000

    func hasRequested(_ peer: NodeID, within span: UInt64, of now: NodeInstant) -> Bool {
        requests[peer].map { now.nanoseconds(since: $0.receivedAt) < span } ?? false
    }
}

/// Repairs a damaged database by replacing it with a snapshot from the leader (rule 28).
///
/// The log is still intact, so meanwhile the node keeps voting and acknowledging entries.
extension ReplicaCore {
    /// A description of the database's damage, or nil; while it is set, nothing is read or applied.
    public var damage: String? { healing.damage }

    /// Returns the lowest index at which a snapshot is still of use to this peer.
    public func oldestUsefulSnapshot(for peer: NodeID) -> LogIndex {
        max(raft.status.snapshot.index, healing.requests[peer]?.atLeast ?? 0)
    }

    /// Halts the node, unless the error is database damage that a snapshot from another member could repair.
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

    /// Periodically requests a snapshot from all members while this node's database is damaged.
    ///
    /// Only the leader sends one; the others use the request to count the damaged nodes.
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
        // The long time span also counts damaged nodes that have just halted.
        let damaged = voters.filter {
            $0 == id || healing.hasRequested($0, within: 2 * Healing.timeout, of: now)
        }
        guard now.nanoseconds(since: since) >= Healing.timeout, damaged.count > voters.count / 2
        else { return }
        let names = damaged.map { $0.name }.joined(separator: ", ")
        halted = .damage("\(damage); the databases of a majority are damaged (\(names))")
    }
}
