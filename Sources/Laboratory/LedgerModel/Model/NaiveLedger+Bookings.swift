import Ledger

/// The model's rules for the orders of other shops, and for their revisions.
extension NaiveLedger {
    mutating func book(_ command: BookPaidOrder) throws(Refused) -> Outcome {
        let id = command.id
        try require(isNews(command), else: .reservationExists(id))
        let old = reservations[id]
        try require(old != nil || !command.lines.isEmpty, else: .reservationNotFound(id))
        try require(command.stockLines.map(\.pair), to: .record)
        let stated = try order(statedIn: command)
        let wanted = command.isCancelled ? [] : stated.openLines
        var order = stated
        if let old {
            order = try revised(old, toHave: wanted, onTermsOf: stated)
            events.append(.revised)
        } else {
            soldCosts[.reservation(id)] = nil
            if command.isCancelled {
                order.strike(order.openLines)
                order = order.closedIfDone
                events.append(.bookedCancelled)
            }
        }
        order.booking = OrderBooking(
            revision: command.revision ?? 0,
            lines: wanted,
            uncovered: uncovered(by: order, at: wanted.map(\.pair))
        )
        try recordMoney(in: command, of: &order, total: stated.terms?.total ?? [])
        if order.recipient == nil, order.state == .confirmed {
            address(&order, to: command.recipient)
        }
        return change(order)
    }

    /// Whether the order lacks units that a connected store can return.
    func needsRecall(_ command: BookPaidOrder) -> Bool {
        // The units are recalled before the amounts are looked at.
        guard isNews(command), !command.isCancelled,
            command.lines.allSatisfy({ items[$0.sku] != nil && locations[$0.location] != nil })
        else { return false }
        let wanted = sums(command.stockLines).map { $0.pair.line($0.units) }
        return (reservations[command.id]?.edits(toHave: wanted).added ?? wanted).contains {
            $0.quantity > level($0.pair).free + level($0.pair).backorderLimit
                && allotments[$0.pair]?.open ?? 0 > 0
                && stores[$0.location]?.agent.link.isConnected == true
        }
    }

    /// Whether the command's order is unknown, or known only in an earlier revision.
    private func isNews(_ command: BookPaidOrder) -> Bool {
        guard let old = reservations[command.id] else { return true }
        return old.booking.map { $0.revision < command.revision ?? 0 } ?? false
    }

    /// Returns the order as its shop has it, without any money.
    private func order(statedIn command: BookPaidOrder) throws(Refused) -> Reservation {
        let owner = Owner(kind: .order, reference: Reference(unchecked: command.id.text))
        var order = newReservation(command.id, of: owner, command.stockLines, until: time)
        order.state = .confirmed
        order.orderReference = command.number
        agree(&order, on: order.lines.map { command.price(of: $0.pair) }, payBy: nil)
        try agree(
            &order,
            on: command.lineTotals,
            shipping: command.shipping,
            discount: command.discount
        )
        return order
    }

    private mutating func revised(
        _ old: Reservation,
        toHave wanted: [StockLine],
        onTermsOf stated: Reservation
    ) throws(Refused) -> Reservation {
        var order = old
        let (added, removed) = old.edits(toHave: wanted)
        for line in added where !old.has(line.pair) {
            order.routing?.formerLocations.removeAll { $0 == line.location }
        }
        order.add(added, waiting: [])
        if !added.isEmpty { reopen(&order) }
        if !removed.isEmpty {
            let release = Release(reservation: order.id, lines: wanted.isEmpty ? [] : removed)
            try cancel(wanted.isEmpty ? order.outstandingLines : removed, of: &order, by: release)
        }
        order = withNeededWait(order)
        if !stated.lines.isEmpty { order.terms = terms(for: order, following: stated) }
        for currency in (order.priceCurrencies + old.priceCurrencies).distinct {
            let change = order.keptWorth(in: currency) - old.keptWorth(in: currency)
            order.add(.repriced, of: change, in: currency)
        }
        return settled(order)
    }

    /// Returns the stated terms for an order's own lines, of which those that the shop has dropped keep their prices.
    private func terms(for order: Reservation, following stated: Reservation) -> OrderTerms? {
        guard var terms = stated.terms else { return nil }
        let models = order.lines.map { line -> (terms: OrderTerms?, index: Int) in
            let peers = stated.lines.filter { $0.sku == line.sku }.map(\.pair)
            guard let pair = peers.contains(line.pair) ? line.pair : peers.first else {
                return (order.terms, order.index(of: line.pair))
            }
            return (stated.terms, stated.index(of: pair))
        }
        terms.prices = models.map { $0.terms?.prices[$0.index] }
        terms.lineTotals = models.map { $0.terms?.lineTotals.dropFirst($0.index).first ?? nil }
        terms.lineQuantities = models.map {
            $0.terms?.lineQuantities.dropFirst($0.index).first ?? 0
        }
        if terms.lineTotals.allSatisfy({ $0 == nil }) {
            (terms.lineTotals, terms.lineQuantities) = ([], [])
        }
        terms.decimals = order.lines.map { decimals(of: $0.sku) }
        if terms.decimals.allSatisfy({ $0 == 0 }) { terms.decimals = [] }
        terms.isExpired = order.terms?.isExpired ?? false
        var priced = order
        priced.terms = terms
        return withDiscountOnDroppedUnits(priced, beyond: stated)
    }

    /// Returns an order's terms with the shop's rate of discount on the units that the shop no longer lists.
    private func withDiscountOnDroppedUnits(
        _ order: Reservation,
        beyond stated: Reservation
    ) -> OrderTerms? {
        guard var terms = order.terms, let discount = terms.discount else { return order.terms }
        let currency = discount.currency
        var (listed, dropped) = (stated.openLines, Int64(0))
        for (index, line) in order.onceCancelled.lines.enumerated() {
            let units = order.bought(line)
            let unlisted = units - listed.draw(units, of: line.sku).quantity(of: line.sku)
            // More of a measured item than the shop lists is a heavier hand-over.
            let isHeavier =
                decimals(of: line.sku) > 0 && stated.openLines.quantity(of: line.sku) > 0
            guard let price = order.offered(index), price.currency == currency, !isHeavier
            else { continue }
            dropped += rounded(price.amount, times: unlisted, over: price.units)
        }
        let goods = stated.netWorth(of: \.requested, in: currency) + discount.amount
        let share = rounded(discount.amount, times: dropped, over: goods)
        terms.discount?.amount += share
        for index in terms.total.indices where terms.total[index].currency == currency {
            terms.total[index].amount += dropped - share
        }
        return terms
    }

    /// Returns the units that a new version of an order takes beyond the stock.
    private func uncovered(by order: Reservation, at pairs: [Pair]) -> [StockLine] {
        let after = assuming(order)
        return pairs.map { pair in
            let taken = after.level(pair).reserved - level(pair).reserved
            return pair.line(min(taken, after.level(pair).overpromised))
        }.filter { $0.quantity > 0 }
    }
}

extension Reservation {
    /// Returns the units to add and to cancel when the order's shop lists these lines instead of its last ones.
    fileprivate func edits(
        toHave wanted: [StockLine]
    ) -> (added: [StockLine], removed: [StockLine]) {
        var cancellable = onceCancelled.outstandingLines
        guard !wanted.isEmpty else { return ([], cancellable) }
        let listed = booking?.lines ?? []
        var (more, fewer) = (wanted.less(listed), listed.less(wanted))
        var (added, removed) = ([StockLine](), [StockLine]())
        for sku in (wanted + listed).map(\.sku).distinct {
            let kept = onceCancelled.lines.filter { $0.sku == sku }
                .reduce(0) { $0 + bought($1) - $1.returned }
            let (old, new) = (listed.quantity(of: sku), wanted.quantity(of: sku))
            added += more.draw(new - max(old, kept), of: sku)
            let excess = min(old, kept) - new
            let inPlace = fewer.draw(excess, of: sku).map {
                $0.pair.line(min($0.quantity, cancellable.quantity(at: $0.pair)))
            }
            cancellable = cancellable.less(inPlace)
            removed += inPlace + cancellable.draw(excess - inPlace.quantity(of: sku), of: sku)
        }
        return (added, removed.filter { $0.quantity > 0 })
    }

    /// The net worth of the units that have left and not come back.
    fileprivate func keptWorth(in currency: String) -> Int64 {
        netWorth(of: \.fulfilled, in: currency) - netWorth(of: \.returned, in: currency)
    }
}

extension [StockLine] {
    fileprivate func quantity(of sku: SKU) -> Quantity {
        filter { $0.sku == sku }.reduce(0) { $0 + $1.quantity }
    }

    /// Returns what is left of each line without the units that `others` have of its level.
    fileprivate func less(_ others: [StockLine]) -> [StockLine] {
        map { $0.pair.line($0.quantity - others.quantity(at: $0.pair)) }.filter { $0.quantity > 0 }
    }
}

extension BookPaidOrder {
    /// Returns the price of a level's first line; further lines add their units to it.
    func price(of pair: NaiveLedger.Pair) -> Money? {
        lines.first { NaiveLedger.Pair($0.sku, $0.location) == pair }?.price
    }

    fileprivate var id: ReservationID { ReservationID(unchecked: "\(source):\(number)") }

    fileprivate var stockLines: [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: $0.location, quantity: $0.quantity) }
    }
}
