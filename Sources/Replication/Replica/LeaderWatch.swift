import Raft

/// How long the leader takes to answer, by the questions that are asked of it for freshness all the time.
///
/// One that can't be reached is late at once, so that nobody waits out an election timeout for a process that has ended.
struct LeaderWatch {
    private var leader: NodeID?
    private var term: Term = 0
    /// The newest question that it has answered was asked then, and the log ended there.
    private var answeredAsOf = NodeInstant(nanoseconds: 0)
    private var lastIndex: LogIndex = 0
    /// How often the way to it has failed since then.
    private var failures = 0
    /// When consensus was told that the leader is late; nil while it isn't.
    private var reportedAt: NodeInstant?
    private var checkedAt = NodeInstant(nanoseconds: 0)

    /// So many entries in that time come through no poor line: the leader answers late since it is busy.
    private static let busyEntries = 100
    /// A connection that broke, and the attempt at the next: the first alone may be anybody's fault.
    private static let failuresMax = 2
    /// Looks come with every tick; for so long without one this node was away, and asked nothing.
    private static let absenceNanoseconds: UInt64 = 100_000_000
    /// What can't be changed is asked for again so often.
    private static let repeatNanoseconds: UInt64 = 10_000_000_000

    mutating func answered(requestedAt: NodeInstant, last: LogIndex) {
        guard requestedAt > answeredAsOf else { return }
        answeredAsOf = requestedAt
        lastIndex = last
        failures = 0
    }

    /// Time that questions or answers spend behind a long message says nothing against the leader.
    mutating func waitedForLink(with peer: NodeID, until now: NodeInstant) {
        if peer == leader { answeredAsOf = max(answeredAsOf, now) }
    }

    mutating func failedToReach(_ peer: NodeID) {
        if peer == leader { failures += 1 }
    }

    /// Gives what consensus is to be told now, if anything: whether the leader is late.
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
