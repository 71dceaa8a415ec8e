package import Ledger
import LedgerDatabase

/// Statistics over all stores with an agent, for monitoring.
package struct StoreSummary: Equatable, Sendable {
    /// The time without contact after which a store counts as silent, and its data as outdated.
    package static let silence = Milliseconds(60_000)
    /// The maximum number of stores that are examined, and of conflicts of each kind that are counted.
    package static let countMax = 100_000

    /// The ledger's current time, against which silence and staleness are measured.
    package var logTime = LogTime(microseconds: 0)
    package var stores = 0
    package var frozen = 0
    /// The number of stores whose agent has not been seen for longer than ``silence``.
    package var silent = 0
    /// The number of stores whose facts are complete only up to more than ``silence`` ago, or never were complete.
    package var outdated = 0
    /// The greatest staleness of any store whose facts have been complete at least once.
    package var ageMax = Milliseconds(0)
    /// The total number of facts that the ledger has accepted.
    package var facts: UInt64 = 0
    /// The total number of facts that have caused a conflict.
    package var conflicted: UInt64 = 0
    /// The total number of facts that have ever been quarantined.
    package var setAside: UInt64 = 0
    /// The number of open conflicts by kind; unmatched documents and unknown items count as one kind.
    package var openConflicts: [OpenConflicts] = []
    /// The number of facts that are currently quarantined.
    package var quarantined = 0
    package var allottedUnits: Int128 = 0
    /// The part of `allottedUnits` that is allotted to silent stores.
    package var allottedSilent: Int128 = 0

    /// The number of open conflicts of one kind.
    package struct OpenConflicts: Equatable, Sendable {
        package var kind: StoreRecordKey.Kind
        package var count: Int
    }

    package init() {}
}

extension StoreLister {
    /// Summarizes all stores in one pass over their agents' records.
    ///
    /// `now` maps the last entry's time to the current time. `refreshing` updates an agent's record, read at the given
    /// position, with heartbeats that are not in the log.
    package func storeSummary(
        now: (LogTime) -> LogTime = { $0 },
        refreshing refreshed: (StoreAgent, Position) -> StoreAgent = { agent, _ in agent }
    ) throws(LedgerQueryError) -> (summary: StoreSummary, position: Position) {
        try reader.runQuery {
            let header = try reader.header().ledger
            var summary = StoreSummary()
            summary.logTime = now(header.logTime)
            for agent in try agents(limit: StoreSummary.countMax) {
                summary.add(refreshed(agent, header.position))
            }
            for kind in StoreRecordKey.Kind.conflicts {
                let count = try count([kind], nil, limit: StoreSummary.countMax)
                summary.openConflicts.append(.init(kind: kind, count: count))
            }
            summary.quarantined = try count(
                [.quarantined],
                nil,
                limit: StoreSummary.countMax
            )
            return (summary, header.position)
        }
    }
}

extension StoreSummary {
    fileprivate mutating func add(_ agent: StoreAgent) {
        let horizon = logTime.earlier(by: Self.silence)
        stores += 1
        if agent.state == .frozen { frozen += 1 }
        if agent.knownThrough < horizon { outdated += 1 }
        if agent.knownThrough.microseconds > 0 {
            let staleness =
                logTime.microseconds - min(logTime.microseconds, agent.knownThrough.microseconds)
            ageMax = max(ageMax, Milliseconds(staleness / 1_000))
        }
        facts += agent.factCount
        conflicted += agent.conflictCount
        setAside += agent.quarantineCount
        allottedUnits += Int128(agent.allottedUnits)
        guard agent.lastSeen < horizon else { return }
        silent += 1
        allottedSilent += Int128(agent.allottedUnits)
    }
}
