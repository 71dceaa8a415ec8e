package import Ledger
package import LedgerAPI
import LedgerDatabase
package import NodeInterface
import SQLiteSupport

/// A report about costs, whose rows have keys until ``ReportService/rows(_:)`` looks up their names.
package struct CostRanking<Figures: ReportedCosts>: Sendable {
    package struct Row: Sendable {
        var key: LevelKey
        var day: Day?
        var figures: Figures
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
    func key(of level: LevelKey) -> LevelKey {
        LevelKey(
            location: hasLocation ? level.location : .unnamed,
            item: hasItem ? level.item : .all
        )
    }
}

extension ReportService {
    /// Looks up the items and locations of some rows.
    package func rows<Figures>(
        _ rows: ArraySlice<CostRanking<Figures>.Row>
    ) async throws(QueryFailure) -> [CostRow<Figures>] {
        try await run { (ledger) throws(DatabaseError) in
            try ledger.snapshot { (ledger) throws(DatabaseError) in
                try rows.map { (row) throws(DatabaseError) in
                    var named = CostRow(row.figures)
                    named.day = row.day.map { CalendarDate(days: UInt32(clamping: $0)) }
                    if let item = try ledger.item(row.key.item) {
                        (named.sku, named.title, named.measure) = (
                            item.sku, item.title, item.measure
                        )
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
