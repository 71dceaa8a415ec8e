import Raft

/// Detects a late leader, from how long it takes to answer the read-index requests that a follower sends continually.
///
/// An unreachable leader counts as late at once, so that the cluster doesn't wait a whole election timeout for a
/// process that has exited.
struct LeaderWatch {
    private var leader: NodeID?
    private var term: Term = 0
    /// When the latest request that the leader has answered was sent; `lastIndex` is the log's end at that reply.
    private var answeredAsOf = NodeInstant(nanoseconds: 0)
    private var lastIndex: LogIndex = 0
    /// The number of connection failures since the leader's last reply.
    private var failures = 0
    /// When the leader was last reported to the Raft core as late; nil while it is not late.
    private var reportedAt: NodeInstant?
    private var checkedAt = NodeInstant(nanoseconds: 0)

    /// If this many entries have arrived since the last reply, the link is fine and the leader is merely busy.
    private static let busyEntries = 100
    /// The failures after which the leader counts as unreachable: one broken connection, then one failed reconnect.
    private static let failuresMax = 2
    /// Checks run on every tick, so a gap this long means that this node was paused and sent no requests.
    private static let absenceNanoseconds: UInt64 = 100_000_000
    /// The interval at which a leader that stays late is reported again.
    private static let repeatNanoseconds: UInt64 = 10_000_000_000

    mutating func answered(requestedAt: NodeInstant, last: LogIndex) {
        guard requestedAt > answeredAsOf else { return }
        answeredAsOf = requestedAt
        lastIndex = last
        failures = 0
    }

    /// Excuses the leader for time that requests or replies spent queued behind a long message.
    mutating func waitedForLink(with peer: NodeID, until now: NodeInstant) {
        if peer == leader { answeredAsOf = max(answeredAsOf, now) }
    }

    mutating func failedToReach(_ peer: NodeID) {
        if peer == leader { failures += 1 }
    }

    /// Returns whether the leader is late if the Raft core must be informed of that now, or else nil.
    mutating func check(_ status: Status, timeout: UInt64, at now: NodeInstant) -> Bool? {
        let absence = now.nanoseconds(since: checkedAt)
        checkedAt = now
        if absence >= Self.absenceNanoseconds {
            answeredAsOf = min(now, answeredAsOf.advanced(byNanoseconds: absence))
        }
        guard status.role == .follower, let known = status.leader else { return nil }
        if known != leader || status.term != term {
            leader = known
            term = status.term
            answeredAsOf = now
            lastIndex = status.last.index
            failures = 0
            reportedAt = nil
        }
        let isBusy = lastIndex.distance(to: status.last.index) >= Self.busyEntries
        let isSlow = now.nanoseconds(since: answeredAsOf) >= timeout && !isBusy
        guard isSlow || failures >= Self.failuresMax else {
            defer { reportedAt = nil }
            return reportedAt == nil ? nil : false
        }
        if let reportedAt, now.nanoseconds(since: reportedAt) < Self.repeatNanoseconds {
            return nil
        }
        reportedAt = now
        return true
    }
}

extension ReplicaCore {
    mutating func watchLeader(now: NodeInstant) {
        longForwarded = longForwarded.filter { forwarded[$0] != nil }
        if let long = longForwarded.last.flatMap({ forwarded[$0] }) {
            leaderWatch.waitedForLink(with: long.leader, until: now)
        }
        let timeout = settings.leaderAnswerNanoseconds
        if let isLate = leaderWatch.check(raft.status, timeout: timeout, at: now) {
            stepRaft(.leaderLate(isLate))
        }
    }
}
