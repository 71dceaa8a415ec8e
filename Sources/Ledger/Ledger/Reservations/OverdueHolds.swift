/// Finds the holds that should have expired (invariant 9), given all rows of a ledger.
///
/// One log entry expires only a limited batch (``ExpiryBatchSize``). Overdue holds are therefore allowed if
/// the last entry ended a hold, or if one of them has so many lines that it may wait for the next tick.
package struct OverdueHolds: Sendable {
    private static let namedMax = 64

    private var due: [ReservationID] = []
    private var isLongOneDue = false
    private var lastEnd: LogTime?

    package init() {}

    /// Records when a hold last ended; call it for each journal row, in order.
    package mutating func follow(_ row: JournalRow) {
        switch row.cause {
        case .expiry, .cure: lastEnd = row.logTime
        default: break
        }
    }

    package mutating func visit(_ reservation: Reservation, at now: LogTime) {
        guard reservation.state == .held, reservation.expireTime <= now else { return }
        if reservation.isLongHold { isLongOneDue = true }
        if due.count < Self.namedMax { due.append(reservation.id) }
    }

    /// Returns the holds that are wrongly overdue at the log time `now`.
    ///
    /// The last entry is identified by its time, because Raft's own entries advance the position without expiring
    /// holds.
    package func found(at now: LogTime) -> [ReservationID] {
        lastEnd == now || isLongOneDue ? [] : due
    }
}
