package import Ledger
package import SQLiteSupport

/// Reads recipients and unpaid orders.
extension DatabaseReader {
    /// Returns an order's entry in the table of recipients.
    package func recipient(of order: ReservationID) throws(DatabaseError) -> RecipientStatus {
        try rows.recipients.status(of: order)
    }

    /// Returns the recipient to show for an order that was read from the journal, redacted if it was erased.
    package func currentRecipient(of order: Reservation) throws(DatabaseError) -> Recipient? {
        guard let own = order.recipient else { return nil }
        switch try recipient(of: order.id) {
        case .stored(let recipient): return own.isRedacted ? recipient : own
        case .erased: return own.redacted
        case .unknown: return own
        }
    }

    /// Returns the orders whose recipient matches and is not erased, sorted by id.
    ///
    /// It reads every recipient, because an index of contacts would be one more copy to erase.
    package func orders(
        whoseRecipient matches: (Recipient) -> Bool
    ) throws(DatabaseError) -> [ReservationID] {
        try snapshot { (reader) throws(DatabaseError) in
            try requireOldRowsListed()
            var found: [ReservationID] = []
            try rows.recipients.visitAll { if matches($1) { found.append($0) } }
            return found.sorted { $0.text < $1.text }
        }
    }

    /// Returns the orders that closed by `time` and still have their recipient, oldest first.
    package func recipientsDue(
        closedBy time: LogTime,
        limit: Int
    ) throws(DatabaseError) -> [ReservationID] {
        try orders(
            "FROM recipient WHERE closed_at <= ?1 AND slot IS NOT NULL ORDER BY closed_at",
            time.microseconds,
            limit: limit
        )
    }

    /// Returns the unpaid orders and the requests that are overdue at `time`, oldest first.
    package func overdueOrders(
        at time: LogTime,
        limit: Int
    ) throws(DatabaseError) -> [ReservationID] {
        try orders(
            "FROM unpaid_order WHERE pay_by <= ?1 ORDER BY pay_by",
            time.microseconds,
            limit: limit
        )
    }

    package func orderPolicy() throws(DatabaseError) -> OrderPolicy {
        guard case .orderPolicy(let policy)? = try rows.storeRecord(.orderPolicy) else {
            return OrderPolicy(unpaidMinutes: 0, recipientDays: 0)
        }
        return policy
    }

    /// Returns some of the orders that are still in the table of recipients, although all their rows were dropped.
    func droppedOrders() throws(DatabaseError) -> [ReservationID] {
        // An unread row may show that its order was reopened later, and must then find the tombstone.
        let tombstones = try unlistedVolume() == nil ? "" : "AND NOT is_erased"
        return try orders(
            "FROM recipient WHERE closed_at IS NOT NULL AND last_row <= ?1 \(tombstones)",
            min(try archive.dropped(), try rows.cut().sequence),
            limit: Int(limits.cutRows)
        )
    }

    private func orders(
        _ clauses: String,
        _ bound: UInt64,
        limit: Int
    ) throws(DatabaseError) -> [ReservationID] {
        let statement = try connection.prepare("SELECT reservation \(clauses) LIMIT ?2")
        statement.bind(values: Int64(clamping: bound), limit)
        return try statement.all { ReservationID(unchecked: $0.text(0)) }
    }
}
