package import Ledger
package import LedgerAPI
import LedgerDatabase
package import NodeInterface
import SQLiteSupport

/// A report about costs, whose rows have keys until ``ReportService/rows(_:in:)`` looks up their names.
package struct CostRanking<Figures: ReportedCosts>: Sendable {
    package struct Row: Sendable {
        var key: LevelKey
        var day: Day?
        var figures: Figures
        /// The figures of the previous period, if the report compares with one.
        package var previous: Figures?
    }

    /// The currency of all amounts, or nil if the ledger has no cost yet.
    package var currency: String?
    package var total = Figures()
    package var rows: [Row] = []

    /// Sorts the rows with the highest score first, and those with equal scores in the order of their keys.
    mutating func rank(by score: (Row) -> Int64) {
        rows.sort { (score($1), $0.key) < (score($0), $1.key) }
    }
}

extension CostGrouping {
    /// Returns the key of the row that includes a level.
    func key(of level: LevelKey, in groups: ItemGroups) -> LevelKey {
        LevelKey(
            location: hasLocation ? level.location : .unnamed,
            item: hasItem ? groups.key(of: level).item : .all
        )
    }
}

extension ReportService {
    /// Looks up the items and locations of some rows.
    package func rows<Figures>(
        _ rows: ArraySlice<CostRanking<Figures>.Row>,
        in groups: ItemGroups = ItemGroups()
    ) async throws(QueryFailure) -> [CostRow<Figures>] {
        try await run { (ledger) throws(DatabaseError) in
            try ledger.snapshot { (ledger) throws(DatabaseError) in
                try rows.map { (row) throws(DatabaseError) in
                    var named = CostRow(row.figures)
                    named.day = row.day.map { CalendarDate(days: UInt32(clamping: $0)) }
                    if let item = try ledger.item(row.key.item) {
                        let subject = groups.subject(row.key.item, item)
                        (named.group, named.sku) = (subject.group, subject.sku)
                        (named.title, named.measure) = (subject.title, subject.measure)
                    }
                    if let location = try ledger.location(row.key.location) {
                        (named.location, named.name) = (location.id, location.name)
                    }
                    return named
                }
            }
        }
    }
}
