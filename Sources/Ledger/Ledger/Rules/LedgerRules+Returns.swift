/// The number of units of one sold line that can still be returned.
private struct Returnable {
    let sku: SKU
    let location: LocationID
    let left: Quantity
}

/// The quantity that a return gives back to each line of the original sale, or the return's refusal.
private enum ReturnMatch {
    case quantities([Quantity])
    case refused(Refusal)
}

/// The rules for customer returns, which ensure that each sold unit is returned at most once.
extension LedgerRules {
    static func returnGoods<State: LedgerRows>(
        _ command: ReturnGoods,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        switch command.origin {
        case .sale(let id):
            guard var sale = try state.sale(id) else { return .refused(.saleNotFound(id)) }
            let sold = sale.lines.map {
                Returnable(sku: $0.sku, location: $0.location, left: $0.sold - $0.returned)
            }
            switch try bringBack(command, of: sold, &state, &pending) {
            case .refused(let refusal): return .refused(refusal)
            case .quantities(let quantities):
                for (index, quantity) in quantities.enumerated() {
                    sale.lines[index].returned += quantity
                }
                sale.version += 1
                state.setSale(sale)
                return .sale(sale)
            }
        case .reservation(let id):
            guard let previous = try current(id, &state, &changes) else {
                return .refused(.reservationNotFound(id))
            }
            let handedOver = previous.lines.map {
                Returnable(sku: $0.sku, location: $0.location, left: $0.fulfilled - $0.returned)
            }
            switch try bringBack(command, of: handedOver, &state, &pending) {
            case .refused(let refusal): return .refused(refusal)
            case .quantities(let quantities):
                var changed = previous
                for (index, quantity) in quantities.enumerated() {
                    changed.lines[index].returned += quantity
                }
                changed.version += 1
                state.setReservation(changed, previous: previous)
                return .reservation(changed)
            }
        }
    }

    /// Checks the returned quantities against those sold, and adds the goods to stock.
    private static func bringBack<State: LedgerRows>(
        _ command: ReturnGoods,
        of sold: [Returnable],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> ReturnMatch {
        let requested = command.lines.map {
            StockLine(sku: $0.sku, location: $0.soldAt, quantity: $0.quantity)
        }
        let names = sold.map { LineName(sku: $0.sku, location: $0.location) }
        let sums = LineSums(requested, known: names)
        let excesses = sums.excesses(over: sold.map { $0.left })
        guard excesses.isEmpty else { return .refused(.exceedsSoldQuantity(excesses)) }
        let back = command.lines.map {
            StockLine(sku: $0.sku, location: $0.location ?? $0.soldAt, quantity: $0.quantity)
        }
        let lines: [MergedLine]
        switch try resolve(back, to: pending.purpose(.correct), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            var done = pending.add(line.quantity, to: .onHand, slot)
            if command.disposition == .damaged {
                done = done && pending.add(line.quantity, to: .unavailable, slot)
            }
            guard done else { return .refused(.quantityOverflow(line.sku, line.location)) }
        }
        return .quantities(sums.quantities)
    }
}
