package import Ledger
package import LedgerDatabase
package import SQLiteSupport

/// Finds the items that are not sold by the piece, by their keys.
extension DatabaseReader {
    /// The SQL for the keys of those items, which have an index.
    static let measuredItemsQuery = "SELECT item FROM item_field WHERE name = 'unit'"

    func hasMeasuredItems() throws(DatabaseError) -> Bool {
        try !prepare(Self.measuredItemsQuery + " LIMIT 1").keys().isEmpty
    }

    /// Reads the measures of all items that have a unit.
    package func measuresByKey() throws(DatabaseError) -> [ItemKey: Measure] {
        let row = try prepare(
            """
            SELECT u.item, u.value, d.value FROM item_field u
            LEFT JOIN item_field d ON d.item = u.item AND d.name = 'decimals'
            WHERE u.name = 'unit'
            """
        )
        var measures: [ItemKey: Measure] = [:]
        while try row.step() {
            let key = row.itemKey(0)
            measures[key] = Measure(unit: row.text(1), decimals: Int(row.integer(2)))
        }
        return measures
    }
}
