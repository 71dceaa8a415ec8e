package import Ledger
package import LedgerDatabase
package import SQLiteSupport

/// Reads the minimums and maximums of a range of stock levels.
package struct ReorderPointScan {
    /// The SQL for a table with the `key` of each level that has a minimum.
    static let keys =
        "(SELECT place AS key FROM store_record WHERE kind = \(StoreRecordKey.Kind.reorderLimits.rawValue))"

    private let statement: Statement

    package init(_ reader: DatabaseReader) throws(DatabaseError) {
        statement = try reader.prepare(
            """
            SELECT place, body FROM store_record
            WHERE kind = \(StoreRecordKey.Kind.reorderLimits.rawValue) AND place BETWEEN ?1 AND ?2
            """
        )
    }

    package func forEach(
        in keys: ClosedRange<UInt64>,
        _ body: (LevelKey, ReorderLimits) -> Void
    ) throws(DatabaseError) {
        statement.bind(values: keys.lowerBound, keys.upperBound)
        defer { statement.reset() }
        while try statement.step() {
            let key = LevelKey(rawValue: statement.unsigned(0))
            let record = try StoreRecordColumns.record(statement, 1, .reorderLimits(key))
            // A damaged file can return rows outside the range.
            guard keys.contains(key.rawValue), case .purchasing(.reorderLimits(let limits)) = record
            else { continue }
            body(key, limits)
        }
    }
}

/// Looks up the minimums of some levels, in one page with a row for each; a level outside the scope has none.
package struct MinimumLookup: ListQuery {
    private let levels: [(sku: SKU, location: LocationID)]

    package init(_ levels: [(SKU, LocationID)]) { self.levels = levels }

    package func page(in context: ListContext) throws -> ListPage<Quantity?> {
        let reader = context.reader
        let minimums = try levels.map { sku, id -> Quantity? in
            guard context.covers(id), let item = try reader.itemKey(sku),
                let location = try reader.locationKey(id)
            else { return nil }
            return try reader.reorderLimits(LevelKey(location: location, item: item))?.minimum
        }
        return context.page(minimums)
    }
}

/// Keeps the page's fingerprint from describing every level by reflection.
extension MinimumLookup: CustomStringConvertible {
    package var description: String { "minimums" }
}
