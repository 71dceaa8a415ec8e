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
}
