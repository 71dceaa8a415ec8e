import CSQLite

/// Appends rows whose keys follow each other to the end of a table.
///
/// Only the first is given its key. SQLite numbers the others by itself, which spares it a search for each: a third of
/// their cost.
package final class BulkAppend {
    private let connection: Connection
    private let table: String
    private let first: Statement
    private let others: BulkInsert

    /// `columns` are the names of those behind the key.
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

    /// Appends a row for each key; `bind` binds the one with an index to the parameters from `first` on.
    package func run(
        _ keys: Range<UInt64>,
        bind: (_ index: Int, _ statement: Statement, _ first: Int32) -> Void
    ) throws(DatabaseError) {
        guard let key = keys.first else { return }
        first.bind(1, key)
        bind(0, first, 2)
        try first.run()
        try others.run(keys.count - 1) { bind($0 + 1, $1, $2) }
        // Behind a stray row the others would have got keys that aren't theirs.
        guard sqlite3_last_insert_rowid(connection.handle) == keys.upperBound - 1 else {
            throw DatabaseError(.corrupt, "\(table) has rows beyond \(key), where it should end")
        }
    }
}
