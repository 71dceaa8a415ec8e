/// The rule that undoes a hand-over that was booked by mistake.
extension LedgerRules {
    /// Puts handed-over units back on hand at the cost with which they left, and reserves them for their order again.
    static func void<State: LedgerRows>(
        _ command: ReturnGoods,
        of id: ReservationID,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let previous = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        if let id = command.returnID, previous.refunds.contains(where: { $0.id == id }) {
            return .refused(.returnExists(id))
        }
        guard previous.state != .expired else { return .refused(.reservationExpired(id)) }
        guard previous.owner.kind != .store else {
            return .refused(.malformed("voids", "must not be set for stock that a store set aside"))
        }
        let units = command.lines.map(\.asSold)
        let sums = LineSums(units, known: previous.lineNames)
        let excesses = sums.excesses(over: previous.lines.map { $0.fulfilled - $0.returned })
        guard excesses.isEmpty else { return .refused(.exceedsSoldQuantity(excesses)) }
        if case .refused(let refusal) = try resolve(units, to: pending.purpose(.takeBack), &state) {
            return .refused(refusal)
        }
        var order = previous
        for (index, quantity) in zip(order.lines.indices, sums.quantities) where quantity > 0 {
            let line = order.lines[index]
            let slot = try pending.slot(of: levelKey(line, &state), &state)
            guard pending.add(quantity, to: .onHand, slot) else {
                return .refused(.quantityOverflow(line.sku, line.location))
            }
            order.lines[index].fulfilled -= quantity
        }
        order.reopen()
        if !order.isPaid { order.allowTimeToPay(from: state.header.logTime) }
        if let refusal = try rebook(order, since: previous, &state, &pending) {
            return .refused(refusal)
        }
        try returnCosts(&order.costs, of: previous.basket, sold: units, to: units, &state, &pending)
        if let id = command.returnID {
            order.refunds.append(Refund(id: id, payment: nil, version: order.version + 1))
        }
        // The units are the level's newest promise, however old their order is; `finish` notes that of a routed order.
        if !order.isRouted { try noteLevels(of: order, since: previous, &state) }
        return try finish(order, previous: previous, origin, &state, &changes)
    }
}

extension JournalRow {
    /// Whether the row undoes a hand-over, which unlike a return reserves its units again.
    public var isVoid: Bool { kind == .returnGoods && movements.contains { $0.reserved > 0 } }
}
