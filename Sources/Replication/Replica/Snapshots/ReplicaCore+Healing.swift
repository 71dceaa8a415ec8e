import DequeModule
package import Raft

/// What a node knows of damaged states, its own and others'.
struct Healing {
    /// What is wrong with its own, until a copy takes its place.
    var damage: String?
    var askedAt: NodeInstant?
    /// Since when there has been no leader with a sound state.
    var helplessSince: NodeInstant?
    /// What peers last asked for.
    var wishes: [NodeID: (atLeast: LogIndex, heardAt: NodeInstant)] = [:]

    static let askEvery: UInt64 = 250_000_000
    /// So long a damaged majority waits for a sound node to lead.
    static let patience: UInt64 = 10_000_000_000

    func hasAsked(_ peer: NodeID, within span: UInt64, of now: NodeInstant) -> Bool {
        wishes[peer].map { now.nanoseconds(since: $0.heardAt) < span } ?? false
    }
}

/// A damaged state is given up, and the leader's copy takes its place (rule 28).
///
/// The log is sound, so the node keeps its promises, votes and acknowledges meanwhile.
extension ReplicaCore {
    /// Why there is no state to be read or applied to.
    package var damage: String? { healing.damage }

    /// A copy is of use to a peer from this position on.
    package func oldestCopy(for peer: NodeID) -> LogIndex {
        max(raft.status.snapshot.index, healing.wishes[peer]?.atLeast ?? 0)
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
        healing = Healing(damage: reason, wishes: healing.wishes)
        stepRaft(.applied(through: applied))
        stepRaft(.stateLost)
        toApply.removeAll()
        sealed = []
        sealedIndex = applied
        abandonPending()
    }

    mutating func receiveWish(atLeast index: LogIndex, from peer: NodeID, now: NodeInstant) {
        healing.wishes[peer] = (index, now)
        stepRaft(.snapshotWanted(peer: peer))
    }

    /// The leader answers; the others count who is damaged.
    mutating func askForState(now: NodeInstant) {
        guard let damage else { return }
        guard !isFetching else {
            healing.helplessSince = nil
            return
        }
        if let asked = healing.askedAt, now.nanoseconds(since: asked) < Healing.askEvery { return }
        healing.askedAt = now
        let status = raft.status
        var asked = status.configuration.configuration.members
        if let leader = status.leader, !asked.contains(leader) { asked.append(leader) }
        for peer in asked where peer != id {
            peerMessages.append((peer, .snapshotWanted(atLeast: applied)))
        }
        haltIfHelpless(damage, status, now: now)
    }

    private mutating func haltIfHelpless(_ damage: String, _ status: Status, now: NodeInstant) {
        if let leader = status.leader, leader != id,
            !healing.hasAsked(leader, within: 8 * Healing.askEvery, of: now)
        {
            healing.helplessSince = nil
            return
        }
        let since = healing.helplessSince ?? now
        healing.helplessSince = since
        let voters = status.configuration.configuration.voters
        // Those that have just halted count, too.
        let damaged = voters.filter {
            $0 == id || healing.hasAsked($0, within: 2 * Healing.patience, of: now)
        }
        guard now.nanoseconds(since: since) >= Healing.patience, damaged.count > voters.count / 2
        else { return }
        let names = damaged.map { $0.name }.joined(separator: ", ")
        halted = .damage("\(damage); the databases of a majority are damaged (\(names))")
    }
}
