/// The quantity that a return gives back to each line of the original sale, or the return's refusal.
private enum ReturnMatch {
    case quantities([Quantity])
    case refused(Refusal)
}

/// The rules for customer returns, which ensure that each sold unit is returned and refunded at most once.
extension LedgerRules {
    static func returnGoods<State: LedgerRows>(
        _ command: ReturnGoods,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        switch command.origin {
        case .sale(let id):
            guard var sale = try state.sale(id) else { return .refused(.saleNotFound(id)) }
            switch try bringBack(command, of: sale.basket, &sale.costs, origin, &state, &pending)
            {
            case .refused(let refusal): return .refused(refusal)
            case .quantities(let quantities):
                for (index, quantity) in quantities.enumerated() {
                    sale.lines[index].returned += quantity
                }
                sale.version += 1
                sale.refunds += command.refunds(at: sale.version)
                // Older releases store a sale without its receipt, and all nodes must write identical rows.
                if origin.featureVersion < .thirdRelease { sale.receipt = nil }
                state.setSale(sale)
                return .sale(sale)
            }
        case .reservation(let id) where command.voids:
            return try void(command, of: id, origin, &state, &pending, &changes)
        case .reservation(let id):
            guard let previous = try current(id, &state, &changes) else {
                return .refused(.reservationNotFound(id))
            }
            var (changed, basket) = (previous, previous.basket)
            if origin.featureVersion < .fourthRelease { basket.paid = previous.thirdReleasePaid }
            switch try bringBack(
                command,
                of: basket,
                &changed.costs,
                origin,
                &state,
                &pending
            ) {
            case .refused(let refusal): return .refused(refusal)
            case .quantities(let quantities):
                changed.version += 1
                if origin.featureVersion >= .fourthRelease, changed.terms != nil,
                    changed.knowsAmounts
                {
                    changed.book(returnOf: quantities, refunding: command.refund?.amount)
                } else {
                    for (index, quantity) in quantities.enumerated() {
                        changed.lines[index].returned += quantity
                    }
                }
                changed.refunds += command.refunds(at: changed.version)
                return store(changed, previous: previous, origin, &state, &changes)
            }
        }
    }

    /// Checks the return against the units that were sold and the money that was paid, and adds the goods to stock.
    private static func bringBack<State: LedgerRows>(
        _ command: ReturnGoods,
        of basket: Basket,
        _ costs: inout [CostedUnits],
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> ReturnMatch {
        if let id = command.returnID, basket.refunds.contains(where: { $0.id == id }) {
            return .refused(.returnExists(id))
        }
        var requested = command.lines.map(\.asSold)
        if origin.featureVersion >= .thirdRelease, pending.isFact {
            requested = basket.locating(requested)
        }
        let sums = LineSums(requested, known: basket.names)
        let excesses = sums.excesses(over: basket.lines.map { $0.units - $0.returned })
        guard excesses.isEmpty else { return .refused(.exceedsSoldQuantity(excesses)) }
        if let amount = command.refund?.amount, let left = basket.refundable(in: amount.currency),
            amount.amount > left.amount
        {
            guard pending.isFact else { return .refused(.exceedsPayment(remaining: left)) }
            pending.mismatch = .exceedsPayment
        }
        let back = command.lines.map {
            StockLine(sku: $0.sku, location: $0.location ?? $0.soldAt, quantity: $0.quantity)
        }
        let lines: [MergedLine]
        switch try resolve(
            back,
            to: pending.purpose(origin.featureVersion >= .thirdRelease ? .takeBack : .correct),
            &state
        ) {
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
        try returnCosts(&costs, of: basket, sold: requested, to: back, &state, &pending)
        return .quantities(sums.quantities)
    }
}

extension ReturnGoods {
    /// Returns the entry that the return adds to its document's refunds, or none if it has neither id nor refund.
    fileprivate func refunds(at version: UInt64) -> [Refund] {
        returnID == nil && refund == nil
            ? [] : [Refund(id: returnID, payment: refund, version: version)]
    }
}

extension Basket {
    /// Moves each line that names a location that didn't sell its item to one that did.
    ///
    /// A till that is offline can't know which store sold the goods, and names its own.
    fileprivate func locating(_ requested: [StockLine]) -> [StockLine] {
        let sellers = Dictionary(grouping: lines.filter { $0.units > 0 }, by: \.sku)
        return requested.map { line in
            let candidates = sellers[line.sku] ?? []
            guard !candidates.contains(where: { $0.location == line.location }),
                let seller = candidates.first(where: { $0.units - $0.returned >= line.quantity })
            else { return line }
            return StockLine(sku: line.sku, location: seller.location, quantity: line.quantity)
        }
    }
}
