import Ledger

/// The model's rules for orders: their prices, hand-overs and recipients.
extension NaiveLedger {
    /// Stands for any number that the ledger gives to an order.
    static let generatedNumber = Reference(unchecked: "W")

    mutating func confirm(_ command: Confirm) throws(Refused) -> Outcome {
        let id = command.reservation
        var order = try require(reservations[id], else: .reservationNotFound(id))
        if order.state == .expired {
            // An expired hold can still be confirmed if it could be taken anew.
            do {
                try require(order.openLines.map(\.pair), to: .add)
                try requireStock(sums(order.openLines), allowingBackorders: true)
            } catch {
                throw Refused(.reservationExpired(id))
            }
        } else {
            try require(order.state == .held, else: .reservationClosed(id, order.state))
        }
        if let number = command.order {
            let isTaken = reservations.values.contains {
                $0.orderReference == number && !$0.id.text.contains(":")
            }
            try require(!isTaken, else: .orderNumberTaken(number))
        }
        // A till that has handed over a part of the hold has fixed that line's price.
        let prices = order.lines.enumerated().map { order.terms?.prices[$0] ?? price($1.pair) }
        let changed = command.expectedPrices.compactMap { seen -> LinePrice? in
            let current =
                prices.dropFirst(order.index(of: Pair(seen.sku, seen.location))).first ?? nil
            return seen.price == current
                ? nil : LinePrice(sku: seen.sku, location: seen.location, price: current)
        }
        try require(changed.isEmpty, else: .priceChanged(id, changed))
        order.state = .confirmed
        order.orderReference = command.order ?? command.recipient.map { _ in Self.generatedNumber }
        let payBy = order.owner.kind == .store ? nil : deadline(after: unpaidMinutes)
        agree(&order, on: prices, payBy: payBy)
        if !command.lineTotals.isEmpty || command.shipping ?? command.discount != nil {
            try require(!isVisitor, else: .anyMalformed)
            try agree(
                &order,
                on: command.lineTotals,
                shipping: command.shipping,
                discount: command.discount
            )
        }
        if let sku = order.firstUnpriced, order.owner.kind != .store {
            try require(!isVisitor && order.priceCurrencies.isEmpty, else: .itemNotPriced(sku))
        }
        address(&order, to: command.recipient)
        if order.isCollected, isVisitor || !order.waitingLines.isEmpty {
            let kinds = order.senders.map { locations[$0]?.kind }
            try require(kinds == [.store], else: .anyMalformed)
        }
        try request(waitingUnitsOf: &order)
        return change(settled(order))
    }

    private var isVisitor: Bool { actor.text.prefix { $0 != "/" } == "anonymous" }

    /// The time for paying an order of the current actor, or 0 if there is no limit.
    var unpaidMinutes: UInt32 {
        orderPolicy.unpaidMinutes == 0 && isVisitor ? 3 * 24 * 60 : orderPolicy.unpaidMinutes
    }

    /// Returns the time by which an order that is confirmed now must be paid.
    func deadline(after minutes: UInt32, notBefore start: LogTime? = nil) -> LogTime? {
        guard minutes > 0 else { return nil }
        return max(time, start ?? time).advanced(by: Milliseconds(UInt64(minutes) * 60_000))
    }

    /// Gives an order its unit prices, and the total that follows from them.
    func agree(_ order: inout Reservation, on prices: [Money?], payBy: LogTime?) {
        var terms = OrderTerms(prices: prices, total: [], payBy: payBy)
        let decimals = order.lines.map { self.decimals(of: $0.sku) }
        if decimals.contains(where: { $0 > 0 }) { terms.decimals = decimals }
        order.terms = terms
        terms.total = order.goodsTotal
        order.terms = terms
    }

    /// Adds totals of lines, shipping and a discount to an order that has its unit prices.
    func agree(
        _ order: inout Reservation,
        on totals: [LineTotal],
        shipping: Money?,
        discount: Money?
    ) throws(Refused) {
        guard var terms = order.terms else { return }
        if !totals.isEmpty {
            terms.lineTotals = order.lines.map { _ in nil }
            terms.lineQuantities = order.lines.map { _ in 0 }
        }
        for line in totals {
            let (pair, total) = (Pair(line.sku, line.location), line.total)
            try require(order.has(pair) && order.bought(order[pair]) > 0, else: .anyMalformed)
            let (index, units) = (order.index(of: pair), order.bought(order[pair]))
            let share = rounded(total.amount, times: stepsPerUnit(of: line.sku), over: units)
            terms.prices[index] =
                terms.prices[index] ?? Money(amount: share, currency: total.currency)
            try require(terms.prices[index]?.currency == total.currency, else: .anyMalformed)
            (terms.lineTotals[index], terms.lineQuantities[index]) = (total.amount, units)
        }
        order.terms = terms
        if let sku = order.firstUnpriced { throw Refused(.itemNotPriced(sku)) }
        for case let amount? in [shipping, discount] {
            try require(order.priceCurrencies.contains(amount.currency), else: .anyMalformed)
        }
        terms.total = try order.goodsTotal.map { goods throws(Refused) in
            let net = goods.amount - [discount].sum(in: goods.currency)
            try require(net >= 0, else: .anyMalformed)
            return Money(amount: net + [shipping].sum(in: goods.currency), currency: goods.currency)
        }
        terms.shipping = shipping?.amount == 0 ? nil : shipping
        terms.discount = discount?.amount == 0 ? nil : discount
        order.terms = terms
    }

    /// Returns a line's total, rounded once.
    func total(of quantity: Quantity, _ sku: SKU, at price: Money) -> Int64 {
        rounded(price.amount, times: quantity, over: stepsPerUnit(of: sku))
    }

    mutating func address(_ order: inout Reservation, to recipient: Recipient?) {
        guard let recipient else { return }
        recipients[order.id] = recipient
        order.recipient = Recipient(redactedForDelivery: !recipient.address.isEmpty)
    }

    mutating func fulfill(_ command: Fulfill) throws(Refused) -> Outcome {
        let before = self
        do {
            return try fulfill(command, of: try openReservation(command.reservation))
        } catch {
            self = before
            guard booking != nil, let order = restoring(command) else { throw error }
            booking?.mismatch = (error.refusal.reason, nil)
            if order.lines.map(\.requested) != reservations[order.id]?.lines.map(\.requested)
                || order.lines.map(\.pair) != reservations[order.id]?.lines.map(\.pair)
            {
                events.append(.movedBack)
            }
            return try fulfill(command, of: order)
        }
    }

    /// Returns an order with the cancelled and moved units open again that a till has handed over, if that covers all.
    private func restoring(_ command: Fulfill) -> Reservation? {
        guard let old = reservations[command.reservation], old.terms != nil,
            [.confirmed, .fulfilled, .released].contains(old.state)
        else { return nil }
        var order = old
        for (pair, units) in sums(command.lines) {
            order.fetchBack(pair.line(units))
            guard order.has(pair) else { return nil }
            order[pair].released -= min(order[pair].released, max(0, units - order[pair].open))
            guard units <= order[pair].open + tolerance(of: order, at: pair) else { return nil }
        }
        guard order != old else { return nil }
        order.state = .confirmed
        order.terms?.isExpired = false
        if [.cancelled, .moved].contains(order.routing?.lastStep) { order.take(step: .unchanged) }
        return order
    }

    /// Returns the units by which a hand-over may differ from an open line of measured goods.
    private func tolerance(of order: Reservation, at pair: Pair) -> Quantity {
        guard order.openLines.quantity(at: pair) > 0, let item = items[pair.sku], !item.unit.isEmpty
        else { return 0 }
        let isWeight = ["kg", "g", "lb", "oz"].contains(item.unit)
        let percent = item.tolerance == 0 && isWeight ? 10 : Quantity(item.tolerance)
        return (order[pair].requested - order[pair].released) * percent / 100
    }

    private mutating func fulfill(
        _ command: Fulfill,
        of original: Reservation
    ) throws(Refused) -> Outcome {
        var order = original
        let open = order.openLines
        let sums = sums(
            command.lines.isEmpty ? open : command.lines,
            inOrderOf: order.lines.map(\.pair)
        )
        let tolerated = { [self] (pair: Pair) in tolerance(of: original, at: pair) }
        let excess = sums.filter { $0.units > open.quantity(at: $0.pair) + tolerated($0.pair) }
        // A store has weighed what it handed over, whatever the tolerance.
        let weighed = excess.filter {
            booking != nil && isMeasured($0.pair.sku) && open.quantity(at: $0.pair) > 0
        }
        try require(
            excess.filter { sum in !weighed.contains { $0.pair == sum.pair } },
            atMost: { open.quantity(at: $0) + tolerated($0) },
            else: Refusal.exceedsOpenQuantity
        )
        let isPromised = order.state == .confirmed || order.waitingLines.isEmpty
        try require(isPromised, else: .reservationNotConfirmed(order.id))
        if sums.isEmpty, !command.releasesRest {
            try require(
                self.sums(order.waitingLines),
                atMost: { _ in 0 },
                else: Refusal.exceedsOpenQuantity
            )
        }
        if !weighed.isEmpty { booking?.mismatch = (.exceedsOpenQuantity, nil) }
        let extra = sums.map { (pair: $0.pair, units: $0.units - open.quantity(at: $0.pair)) }
        try requireStock(extra.filter { $0.units > 0 }, allowingBackorders: true)
        for (pair, units) in sums {
            order[pair].requested += max(0, units - order[pair].open)
            order[pair].fulfilled += units
            let lot = remove(units, at: pair, as: .sale)
            soldCosts[.reservation(order.id), default: [:]][pair, default: CostedUnits()].put(lot)
        }
        takePayment(for: command.lines, of: &order)
        for (pair, _) in sums where order[pair].open <= tolerated(pair) {
            order[pair].released += order[pair].open
        }
        let store = booking?.mark.location
        if command.releasesRest {
            order.strike(order.outstandingLines.filter { store ?? $0.location == $0.location })
        }
        return finish(order)
    }

    /// Makes an order that has closed a confirmed one again.
    mutating func reopen(_ order: inout Reservation) {
        guard [.fulfilled, .released].contains(order.state) else { return }
        order.state = .confirmed
        order.terms?.isExpired = false
        if order.routing?.lastStep == .cancelled { order.take(step: .unchanged) }
        events.append(.reopened)
    }

    mutating func erase(_ command: EraseRecipients) -> Outcome {
        for id in command.orders { recipients[id] = nil }
        return .erased(command.orders)
    }
}

extension Reservation {
    /// Moves as many units from the order's other locations as a store has handed over beyond those that it had.
    fileprivate mutating func fetchBack(_ handed: StockLine) {
        let store = handed.location
        guard let routing, (lines.map(\.location) + routing.formerLocations).contains(store)
        else { return }
        let had = has(handed.pair) ? self[handed.pair].requested - self[handed.pair].fulfilled : 0
        var elsewhere = outstandingLines.filter { $0.location != store }
        for part in elsewhere.draw(handed.quantity - had, of: handed.sku)
        where hasOnePrice(for: [part], at: store) {
            shift(part, to: store)
        }
    }

    /// The worth of the units that are not cancelled, in each currency.
    fileprivate var goodsTotal: [Money] {
        priceCurrencies.map { Money(amount: netWorth(of: bought, in: $0), currency: $0) }
    }
}
