package import Counting
package import Ledger
import LedgerAPI
import LedgerDatabase
import LedgerQueries
package import NodeInterface
package import SQLiteSupport

/// What the counts from lists have found, at one location or in one period.
package struct CountResults: Equatable, Sendable {
    /// The result of the random items, which stand for all of a store's stock.
    package var random = Accuracy()
    /// The result of the other items, which were chosen because they were likely to be wrong.
    package var chosen = Accuracy()

    package init() {}

    package mutating func add(_ other: CountResults) {
        random.add(other.random)
        chosen.add(other.chosen)
    }
}

/// When a level was last counted.
package struct LastCount: Equatable, Sendable {
    /// Nil if the journal has no count of the level.
    package var time: LogTime?
    /// The whole days since that count, or else since the level's first movement.
    package var days: Int64
}

/// The reports about counts.
extension ReportReader {
    /// Returns the results of the period's lists for each location that is open or has counted, and for each day.
    package func countResults() throws(DatabaseError) -> (
        stores: [(location: Location, results: CountResults)], days: [CountResults]
    ) {
        let measures = try ledger.measuresByKey()
        var byStore: [LocationKey: CountResults] = [:]
        var days = period.map { _ in CountResults() }
        try database.forEachRow(
            """
            SELECT * FROM listed
            WHERE day BETWEEN \(period.lowerBound) AND \(period.upperBound) AND \(selection())
            """
        ) { row in
            guard period.contains(row.integer(0)) else { return }
            let key = row.levelKey(at: 1)
            let isRight = CountTolerance(measures[key.item] ?? .piece)
                .ignores(row.integer(5), in: row.integer(4))
            var one = CountResults()
            if row.text(3) == CountReason.random.rawValue {
                one.random.add(isRight: isRight)
            } else {
                one.chosen.add(isRight: isRight)
            }
            byStore[key.location, default: CountResults()].add(one)
            days[Int(row.integer(0) - period.lowerBound)].add(one)
        }
        let shown = stores.filter { $0.location.state != .closed || byStore[$0.key] != nil }
        return (shown.map { ($0.location, byStore[$0.key] ?? CountResults()) }, days)
    }

    /// Returns the last count of each level that its store carries, or of all levels of one item, the oldest first.
    package func lastCounts() throws(DatabaseError) -> [Ranked<LastCount>] {
        let (now, open) = (query.now.seconds, Set(openStores.map(\.key)))
        var rows: [Ranked<LastCount>] = []
        let keys = item.map { item in
            stores.map { "\(LevelKey(location: $0.key, item: item).rawValue)" }.joined(
                separator: ", "
            )
        }
        try database.forEachRow(
            "SELECT * FROM evidence WHERE \(keys.map { "key IN (\($0))" } ?? levelSelection)"
        ) { row in
            let (key, evidence) = (LevelKey(rawValue: row.unsigned(0)), row.evidence)
            guard item != nil || open.contains(key.location) && evidence.isCarried(at: now) else {
                return
            }
            let last = LastCount(
                time: evidence.counted > 0 ? LogTime(seconds: evidence.counted) : nil,
                days: max(0, now - max(evidence.counted, evidence.first)) / Day.seconds
            )
            rows.append(Ranked(key: key, value: last))
        }
        rows.sort {
            ($1.value.days, $0.value.time?.seconds ?? 0, $0.key)
                < ($0.value.days, $1.value.time?.seconds ?? 0, $1.key)
        }
        return rows
    }

    /// Returns the metrics of the locations that have counted random items in the period.
    package func accuracySamples() throws(DatabaseError) -> [NodeMetrics.Sample] {
        let stores = try countResults().stores.compactMap { store in
            store.results.random.estimate.map {
                (
                    labels: [("location", store.location.id.text)], estimate: $0,
                    store.results.random.counts
                )
            }
        }
        let about =
            "of the random items that agreed with the ledger in the last \(period.count) days."
        func gauges(_ name: String, _ help: String, _ values: [Double]) -> [NodeMetrics.Sample] {
            zip(stores, values).map { .init(name, .gauge, $1, help: help, labels: $0.labels) }
        }
        return gauges(
            "estoque_stock_accuracy_ratio",
            "The share \(about)",
            stores.map(\.estimate.share)
        )
            + gauges(
                "estoque_stock_accuracy_lower_ratio",
                "The lower end of the 95 % confidence interval for the share \(about)",
                stores.map(\.estimate.lower)
            )
            + gauges(
                "estoque_stock_accuracy_upper_ratio",
                "The upper end of the 95 % confidence interval for the share \(about)",
                stores.map(\.estimate.upper)
            )
            + gauges(
                "estoque_random_counts",
                "The random items that were counted in the last \(period.count) days.",
                stores.map { Double($0.2) }
            )
    }
}
