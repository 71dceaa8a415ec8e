import Ledger
package import SQLiteSupport

extension DatabaseReader {
    /// Whether the ledger grants a role to anybody.
    package func hasGrants() throws(DatabaseError) -> Bool {
        for row in 0..<StoreRecordKey.accessRows {
            if case .access(let grants)? = try rows.storeRecord(.access(row)), !grants.isEmpty {
                return true
            }
        }
        return false
    }
}
