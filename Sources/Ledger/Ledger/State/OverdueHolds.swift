/// Finds the holds that should have expired (invariant 9), among all rows of a ledger.
///
/// Only its ``ExpiryBatchSize`` lets the last entry leave any: then it has ended one, or has met a long one.
package struct OverdueHolds: Sendable {
    private static let namedMax = 64

    private var due: [ReservationID] = []
    private var isLongOneDue = false
    private var lastEnd: LogTime?

    package init() {}

    /// In the order of the journal.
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

    /// The last entry is known by its time: those of consensus move the position, and end nothing.
    package func found(at now: LogTime) -> [ReservationID] {
        lastEnd == now || isLongOneDue ? [] : due
    }
}
