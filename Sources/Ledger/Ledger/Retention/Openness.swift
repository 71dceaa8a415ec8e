extension Reservation {
    /// Whether the reservation is HELD or CONFIRMED, and so holds stock and counts against its owner's quota.
    public var isOpen: Bool { state == .held || state == .confirmed }
}

extension StockLevel {
    /// Whether any of the level's five buckets is non-zero.
    public var holdsStock: Bool {
        onHand | reserved | allotted | unavailable | incoming != 0
    }
}
