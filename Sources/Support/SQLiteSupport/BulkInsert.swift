/// Inserts rows of one table, many with a statement as long as there are as many: beginning and ending
/// a statement, and finding its place in the table, cost as much as a row.
package final class BulkInsert {
    private let rowsMax: Int
    private let many: Statement
    private let one: Statement
    private let columns: Int32

    /// `conflict` is what to do with rows that are there, in SQL; nothing lets the statement fail.
    package init(
        _ connection: Connection,
        into table: String,
        columns: Int,
        rowsMax: Int = 16,
        onConflict conflict: String = ""
    ) throws(DatabaseError) {
        let row = "(" + repeatElement("?", count: columns).joined(separator: ", ") + ")"
        let rows = repeatElement(row, count: rowsMax).joined(separator: ", ")
        // Else SQLite copies pages for each statement, to take back that one alone; a failure ends the transaction anyway.
        many = try connection.prepare("INSERT OR FAIL INTO \(table) VALUES \(rows) \(conflict)")
        one = try connection.prepare("INSERT OR FAIL INTO \(table) VALUES \(row) \(conflict)")
        self.rowsMax = rowsMax
        self.columns = Int32(columns)
    }

    /// Inserts `count` rows; `bind` binds the one with an index to the parameters from `first` on.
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
