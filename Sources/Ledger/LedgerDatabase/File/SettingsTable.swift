package import Ledger
package import SQLiteSupport

/// The table `settings`, whose one row is the record of the ``LedgerSettings``.
///
/// It is empty until a setting is made.
enum SettingsTable {
    static let schema = """
        CREATE TABLE IF NOT EXISTS settings (id INTEGER PRIMARY KEY CHECK (id = 1), body BLOB NOT NULL) STRICT;
        """

    /// Returns the record, or nil if no setting was ever made.
    static func read(_ connection: Connection) throws(DatabaseError) -> StoreRecord? {
        try connection.prepare("SELECT body FROM settings").first { row throws(DatabaseError) in
            try StoreRecordColumns.record(row, 0, .settings)
        }
    }

    static func write(_ record: StoreRecord, _ connection: Connection) throws(DatabaseError) {
        let statement = try connection.prepare("REPLACE INTO settings VALUES (1, ?1)")
        try statement.bind(values: record.storedBytes).run()
    }
}

extension StoreRecordColumns {
    /// Returns a query for all store records in the order of their keys, from every table that has some.
    package static func selectAll(_ connection: Connection) throws(DatabaseError) -> Statement {
        try connection.prepare(
            """
            SELECT \(names) FROM store_record
            UNION ALL SELECT \(StoreRecordKey.Kind.settings.rawValue), 0, 0, 0, body FROM settings
            ORDER BY 1, 2, 3, 4
            """
        )
    }
}

extension DatabaseReader {
    package func settings() throws(DatabaseError) -> LedgerSettings {
        guard case .settings(let found)? = try rows.storeRecord(.settings) else {
            return LedgerSettings()
        }
        return found
    }
}
