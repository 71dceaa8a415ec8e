extension Reservation {
    /// Whether the reservation has not ended, and so holds stock and counts against its owner's quota.
    public var isOpen: Bool { state == .held || state == .confirmed || state == .requested }
}

extension StockLevel {
    /// Whether any of the level's five buckets is non-zero.
    public var holdsStock: Bool {
        onHand | reserved | allotted | unavailable | incoming != 0
    }
}
