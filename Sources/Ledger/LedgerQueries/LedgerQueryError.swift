package import Ledger
package import SQLiteSupport

/// Why a question about the books has no answer; whoever asked can mend it.
package enum LedgerQueryError: Error, Equatable, Sendable {
    case malformed(field: String, reason: String)
    case itemNotFound(SKU)
    case locationNotFound(LocationID)
    /// Asked about a position that the store has not reached.
    case ahead(stored: Position)
    /// The store could not read.
    case database(DatabaseError)
}
