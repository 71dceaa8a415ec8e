/// Stores recipients apart from their orders, as the database does.
extension InMemoryLedgerState {
    /// Returns the order's recipient, or nil if none is stored or it was erased.
    public func recipient(of order: ReservationID) -> Recipient? { recipients[order] ?? nil }

    /// Returns the time at which an order with a recipient closed, or nil if it is still open.
    public func closeTime(ofOrder order: ReservationID) -> LogTime? { closeTimes[order] }

    public mutating func setRecipient(_ recipient: Recipient, of order: ReservationID) {
        recipients[order] = recipient
        closeTimes[order] = nil
    }

    public mutating func adoptRecipient(_ recipient: Recipient, of order: ReservationID) {
        if recipients.index(forKey: order) == nil { recipients[order] = recipient }
    }

    public mutating func closeRecipient(of order: ReservationID, at time: LogTime?) {
        closeTimes[order] = time
    }

    public mutating func eraseRecipient(of order: ReservationID) {
        recipients.updateValue(nil, forKey: order)
    }
}
