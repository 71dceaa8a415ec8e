package import Ledger
import LedgerDatabase
import LedgerQueries
package import SQLiteSupport

/// Stock that has not sold for some time.
package struct IdleStock: Equatable, Sendable {
    package var onHand: Quantity
    /// The units that `onHand` counts as; see ``Measure/units(in:)``.
    package var units: Quantity
    package var lastSale: LogTime?
    /// The whole days since the last sale, or since the shelf was last empty if that is later.
    package var days: Int64
}

/// The time in a period during which a store had nothing of an item to sell.
package struct Stockout: Equatable, Sendable {
    package var seconds: Int64 = 0
    /// The number of separate times without stock.
    package var times: Int64 = 0
    /// Whether the item is out of stock now.
    package var isStillOut = false
}

/// The sales and holds that were refused for lack of stock.
package struct RefusedDemand: Equatable, Sendable {
    package var requests: Int64 = 0
    /// The missing units, as ``Measure/units(in:)`` counts them.
    package var missingUnits: Quantity = 0
    /// The missing quantity in the item's smallest steps, which has a meaning only in the demand for one item.
    package var missingQuantity: Quantity = 0

    package init() {}

    package mutating func add(_ other: RefusedDemand) {
        requests.add(other.requests)
        missingUnits.add(other.missingUnits)
        missingQuantity.add(other.missingQuantity)
    }
}

/// The reports about too much and too little stock.
extension ReportReader {
    /// Returns the stock that has been on hand without a sale for the query's number of days, most units first.
    package func idleStock() throws(DatabaseError) -> [Ranked<IdleStock>] {
        let now = query.now.seconds
        let measures = try ledger.measuresByKey()
        var rows: [Ranked<IdleStock>] = []
        try database.forEachRow(
            """
            SELECT key, on_hand, sold, max(stocked, sold) AS since FROM level
            WHERE on_hand > 0 AND since <= \(now - query.days * Day.seconds) AND \(levelSelection)
            """
        ) { row in
            let key = LevelKey(rawValue: row.unsigned(0))
            let idle = IdleStock(
                onHand: row.integer(1),
                units: (measures[key.item] ?? .piece).units(in: row.integer(1)),
                lastSale: row.integer(2) == 0 ? nil : LogTime(seconds: row.integer(2)),
                days: (now &- row.integer(3)) / Day.seconds
            )
            rows.append(Ranked(key: key, value: idle))
        }
        if rows.reduce(Quantity(0), { $0.plus($1.value.units) }).isTooLarge { throw .tooLarge }
        rows.sort { ($1.value.units, $0.key) < ($0.value.units, $1.key) }
        return rows
    }

    /// Returns the time without stock of each active item at each open store that has had it, longest first.
    package func stockouts() throws(DatabaseError) -> [Ranked<Stockout>] {
        var spans: [LocationKey: (start: Int64, end: Int64)] = [:]
        for store in openStores {
            let end = min(store.calendar.start(of: period.upperBound + 1), query.now.seconds + 1)
            spans[store.key] = (store.calendar.start(of: period.lowerBound), end)
        }
        guard let earliest = spans.values.map({ $0.start }).min() else { return [] }
        let archived = try archivedItems()
        var sums: [LevelKey: Stockout] = [:]
        try database.forEachRow(
            """
            SELECT key, since, until FROM stockout WHERE until > \(earliest) AND \(levelSelection)
            UNION ALL
            SELECT key, out_since, NULL FROM level WHERE out_since IS NOT NULL AND \(levelSelection)
            """
        ) { row in
            let key = LevelKey(rawValue: row.unsigned(0))
            guard let span = spans[key.location], !archived.contains(key.item) else { return }
            let start = max(span.start, row.integer(1))
            let end = min(span.end, row.isNull(2) ? .max : row.integer(2))
            if start < end {
                sums[key, default: Stockout()].seconds += min(end, query.now.seconds) - start
                sums[key]?.times += 1
            }
            if row.isNull(2) { sums[key]?.isStillOut = true }
        }
        return sums.ranked { $0.seconds }
    }

    /// Returns the refused demand of each day of the period, and of each item and location with most units first.
    package func refusedDemand() throws(DatabaseError) -> (
        days: [RefusedDemand], rows: [Ranked<RefusedDemand>]
    ) {
        var days = period.map { _ in RefusedDemand() }
        var sums: [LevelKey: RefusedDemand] = [:]
        try database.forEachRow(
            """
            SELECT * FROM refusal
            WHERE day BETWEEN \(period.lowerBound) AND \(period.upperBound) AND \(selection())
            """
        ) { row in
            let key = row.levelKey(at: 1)
            var demand = RefusedDemand()
            demand.requests = row.integer(3)
            demand.missingUnits = row.integer(4)
            demand.missingQuantity = row.integer(5)
            if key.item != .all { sums[key, default: RefusedDemand()].add(demand) }
            if key.item == item ?? .all, period.contains(row.integer(0)) {
                days[Int(row.integer(0) - period.lowerBound)].add(demand)
            }
        }
        return (days, sums.ranked { $0.missingUnits })
    }

    private func archivedItems() throws(DatabaseError) -> Set<ItemKey> {
        let row = try ledger.prepare(
            "SELECT key FROM item WHERE state = \(Item.State.archived.rawValue)"
        )
        var keys: Set<ItemKey> = []
        while try row.step() { keys.insert(ItemKey(UInt32(truncatingIfNeeded: row.integer(0)))) }
        return keys
    }
}
