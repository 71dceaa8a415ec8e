package import Ledger
package import SQLiteSupport

/// The reason why a query failed.
package enum LedgerQueryError: Error, Equatable, Sendable {
    case malformed(field: String, reason: String)
    case itemNotFound(SKU)
    case locationNotFound(LocationID)
    /// The query names a position that the database has not reached yet.
    case ahead(stored: Position)
    /// Reading the database failed.
    case database(DatabaseError)

    static func checkPageSize(_ size: Int, max: Int) throws(Self) {
        guard (1...max).contains(size) else {
            throw .malformed(field: "page_size", reason: "must be 1 to \(max)")
        }
    }
}
