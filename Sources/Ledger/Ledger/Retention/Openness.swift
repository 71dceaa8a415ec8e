extension Reservation {
    /// Whether the reservation has not ended, and so holds stock and counts against its owner's quota.
    public var isOpen: Bool { state == .held || state == .confirmed || state == .requested }

    /// Whether money is owed, or is due for goods that have left, and the ledger follows the order's money.
    package var isUnsettled: Bool { unsettled?.isEmpty == false }
}

extension StockLevel {
    /// Whether any of the level's five buckets is non-zero.
    public var holdsStock: Bool {
        onHand | reserved | allotted | unavailable | incoming != 0
    }
}
