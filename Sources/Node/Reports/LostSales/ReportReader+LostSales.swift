package import Ledger
import LedgerDatabase
import LedgerQueries
package import SQLiteSupport

/// A row of the report of lost sales.
package struct StoreLostSales: Sendable {
    /// Nil for requests that left the choice of a location to the ledger.
    package var location: Location?
    package var cause: LostSales.Cause
    package var outcome: LostSales.Outcome
    package var figures = LostSales()
}

extension ReportReader {
    /// Returns the period's lost sales by location, cause and outcome, in that order.
    ///
    /// Orders count at their agreed prices. A refusal has none, so it counts at today's price.
    package func lostSales() throws(DatabaseError) -> [StoreLostSales] {
        try ledger.snapshot { (_) throws(DatabaseError) in
            let measures = try ledger.measuresByKey()
            let row = try database.connection.prepare(
                """
                SELECT location, item, cause, outcome, currency,
                    total(count), total(units), total(quantity), total(amount) FROM lost
                WHERE day BETWEEN \(period.lowerBound) AND \(period.upperBound) AND \(selection())
                GROUP BY location, item, cause, outcome, currency
                """
            )
            var sums: [LocationKey: [[String]: LostSales]] = [:]
            var total = LostSales()
            while try row.step() {
                let key = row.levelKey(at: 0)
                var figures = LostSales()
                (figures.count, figures.units) = (row.integer(5), row.integer(6))
                if !row.text(4).isEmpty {
                    figures.add(Money(amount: row.integer(8), currency: row.text(4)))
                } else if let price = try ledger.price(at: key) {
                    figures.add((measures[key.item] ?? .piece).total(of: row.integer(7), at: price))
                } else {
                    figures.unpricedUnits = figures.units
                }
                sums[key.location, default: [:]][[row.text(2), row.text(3)], default: LostSales()]
                    .add(figures)
                total.add(figures)
            }
            // Beyond 2⁵³, SQLite's sums of floats are no longer exact.
            guard ([total.units] + total.money.map(\.amount)).allSatisfy({ $0 < 1 << 53 }) else {
                throw .tooLarge
            }
            let places: [(LocationKey, Location?)] =
                stores.map { ($0.key, $0.location) } + [(.unnamed, nil)]
            return places.flatMap { key, location in
                LostSales.Cause.allCases.flatMap { cause in
                    LostSales.Outcome.allCases.compactMap { outcome in
                        sums[key]?[[cause.rawValue, outcome.rawValue]].map {
                            StoreLostSales(
                                location: location,
                                cause: cause,
                                outcome: outcome,
                                figures: $0
                            )
                        }
                    }
                }
            }
        }
    }
}
