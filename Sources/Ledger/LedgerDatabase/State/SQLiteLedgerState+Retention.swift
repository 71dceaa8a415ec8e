package import Ledger
package import SQLiteSupport

extension SQLiteLedgerState {
    /// What a return needs to go with it.
    package enum CopyNeed {
        /// The document is here, and will be when the return is applied.
        case none
        /// It may retire before that.
        case this(DocumentSnapshot)
        /// It isn't here, and may have retired.
        case search
    }

    /// A return is applied within seconds; two days leave room for a leader that is ahead of this node.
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
