import DequeModule
import Ledger
import Raft
import Replica

/// Entries that only move the ledger's time on, and so end holds.
extension ReplicaCore {
    /// Whether the entries that this node proposes leave crowds of due holds to its ticks.
    var pacesExpiry: Bool { configuration.configuration.level >= EntryLevel.pacedExpiry.rawValue }

    /// When something is due that no request will end.
    mutating func proposeTickIfDue(wallMicroseconds: UInt64, now: NodeInstant) {
        guard let due = state.earliestExpiry, damage == nil, isLeader, mayStamp else { return }
        let isIdle = pending.isEmpty && queue.isEmpty && toApply.isEmpty
        // Also with more to apply: under overload there always is, and only ticks end long holds.
        let isBehind = pacesExpiry && due <= state.header.logTime
        guard (isIdle && due.microseconds <= wallMicroseconds) || (isBehind && hasRoomForTick(now))
        else { return }
        var entry: [UInt8] = []
        let stamp = LogTime(microseconds: wallMicroseconds)
        LedgerEntry(stamp: stamp, content: .tick, pacesExpiry: pacesExpiry).encode(into: &entry)
        lastTickAt = now
        lastProposal += 1
        proposing = (ProposalToken(rawValue: lastProposal), [.none])
        stepRaft(
            .propose(Proposal(token: ProposalToken(rawValue: lastProposal), payloads: [entry]))
        )
        takeProposalOutcomes()
    }

    /// Proposed and not applied.
    var ticksUnderWay: Int { pending.count { if case .none = $0.origin { true } else { false } } }

    /// A request waits for all that are before it.
    private static var ticksUnderWayMax: Int { 4 }

    /// One at a time, unless they take long: distant nodes would be idle for most of a round trip.
    private func hasRoomForTick(_ now: NodeInstant) -> Bool {
        let underWay = ticksUnderWay
        return underWay == 0
            || (underWay < Self.ticksUnderWayMax
                && now.nanoseconds(since: lastTickAt) >= settings.tickNanoseconds)
    }
}
