package import Ledger
package import SQLiteSupport

extension SQLiteLedgerState {
    /// Says whether a return must carry a snapshot of its original sale or reservation.
    package enum CopyNeed {
        /// No snapshot is needed, because the document can't retire before the return is applied.
        case none
        /// The document may retire before the return is applied, so attach this snapshot.
        case this(DocumentSnapshot)
        /// The document was not found and may be retired, so search the history for it.
        case search
    }

    /// Decides whether a return to the document `name` needs a snapshot.
    ///
    /// It looks two days ahead, although a return is applied within seconds, in case the leader is ahead of this node.
    package mutating func copyNeed(
        of name: Document.Name,
        now: LogTime
    ) throws(DatabaseError) -> CopyNeed {
        let retention = try retention()
        let soon = retention.horizon(on: max(now, header.logTime).advanced(by: .days(2)))
        guard soon.microseconds > 0 else { return .none }
        guard let document = try document(name) else {
            return retention.horizon.microseconds > 0 ? .search : .none
        }
        let changed: LogTime?
        if case .reservation(let id) = name {
            changed = changeTime(ofReservation: id)
        } else {
            changed = try cached(name)?.changedAt
        }
        guard document.isRetired(changed: changed ?? retention.horizon, horizon: soon) else {
            return .none
        }
        return .this(DocumentSnapshot(document, asOf: header.logTime))
    }
}
