import CSQLite

@testable import LedgerDatabase
@testable import SQLiteSupport

extension Connection {
    /// Returns the number of pages that SQLite has accessed since the last call.
    func takePageCount() -> Int {
        [SQLITE_DBSTATUS_CACHE_HIT, SQLITE_DBSTATUS_CACHE_MISS].reduce(0) { sum, counter in
            var (count, most): (Int32, Int32) = (0, 0)
            sqlite3_db_status(handle, counter, &count, &most, 1)
            return sum + Int(count)
        }
    }
}
