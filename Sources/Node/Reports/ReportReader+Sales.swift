package import Ledger
package import SQLiteSupport

/// One store's figures.
package struct StoreSales: Equatable, Sendable {
    package var location: Location
    /// The store's current day.
    package var today: Day
    package var figures: Figures
}

extension Report<[StoreSales]> {
    /// The stores with their previous figures, including a closed store that sold only in the previous period.
    package var compared: [(store: StoreSales, previous: Figures?)] {
        guard let previous else { return value.map { ($0, nil) } }
        let before = Dictionary(
            uniqueKeysWithValues: previous.value.map { ($0.location.id, $0.figures) }
        )
        let present = Set(value.map(\.location.id))
        let closed = previous.value.filter { !present.contains($0.location.id) }.map {
            StoreSales(location: $0.location, today: $0.today, figures: Figures())
        }
        return (value + closed).map { ($0, before[$0.location.id] ?? Figures()) }
    }
}

extension [Ranked<Figures>] {
    /// Returns the rows with their figures of a previous period, including the rows that sold only then.
    package func compared(
        with previous: Self?,
        rankedBy currency: String?
    ) -> [Ranked<(current: Figures, previous: Figures?)>] {
        guard let previous else { return map { Ranked(key: $0.key, value: ($0.value, nil)) } }
        let before = Dictionary(uniqueKeysWithValues: previous.map { ($0.key, $0.value) })
        let rows = including(
            previous,
            key: \.key,
            zeroed: { Ranked(key: $0.key, value: Figures()) },
            isNegative: { $0.value.score(in: currency) < 0 }
        )
        return rows.map { Ranked(key: $0.key, value: ($0.value, before[$0.key] ?? Figures())) }
    }
}

/// The reports about sales.
extension ReportReader {
    /// Returns the figures of each day of the period, oldest first.
    package func salesByDay() throws(DatabaseError) -> [Figures] {
        var days = period.map { _ in Figures() }
        try forEachSale(in: period) { day, _, takings in
            days[Int(day - period.lowerBound)].add(takings)
        }
        return days
    }

    /// Returns the period's figures for each store that is open or has any.
    package func salesByStore() throws(DatabaseError) -> [StoreSales] {
        var sums: [LocationKey: Figures] = [:]
        try forEachSale(in: period) { _, key, takings in
            sums[key.location, default: Figures()].add(takings)
        }
        return storeSales(sums)
    }

    /// Returns each store's figures for its own current day.
    package func salesToday() throws(DatabaseError) -> [StoreSales] {
        let days = Dictionary(
            uniqueKeysWithValues: stores.map { ($0.key, $0.calendar.day(of: query.now)) }
        )
        guard let first = days.values.min(), let last = days.values.max() else { return [] }
        var sums: [LocationKey: Figures] = [:]
        try forEachSale(in: first...last) { day, key, takings in
            if day == days[key.location] { sums[key.location, default: Figures()].add(takings) }
        }
        return storeSales(sums)
    }

    /// Returns the period's figures for each item or group, ranked by ``Figures/score(in:)``.
    package func salesByProduct(
        rankedBy currency: String?
    ) throws(DatabaseError) -> [Ranked<Figures>] {
        var sums: [LevelKey: Figures] = [:]
        try forEachSale(in: period, ofEachItem: true) { _, key, takings in
            let row = groups.key(of: LevelKey(location: .unnamed, item: key.item))
            sums[row, default: Figures()].add(takings)
        }
        return sums.ranked { $0.score(in: currency) }
    }

    private func storeSales(_ sums: [LocationKey: Figures]) -> [StoreSales] {
        stores.filter { $0.location.state != .closed || sums[$0.key] != nil }.map { store in
            StoreSales(
                location: store.location,
                today: store.calendar.day(of: query.now),
                figures: sums[store.key] ?? Figures()
            )
        }
    }

    private func forEachSale(
        in days: ClosedRange<Day>,
        ofEachItem: Bool = false,
        _ body: (Day, LevelKey, Takings) -> Void
    ) throws(DatabaseError) {
        var total = Figures()
        try database.forEachRow(
            """
            SELECT * FROM \(ofEachItem || item != nil ? "sale" : "store_sale")
            WHERE day BETWEEN \(days.lowerBound) AND \(days.upperBound) AND \(selection())
            """
        ) { row in
            // A damaged file can return rows outside the range.
            guard days.contains(row.integer(0)) else { return }
            var takings = Takings(currency: row.text(3))
            takings.sales = row.integer(4)
            takings.units = row.integer(5)
            takings.returnedUnits = row.integer(6)
            takings.gross = row.integer(7)
            takings.discounts = row.integer(8)
            takings.refunds = row.integer(9)
            takings.quantity = row.integer(10)
            takings.returnedQuantity = row.integer(11)
            body(row.integer(0), row.levelKey(at: 1), takings)
            total.add(takings)
        }
        // No stored figure is negative, so if the total is exact, so is every sum of some of the rows.
        if total.isTooLarge { throw .tooLarge }
    }
}
