import Ledger

/// The model's rules for orders: their prices, payments, hand-overs and recipients.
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
        order.terms = terms(
            of: order,
            at: prices,
            payBy: order.owner.kind == .store ? nil : deadline(after: unpaidMinutes)
        )
        address(&order, to: command.recipient)
        if order.isCollected, isVisitor || !order.waitingLines.isEmpty {
            let kinds = order.senders.map { locations[$0]?.kind }
            try require(kinds == [.store], else: .anyMalformed)
        }
        try request(waitingUnitsOf: &order)
        return change(order)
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

    private func terms(of order: Reservation, at prices: [Money?], payBy: LogTime?) -> OrderTerms {
        var totals = Table<String, Money>()
        for (line, price) in zip(order.lines, prices) {
            guard let price else { continue }
            let sum = totals[price.currency]?.amount ?? 0
            let amount = sum + total(of: line.requested - line.released, line.sku, at: price)
            totals[price.currency] = Money(amount: amount, currency: price.currency)
        }
        var terms = OrderTerms(prices: prices, total: totals.values, payBy: payBy)
        let decimals = order.lines.map { self.decimals(of: $0.sku) }
        if decimals.contains(where: { $0 > 0 }) { terms.decimals = decimals }
        return terms
    }

    /// Returns a line's total, rounded once.
    func total(of quantity: Quantity, _ sku: SKU, at price: Money) -> Int64 {
        rounded(price.amount, times: quantity, over: stepsPerUnit(of: sku))
    }

    private mutating func address(_ order: inout Reservation, to recipient: Recipient?) {
        guard let recipient else { return }
        recipients[order.id] = recipient
        order.recipient = Recipient(redactedForDelivery: !recipient.address.isEmpty)
    }

    mutating func markPaid(_ command: MarkPaid) throws(Refused) -> Outcome {
        let id = command.reservation
        var order = try require(reservations[id], else: .reservationNotFound(id))
        if let payment = order.payment { throw Refused(.alreadyPaid(id, payment.reference)) }
        let isPromised = order.state != .held && (order.state != .requested || order.hasBacking)
        try require(isPromised, else: .reservationNotConfirmed(id))
        try require(order.state != .expired, else: .reservationExpired(id))
        try require(order.state != .released, else: .reservationClosed(id, .released))
        order.payment = OrderPayment(reference: command.payment, time: time)
        return change(order)
    }

    mutating func fulfill(_ command: Fulfill) throws(Refused) -> Outcome {
        var order = try openReservation(command.reservation)
        let open = order.openLines
        let sums = sums(
            command.lines.isEmpty ? open : command.lines,
            inOrderOf: order.lines.map(\.pair)
        )
        let tolerated = { [order, items] (pair: Pair) -> Quantity in
            guard open.quantity(at: pair) > 0, let item = items[pair.sku], !item.unit.isEmpty
            else { return 0 }
            return (order[pair].requested - order[pair].released) * Quantity(item.tolerance) / 100
        }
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
        let before = order
        for (pair, units) in sums {
            order[pair].requested += max(0, units - order[pair].open)
            order[pair].fulfilled += units
            let lot = remove(units, at: pair, as: .sale)
            soldCosts[.reservation(order.id), default: [:]][pair, default: CostedUnits()].put(lot)
        }
        takePayment(for: command.lines, of: &order, since: before)
        for (pair, _) in sums where order[pair].open <= tolerated(pair) {
            order[pair].released += order[pair].open
        }
        let store = booking?.mark.location
        if command.releasesRest {
            order.strike(order.outstandingLines.filter { store ?? $0.location == $0.location })
        }
        return finish(order)
    }

    /// Records the money that a till took for the lines that it handed over.
    private mutating func takePayment(
        for lines: [StockLine],
        of order: inout Reservation,
        since before: Reservation
    ) {
        guard let receipt = booking?.receipt, let payment = receipt.payment else { return }
        if order.payment != nil { booking?.mismatch = (.alreadyPaid, nil) }
        // A line without an agreed price takes the till's.
        var prices = order.terms?.prices ?? order.lines.map { _ in nil }
        for (line, price) in zip(lines, receipt.prices)
        where prices[order.index(of: line.pair)] == nil {
            prices[order.index(of: line.pair)] = price
        }
        if prices != order.terms?.prices {
            order.terms = terms(of: order, at: prices, payBy: order.terms?.payBy)
        }
        var earlier = before
        earlier.terms = order.terms
        let listed =
            valueHandedOver(of: order, payment.currency)
            - valueHandedOver(of: earlier, payment.currency)
        order.tillPayments.append(
            TillPayment(receipt: payment.receipt, amount: payment.net, listAmount: listed)
        )
    }

    private func valueHandedOver(of order: Reservation, _ currency: String) -> Int64 {
        zip(order.lines, order.terms?.prices ?? []).reduce(0) { sum, priced in
            guard case (let line, let price?) = priced, price.currency == currency else {
                return sum
            }
            return sum + total(of: line.fulfilled, line.sku, at: price)
        }
    }

    /// Returns the agreed price of the units that were handed over without a payment at a till.
    func unpaidAtTills(of order: Reservation, _ currency: String) -> Int64 {
        order.tillPayments.filter { $0.amount.currency == currency }
            .reduce(valueHandedOver(of: order, currency)) { $0 - $1.listAmount }
    }

    /// Marks a closed order as paid if tills took the money for everything that was handed over.
    func settled(_ order: Reservation) -> Reservation {
        guard order.outstandingLines.isEmpty, order.payment == nil,
            let last = order.tillPayments.last,
            order.terms?.total.allSatisfy({ unpaidAtTills(of: order, $0.currency) <= 0 }) == true
        else { return order }
        var paid = order
        paid.payment = OrderPayment(reference: last.receipt, time: time)
        return paid
    }

    // MARK: - Orders that were paid elsewhere

    mutating func book(_ command: BookPaidOrder) throws(Refused) -> Outcome {
        let id = ReservationID(unchecked: "\(command.source):\(command.number)")
        try require(reservations[id] == nil, else: .reservationExists(id))
        try require(command.stockLines.map(\.pair), to: .record)
        let owner = Owner(kind: .order, reference: Reference(unchecked: id.text))
        var order = newReservation(id, of: owner, command.stockLines, until: time)
        order.state = .confirmed
        order.orderReference = command.number
        order.terms = terms(
            of: order,
            at: order.lines.map { command.price(of: $0.pair) },
            payBy: nil
        )
        order.payment = OrderPayment(reference: command.payment, time: time)
        address(&order, to: command.recipient)
        soldCosts[.reservation(id)] = nil
        return change(order)
    }

    /// Whether the order lacks units that a connected store can return.
    func needsRecall(_ command: BookPaidOrder) -> Bool {
        var copy = self
        guard !copy.attempt(.bookPaidOrder(command)).isRefusal else { return false }
        return command.stockLines.contains {
            copy.level($0.pair).overpromised > 0 && allotments[$0.pair]?.open ?? 0 > 0
                && stores[$0.location]?.agent.link.isConnected == true
        }
    }

    mutating func erase(_ command: EraseRecipients) -> Outcome {
        for id in command.orders { recipients[id] = nil }
        return .erased(command.orders)
    }
}

extension BookPaidOrder {
    /// Returns the price of a level's first line; further lines add their units to it.
    func price(of pair: NaiveLedger.Pair) -> Money? {
        lines.first { NaiveLedger.Pair($0.sku, $0.location) == pair }?.price
    }

    fileprivate var stockLines: [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: $0.location, quantity: $0.quantity) }
    }
}

extension Payment {
    /// The model's own sum of the tenders less the change.
    var net: Money {
        Money(amount: tenders.reduce(-change) { $0 + $1.amount }, currency: currency)
    }
}
