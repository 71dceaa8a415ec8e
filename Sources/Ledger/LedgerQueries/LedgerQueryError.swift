package import Ledger
package import SQLiteSupport

/// The reason why a query failed.
package enum LedgerQueryError: Error, Equatable, Sendable {
    case malformed(field: String, reason: String)
    case itemNotFound(SKU)
    case locationNotFound(LocationID)
    /// Asked about a position that the database has not reached.
    case ahead(stored: Position)
    /// The database could not read.
    case database(DatabaseError)

    static func checkPageSize(_ size: Int, max: Int) throws(Self) {
        guard (1...max).contains(size) else {
            throw .malformed(field: "page_size", reason: "must be 1 to \(max)")
        }
    }
}
