package import Ledger
import LedgerDatabase
package import SQLiteSupport

/// The flows of value in a period, with the stock's value on hand and in transit before and after it.
package struct PeriodCosts: Sendable {
    package var ranking: CostRanking<CostFigures>
    package var valueBefore: Int64
    package var valueAfter: Int64
}

extension Report<PeriodCosts> {
    /// Returns the ranking with each row's figures of the previous period, if the report compares with one.
    ///
    /// A day is compared with the day that is one period earlier. Any other row is added if only that period has it.
    package func compared(
        by grouping: CostGrouping,
        onlyShrinkage: Bool
    ) -> CostRanking<CostFigures> {
        var ranking = value.ranking
        guard let earlier = previous?.value.ranking.rows else { return ranking }
        if grouping != .day {
            ranking.rows = ranking.rows.including(
                earlier,
                key: \.key,
                zeroed: { .init(key: $0.key, figures: CostFigures()) },
                isNegative: { $0.figures.score(byShrinkage: onlyShrinkage) < 0 }
            )
        }
        func identity(_ row: CostRanking<CostFigures>.Row, later days: Int) -> UInt64 {
            row.day.map { UInt64($0 + Day(days)) } ?? row.key.rawValue
        }
        let before = Dictionary(
            uniqueKeysWithValues: earlier.map { (identity($0, later: period.count), $0.figures) }
        )
        for index in ranking.rows.indices {
            ranking.rows[index].previous =
                before[identity(ranking.rows[index], later: 0)] ?? CostFigures()
        }
        return ranking
    }
}

/// The report about the cost of sales, margin and shrinkage.
extension ReportReader {
    /// Returns the period's figures: for each day in order, or else with the largest margin first.
    ///
    /// With `onlyShrinkage`, it has only the rows with shrinkage, and ranks them by that.
    package func costs(
        by grouping: CostGrouping,
        onlyShrinkage: Bool
    ) throws(DatabaseError) -> PeriodCosts {
        var days = period.map { _ in CostSums() }
        var groups: [LevelKey: CostSums] = [:]
        var total = CostSums()
        let within = "day BETWEEN \(period.lowerBound) AND \(period.upperBound)"
        try forEachCost(where: within, ofEachItem: grouping.hasItem) { day, key, sums in
            // A damaged file can return rows outside the range.
            guard period.contains(day) else { return }
            total.add(sums)
            days[Int(day - period.lowerBound)].add(sums)
            groups[grouping.key(of: key, in: self.groups), default: CostSums()].add(sums)
        }
        var ranking = CostRanking<CostFigures>(currency: try costCurrency())
        ranking.total = CostFigures(total)
        if grouping == .day {
            let all = LevelKey(location: .unnamed, item: .all)
            ranking.rows = zip(period, days).map {
                .init(key: all, day: $0, figures: CostFigures($1))
            }
            if onlyShrinkage { ranking.rows.removeAll { !$0.figures.hasShrinkage } }
        } else {
            ranking.rows = groups.map { .init(key: $0.key, figures: CostFigures($0.value)) }
            ranking.rows.removeAll {
                onlyShrinkage ? !$0.figures.hasShrinkage : $0.figures == CostFigures()
            }
            ranking.rank { $0.figures.score(byShrinkage: onlyShrinkage) }
        }
        let after = try valueAfterPeriod()
        let before = after.minus(total[.amount]).minus(total[.inTransit])
        // Flows have both signs, so a row can be too large although the total is not.
        guard !before.isTooLarge, !total.isTooLargeToShow,
            !days.contains(where: \.isTooLargeToShow),
            !groups.values.contains(where: \.isTooLargeToShow)
        else { throw .tooLarge }
        return PeriodCosts(ranking: ranking, valueBefore: before, valueAfter: after)
    }

    private func valueAfterPeriod() throws(DatabaseError) -> Int64 {
        var value: Int64 = 0
        try database.forEachRow(
            "SELECT amount + in_transit FROM level_value WHERE \(levelSelection)"
        ) {
            value.add($0.integer(0))
        }
        try forEachCost(where: "day > \(period.upperBound)", ofEachItem: false) { _, _, later in
            value = value.minus(later[.amount]).minus(later[.inTransit])
        }
        return value
    }

    func costCurrency() throws(DatabaseError) -> String? {
        try ledger.snapshot { (ledger) throws(DatabaseError) in try ledger.costCurrency() }
    }

    func forEachCost(
        where condition: String,
        ofEachItem: Bool,
        _ body: (Day, LevelKey, CostSums) -> Void
    ) throws(DatabaseError) {
        let table = ofEachItem || item != nil ? "cost" : "store_cost"
        try database.forEachRow("SELECT * FROM \(table) WHERE \(condition) AND \(selection())") {
            body($0.integer(0), $0.levelKey(at: 1), CostSums($0))
        }
    }
}

extension CostSums {
    /// Whether a sum, or a figure that follows from the sums, is too large.
    fileprivate var isTooLargeToShow: Bool {
        let figures = CostFigures(self)
        return isTooLarge || figures.margin.isTooLarge || figures.shrinkage.isTooLarge
    }
}

extension CostFigures {
    fileprivate init(_ sums: CostSums) {
        self.init()
        (opening, purchases, transfers) = (sums[.opening], sums[.purchases], sums[.transfers])
        (costOfSales, differences) = (0 &- sums[.sales], sums[.differences])
        (writeOffs, adjustments) = (0 &- sums[.writeOffs], 0 &- sums[.adjustments])
        lostInTransit = 0 &- sums[.lostInTransit]
        (revenue, uncostedRevenue) = (sums[.revenue], sums[.uncostedRevenue])
        unpricedCost = sums[.unpricedCost]
    }

    fileprivate func score(byShrinkage: Bool) -> Int64 { byShrinkage ? shrinkage : margin }

    fileprivate var hasShrinkage: Bool { writeOffs | adjustments | lostInTransit != 0 }
}
