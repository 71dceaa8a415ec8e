import CSQLite

/// Appends rows with consecutive keys to the end of a table.
///
/// Only the first row is given its key. SQLite numbers the others itself, which saves a B-tree search per row, a third
/// of the cost.
package final class BulkAppend {
    private let connection: Connection
    private let table: String
    private let first: Statement
    private let others: BulkInsert

    /// Prepares the statements; `columns` is the comma-separated list of the columns after the key.
    package init(_ connection: Connection, to table: String, columns: String) throws(DatabaseError)
    {
        let count = columns.split(separator: ",").count
        self.connection = connection
        self.table = table
        first = try connection.prepare(
            "INSERT INTO \(table) VALUES (?\(String(repeating: ", ?", count: count)))"
        )
        others = try BulkInsert(
            connection,
            into: "\(table) (\(columns))",
            columns: count,
            rowsMax: 32
        )
    }

    /// Appends one row for each key; `bind` binds the row at `index` to the parameters starting at `first`.
    package func run(
        _ keys: Range<UInt64>,
        bind: (_ index: Int, _ statement: Statement, _ first: Int32) -> Void
    ) throws(DatabaseError) {
        guard let key = keys.first else { return }
        first.bind(1, key)
        bind(0, first, 2)
        try first.run()
        try others.run(keys.count - 1) { bind($0 + 1, $1, $2) }
        // If the table had a stray row with a higher key, SQLite has given the new rows the wrong keys.
        guard sqlite3_last_insert_rowid(connection.handle) == keys.upperBound - 1 else {
            throw DatabaseError(.corrupt, "\(table) has rows beyond \(key), where it should end")
        }
    }
}
