extension Reservation {
    /// Whether the order may not be filled: goods were not found, or its location has promised more than it has.
    ///
    /// A shortage falls on the newest promises, which its conflict names. If those don't cover it, every order at that
    /// level is at risk.
    /// - Parameters:
    ///   - rows: The source of the ledger's rows, which both lookups get.
    ///   - shortage: Returns the promises that a level's oversold conflict names, and the units that are really
    ///     missing, which exclude those that the store's agent is going to give back.
    ///   - reservation: Looks up another reservation.
    /// - Returns: False for a hold, and for a request without a backing, which are promised nothing.
    /// - Throws: What the lookups throw.
    package func isAtRisk<Rows, Failure>(
        _ rows: inout Rows,
        shortage: (inout Rows, StockLine) throws(Failure) -> ([ReservationID], Quantity)?,
        reservation: (inout Rows, ReservationID) throws(Failure) -> Reservation?
    ) throws(Failure) -> Bool {
        guard isPromised else { return false }
        guard missingUnits.isEmpty else { return true }
        for line in reservedUnits {
            guard let (promises, missing) = try shortage(&rows, line) else { continue }
            var units = missing
            for newer in promises.prefix(while: { $0 != id }) where units > 0 {
                units -= try reservation(&rows, newer)?.reserved(line.sku, at: line.location) ?? 0
            }
            if units > 0 { return true }
        }
        return false
    }

    func reserved(_ sku: SKU, at location: LocationID) -> Quantity {
        guard isOpen else { return 0 }
        return reservedUnits.reduce(0) {
            $1.sku == sku && $1.location == location ? $0 + $1.quantity : $0
        }
    }
}

extension LedgerRows {
    /// Whether an order may not be filled; see ``Reservation/isAtRisk(_:shortage:reservation:)``.
    package mutating func isAtRisk(_ order: Reservation) throws(Failure) -> Bool {
        try order.isAtRisk(&self) { rows, line throws(Failure) in
            let key = try LedgerRules.levelKey(line.sku, line.location, &rows)
            guard try rows.level(key).isOversold,
                case .conflict(let conflict)? = try rows.storeRecord(.oversold(key))
            else { return nil }
            let unused = try rows.agentAllotment(key)?.allotment.open ?? 0
            return (conflict.promises, conflict.quantity - unused)
        } reservation: { rows, id throws(Failure) in
            try rows.reservation(id)
        }
    }
}
