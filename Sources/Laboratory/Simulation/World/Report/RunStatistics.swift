package import LedgerModel

/// Counters of the events in one or more runs of the cluster simulation.
package struct RunStatistics: Hashable, Sendable {
    package var runs = 0
    package var steps = 0
    package var simulatedNanoseconds: Nanoseconds = 0

    package var elections = 0
    package var leadershipsLost = 0
    package var handovers = 0
    package var truncations = 0
    package var storageStalls = 0

    package var membershipChanges = 0
    package var transfers = 0
    package var adminRefusals = 0
    package var adminUnknown = 0
    package var compactions = 0
    package var snapshotsTaken = 0
    package var snapshotsInstalled = 0
    package var fetchesResumed = 0
    package var fetchesFailed = 0
    package var installsCompleted = 0
    package var hopelessClusters = 0

    package var starts = 0
    package var stops = 0
    package var kills = 0
    package var powerCuts = 0
    package var pauses = 0
    package var clockSteps = 0
    package var halts = 0
    package var tornWrites = 0
    package var lostWrites = 0
    package var failedWrites = 0
    package var fullDisks = 0
    package var bitFlips = 0
    package var rotRefusals = 0
    package var statesDamaged = 0
    package var statesHealed = 0
    package var rewinds = 0
    package var logReads = 0

    package var partitions = 0
    package var messagesSent = 0
    package var messagesLost = 0
    package var messagesRepeated = 0
    /// The number of answers that a follower looked up in its own state, because the leader's reply omitted them.
    package var answersLookedUp = 0
    package var bulkWrites = 0

    package var commandsAnswered = 0
    package var commandsRefusedByRule = 0
    /// The number of hand-overs that were accepted at another weight than was ordered.
    package var weighedHandOvers = 0
    package var commandsReplayed = 0
    package var commandsNotApplied = 0
    package var commandsUnknown = 0
    package var staleReads = 0
    package var boundedReads = 0
    package var sessionReads = 0
    package var linearizableReads = 0
    package var readsFailed = 0
    package var entriesCommitted = 0
    /// The number of turns after which a leader still had due holds left to expire.
    package var turnsDuringBursts = 0
    package var undecidedHistories = 0
    package var coverage = Coverage()

    package init() {}

    private static var counters: [WritableKeyPath<RunStatistics, Int>] {
        [
            \.runs, \.steps, \.elections, \.leadershipsLost, \.handovers, \.truncations,
            \.storageStalls,
            \.membershipChanges, \.transfers, \.adminRefusals, \.adminUnknown, \.compactions,
            \.snapshotsTaken, \.snapshotsInstalled, \.fetchesResumed, \.fetchesFailed,
            \.installsCompleted, \.hopelessClusters, \.starts, \.stops, \.kills, \.powerCuts,
            \.pauses, \.clockSteps, \.halts, \.tornWrites, \.lostWrites, \.failedWrites,
            \.fullDisks, \.bitFlips, \.statesDamaged, \.statesHealed, \.rewinds,
            \.rotRefusals, \.logReads, \.partitions, \.messagesSent, \.messagesLost,
            \.messagesRepeated, \.commandsAnswered, \.commandsRefusedByRule, \.commandsReplayed,
            \.commandsNotApplied, \.commandsUnknown, \.staleReads, \.boundedReads, \.sessionReads,
            \.linearizableReads, \.readsFailed, \.entriesCommitted, \.undecidedHistories,
            \.turnsDuringBursts, \.answersLookedUp, \.bulkWrites, \.weighedHandOvers,
        ]
    }

    /// Adds the counters of other runs.
    package mutating func add(_ other: RunStatistics) {
        for counter in Self.counters { self[keyPath: counter] += other[keyPath: counter] }
        simulatedNanoseconds += other.simulatedNanoseconds
        coverage.add(other.coverage)
    }

    /// The counters as human-readable lines.
    package var lines: [String] {
        [
            "cluster    \(elections) elections, \(leadershipsLost) leaderships lost, "
                + "\(handovers) handed over, \(truncations) truncations, \(entriesCommitted) entries committed",
            "members    \(membershipChanges) changes, \(transfers) transfers, "
                + "\(adminRefusals) refused, \(adminUnknown) without a result; "
                + "\(hopelessClusters) clusters lost",
            """
            snapshots  \(compactions) compactions, \(snapshotsTaken) snapshots taken, \(snapshotsInstalled) \
            installed, \(installsCompleted) completed at a restart, \(fetchesResumed) fetches resumed, \
            \(fetchesFailed) failed; \(statesDamaged) databases damaged, \(statesHealed) repaired
            """,
            "processes  \(starts) starts, \(stops) stopped, \(kills) killed, \(powerCuts) power cuts, "
                + "\(pauses) paused, \(halts) halted; \(clockSteps) clocks set wrong",
            """
            disks      \(tornWrites) torn writes cut off, \(lostWrites) writes lost, \(failedWrites) failed, \
            \(fullDisks) times full, \(storageStalls) stalls, \(bitFlips) bits flipped, \(rotRefusals) logs refused, \
            \(logReads) log reads, \(rewinds) rolled back
            """,
            "network    \(messagesSent) messages, \(messagesLost) lost, "
                + "\(messagesRepeated) repeated, \(partitions) partitions; \(answersLookedUp) answers looked up, \(bulkWrites) bulk writes",
            """
            commands   \(commandsAnswered) answered (\(commandsRefusedByRule) refused by a rule, \(commandsReplayed) \
            replayed), \(commandsNotApplied) not applied, \(commandsUnknown) unknown; \(turnsDuringBursts) turns with \
            a backlog of due holds; \(weighedHandOvers) weighed hand-overs
            """,
            "reads      \(staleReads) stale, \(boundedReads) bounded, \(sessionReads) session, "
                + "\(linearizableReads) linearizable, \(readsFailed) failed; "
                + "\(undecidedHistories) histories undecided",
        ]
    }
}
