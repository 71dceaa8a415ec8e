import CSQLite

/// Copies one database into another page by page, with SQLite's online backup API.
///
/// The source must stay in one read transaction from the first step to the last. Otherwise SQLite would restart the copy
/// after every write by another connection.
package final class OnlineBackup {
    private let handle: OpaquePointer
    private let source: Connection
    private let target: Connection

    package init(from source: Connection, to target: Connection) throws(DatabaseError) {
        let handle = sqlite3_backup_init(target.handle, "main", source.handle, "main")
        guard let handle else {
            let code = sqlite3_extended_errcode(target.handle)
            throw DatabaseError(sqlite: code, on: target.handle, doing: "begin a copy")
        }
        self.handle = handle
        self.source = source
        self.target = target
    }

    deinit {
        // Ignore the result, which only repeats the error that the last step threw.
        sqlite3_backup_finish(handle)
    }

    /// Copies up to `pages` more pages, and returns true once the whole database is copied.
    package func step(pages: Int32) throws(DatabaseError) -> Bool {
        switch sqlite3_backup_step(handle, pages) {
        case SQLITE_DONE: return true
        case SQLITE_OK: return false
        case let code: throw DatabaseError(sqlite: code, on: target.handle, doing: "copy pages")
        }
    }
}
