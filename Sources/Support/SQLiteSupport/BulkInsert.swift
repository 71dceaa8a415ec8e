/// Inserts rows into one table, `rowsMax` per statement while that many remain.
///
/// Starting and ending a statement, and seeking in the table, cost as much as inserting one row.
package final class BulkInsert {
    private let rowsMax: Int
    private let many: Statement
    private let one: Statement
    private let columns: Int32

    /// Prepares the statements; `conflict` is an SQL `ON CONFLICT` clause, without which a duplicate row is an error.
    package init(
        _ connection: Connection,
        into table: String,
        columns: Int,
        rowsMax: Int = 16,
        onConflict conflict: String = ""
    ) throws(DatabaseError) {
        let row = "(" + repeatElement("?", count: columns).joined(separator: ", ") + ")"
        let rows = repeatElement(row, count: rowsMax).joined(separator: ", ")
        // OR FAIL saves SQLite from copying pages to undo a single statement. A failure aborts the transaction anyway.
        many = try connection.prepare("INSERT OR FAIL INTO \(table) VALUES \(rows) \(conflict)")
        one = try connection.prepare("INSERT OR FAIL INTO \(table) VALUES \(row) \(conflict)")
        self.rowsMax = rowsMax
        self.columns = Int32(columns)
    }

    /// Inserts `count` rows; `bind` binds the row at `index` to the parameters starting at `first`.
    package func run(
        _ count: Int,
        bind: (_ index: Int, _ statement: Statement, _ first: Int32) -> Void
    ) throws(DatabaseError) {
        var next = 0
        while count - next >= rowsMax {
            var first: Int32 = 1
            for index in next..<next + rowsMax {
                bind(index, many, first)
                first += columns
            }
            try many.run()
            next += rowsMax
        }
        for index in next..<count {
            bind(index, one, 1)
            try one.run()
        }
    }
}
