/// Replaces a *late* leader: one that is unreachable, or whose link has become so slow that its messages are long
/// delayed.
///
/// Delayed heartbeats still arrive at the normal rate, so the driver measures the leader's response time instead. A
/// follower that finds the leader late grants other nodes' pre-votes, and requests pre-votes once itself. If the slow
/// link is the follower's own, the other nodes refuse and nothing changes.
extension RaftCore {
    mutating func leaderIsLate(_ isLate: Bool) {
        isLeaderLate = isLate
        lateElectionAt = nil
        guard isLate, role == .follower, mayCampaign else { return }
        leaderLastSeenAt = nil
        // Wait a random time: other followers notice at about the same moment, and simultaneous campaigns split the
        // vote.
        lateElectionAt = now.advanced(by: random.ticks(in: 1...settings.electionTicks))
    }

    mutating func campaignIfLeaderIsLate(_ effects: inout Effects) {
        guard let due = lateElectionAt, now >= due else { return }
        lateElectionAt = nil
        if role == .follower, leader != nil { electionTimerFired(&effects) }
    }
}
