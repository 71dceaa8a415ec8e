import Access
import Ledger
import LedgerDatabase
import SQLiteSupport

/// The grants of the state, where the edges can ask for them.
extension ReplicaLoop {
    /// Reads all of them: at the start, and when another state has taken the old one's place.
    func loadAccess() {
        for row in 0..<StoreRecordKey.accessRows { publishAccess(.access(row)) }
    }

    /// Lets the edges know what the state has there now.
    func publishAccess(_ key: StoreRecordKey) {
        guard !isStateAway else { return }
        do throws(DatabaseError) {
            shared.access.take(try core.state.storeRecord(key), of: Int(key.place))
        } catch {
            stateFailed(error)
        }
    }
}
