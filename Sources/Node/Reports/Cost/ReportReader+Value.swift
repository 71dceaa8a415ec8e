package import Ledger
import LedgerDatabase
import LedgerQueries
package import SQLiteSupport

/// The report about the stock's value.
///
/// A past value is the present one less all later changes. Whole days come from the file's sums. Only the rest of the
/// moment's own day, and any time before the ledger's first cost, must be read from the journal.
extension ReportReader {
    /// Returns the value at a moment, or now, with the largest value first.
    ///
    /// With `onlyUncosted`, it covers only the levels that have uncosted units, with the most units first.
    package func stockValue(
        by grouping: CostGrouping,
        at moment: ValueMoment?,
        onlyUncosted: Bool
    ) throws(DatabaseError) -> CostRanking<StockWorth> {
        let later =
            try moment.map { (moment) throws(DatabaseError) in try changes(after: moment) } ?? [:]
        var ranking = CostRanking<StockWorth>(currency: try costCurrency())
        var groups: [LevelKey: StockWorth] = [:]
        let hasUnits = grouping.hasItem && query.itemGrouping == nil
        func add(_ key: LevelKey, now: CostSums, less later: CostSums) {
            var worth = StockWorth()
            worth.onHand = now[.onHand].minus(later[.onHand])
            worth.uncostedUnits = worth.onHand.minus(now[.units]).plus(later[.units])
            worth.uncostedLevels = worth.uncostedUnits == 0 ? 0 : 1
            worth.value = now[.amount].minus(later[.amount])
            worth.inTransit = now[.inTransit].minus(later[.inTransit])
            guard onlyUncosted ? worth.uncostedUnits != 0 : worth != StockWorth() else { return }
            ranking.total.add(worth, withUnits: false)
            guard grouping != .level else {
                return ranking.rows.append(.init(key: key, figures: worth))
            }
            groups[grouping.key(of: key, in: self.groups), default: StockWorth()].add(
                worth,
                withUnits: hasUnits
            )
        }
        try database.forEachRow(
            """
            SELECT key, on_hand, units, amount, in_transit FROM level LEFT JOIN level_value USING (key)
            WHERE \(levelSelection)
            UNION ALL
            SELECT key, 0, units, amount, in_transit FROM level_value
            WHERE \(levelSelection) AND key NOT IN (SELECT key FROM level)
            """
        ) { row in
            let key = LevelKey(rawValue: row.unsigned(0))
            var now = CostSums()
            (now[.onHand], now[.units]) = (row.integer(1), row.integer(2))
            (now[.amount], now[.inTransit]) = (row.integer(3), row.integer(4))
            add(key, now: now, less: later[key] ?? CostSums())
        }
        ranking.rows += groups.map { .init(key: $0.key, figures: $0.value) }
        guard !ranking.total.isTooLarge, !ranking.rows.contains(where: \.figures.isTooLarge) else {
            throw .tooLarge
        }
        let measures = try ledger.measuresByKey()
        ranking.rank { row in
            guard onlyUncosted else { return row.figures.value + row.figures.inTransit }
            guard hasUnits else { return row.figures.uncostedLevels }
            return (measures[row.key.item] ?? .piece).units(in: row.figures.uncostedUnits)
        }
        return ranking
    }

    /// Returns the sum of each selected level's changes after a moment.
    private func changes(after moment: ValueMoment) throws(DatabaseError) -> [LevelKey: CostSums] {
        let cursor = try database.cursor()
        let cut = try ledger.snapshot { (_) throws(DatabaseError) in
            try self.cut(at: moment, cursor)
        }
        var later: [LevelKey: CostSums] = [:]
        guard let earliest = cut.days.values.min() else { return later }
        try forEachCost(where: "day > \(earliest)", ofEachItem: true) { day, key, sums in
            if day > cut.days[key.location] ?? .max { later[key, default: CostSums()].add(sums) }
        }
        let calendars = Dictionary(uniqueKeysWithValues: stores.map { ($0.key, $0.calendar) })
        var next = cut.firstRow
        while next <= cursor.sequence {
            let rows = try ledger.snapshot { (ledger) throws(DatabaseError) in
                try ledger.reportRows(next...cursor.sequence)
            }
            guard rows.first?.sequence == next else { throw .dropped }
            next += UInt64(rows.count)
            for row in rows {
                let isSummed = !row.values.isEmpty
                if isSummed, row.logTime.seconds >= cut.summedFrom { return later }
                func isMissing(_ key: LevelKey) -> Bool {
                    guard item ?? key.item == key.item, let day = cut.days[key.location] else {
                        return false
                    }
                    let isLaterDay = calendars[key.location]?.day(of: row.logTime) ?? day > day
                    return isLaterDay ? !isSummed : !cut.isAtMidnight
                }
                for move in row.movements where move.onHand != 0 && isMissing(move.key) {
                    later[move.key, default: CostSums()][.onHand].add(move.onHand)
                }
                for change in row.values where isMissing(change.key) {
                    later[change.key, default: CostSums()].add(CostSums(change))
                }
            }
        }
        return later
    }

    /// A moment, as a place in the journal and in the file's days.
    private struct Cut {
        /// The moment's day at each selected location.
        var days: [LocationKey: Day]
        /// Whether the moment is the end of those days.
        var isAtMidnight: Bool
        /// The first journal row that may be after the moment and missing from the later days' sums.
        var firstRow: UInt64
        /// The second by which the moment's day has ended at every location.
        var summedFrom: Int64
    }

    private func cut(
        at moment: ValueMoment,
        _ cursor: ReportDatabase.Cursor
    ) throws(DatabaseError) -> Cut {
        let last = cursor.sequence
        var cut = Cut(days: [:], isAtMidnight: false, firstRow: last + 1, summedFrom: 0)
        var time = cursor.logTime
        switch moment {
        case .position(let position):
            cut.firstRow = try ledger.firstRow(after: position, through: last)
            time = try ledger.point(of: cut.firstRow - 1).logTime
        case .time(let given):
            time = min(given, time)
            cut.firstRow = try ledger.firstRow(.time, from: time.microseconds + 1, through: last)
        case .endOf: cut.isAtMidnight = true
        }
        var ends: [Int64] = []
        for store in stores {
            var day = store.calendar.day(of: time)
            if case .endOf(let date) = moment { day = min(day, Day(date.days)) }
            cut.days[store.key] = day
            ends.append(store.calendar.start(of: day + 1))
        }
        cut.summedFrom = ends.max() ?? 0
        guard cut.isAtMidnight, let firstEnd = ends.min().map(LogTime.init(seconds:)) else {
            return cut
        }
        if let start = cursor.historyStart, firstEnd < start { throw .dropped }
        // Once every location's day began after the first cost, the sums suffice, even if the rows are dropped.
        let costed =
            "SELECT count(*) FROM (SELECT 1 FROM store_cost WHERE day < \((cut.days.values.min() ?? 0) - 1) LIMIT 1)"
        if try database.connection.integer(costed) == 0 {
            cut.firstRow = try ledger.firstRow(.time, from: firstEnd.microseconds, through: last)
        }
        return cut
    }
}

extension StockWorth {
    fileprivate var isTooLarge: Bool {
        value.isTooLarge || inTransit.isTooLarge || onHand.isTooLarge || uncostedUnits.isTooLarge
    }

    fileprivate mutating func add(_ other: StockWorth, withUnits: Bool) {
        uncostedLevels += other.uncostedLevels
        value.add(other.value)
        inTransit.add(other.inTransit)
        guard withUnits else { return }
        onHand.add(other.onHand)
        uncostedUnits.add(other.uncostedUnits)
    }
}
