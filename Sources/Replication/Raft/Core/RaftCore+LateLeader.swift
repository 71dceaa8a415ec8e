/// A leader whose line has become poor, so that what it says arrives long after it was said, or that can't be reached.
///
/// The first doesn't show in its heartbeats, which follow each other as closely as ever. So the driver finds out how
/// long the leader takes to answer. Whoever finds it late grants the pre-votes of others in spite of it, and
/// asks for theirs once. If it is the node's own line that is poor, the others refuse, and nothing changes.
extension RaftCore {
    mutating func leaderIsLate(_ isLate: Bool) {
        isLeaderLate = isLate
        lateElectionAt = nil
        guard isLate, role == .follower, mayCampaign else { return }
        leaderLastSeenAt = nil
        // Others find the same at about the same time, and two who ask at once win nothing.
        lateElectionAt = now.advanced(by: random.ticks(in: 1...settings.electionTicks))
    }

    mutating func campaignIfLeaderIsLate(_ effects: inout Effects) {
        // A candidate votes for itself, which a lease forbids like any other vote (rule 15).
        guard let due = lateElectionAt, now >= due, !owesLease else { return }
        lateElectionAt = nil
        if role == .follower, leader != nil { electionTimerFired(&effects) }
    }
}
