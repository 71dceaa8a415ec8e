package import Ledger

/// Generates facts, which often don't fit the ledger but are always well formed, because nodes check their form.
extension CommandGenerator {
    /// The kinds of fact, the usual ones several times; a test fails if one is missing.
    package static let factKinds: [JournalRow.Kind] = [
        .sell, .sell, .sell, .fulfill, .fulfill, .returnGoods, .returnGoods, .receive, .adjust,
        .count, .markUnavailable, .writeOff, .shipTransfer, .receiveTransfer, .receivePurchase,
        .returnAllotment, .reportMissing,
    ]

    /// Returns what a store's staff might ask of its agent, or nil if the draw was malformed or has an unknown item.
    package mutating func event(
        _ kind: JournalRow.Kind,
        at store: LocationID,
        for ledger: NaiveLedger
    ) -> Command? {
        self.ledger = ledger
        defer { self.ledger = NaiveLedger() }
        let command = event(kind, at: store)
        guard Fact(command: command).violations(at: store).isEmpty,
            command.factLines.allSatisfy({ ledger.items[$0.sku] != nil })
        else { return nil }
        return command
    }

    mutating func fact(at store: LocationID) -> Fact {
        while true {
            var fact = Fact(command: withAnyNames(event(chance.pick(Self.factKinds), at: store)))
            guard fact.violations(at: store).isEmpty else { continue }
            let lines = fact.command.factLines
            fact.handlesMeasured = lines.contains { ledger.isMeasured($0.sku) } && !rarely(15)
            addDecimals(to: &fact)
            fact.rightsEpoch = rarely(10) ? 1 : ledger.stores[store]?.agent.epoch ?? 0
            // A void has neither a payment nor a change of the allotment.
            if case .returnGoods(let goods) = fact.command, goods.voids,
                fact.violations(at: store).isEmpty
            {
                return fact
            }
            if fact.command.kind != .returnAllotment, !rarely(3) {
                fact.rights = lines.map { chance.pick([0, -$0.units, -$0.units, 1 - $0.units]) }
            }
            if !rarely(3) { addPayment(to: &fact, at: store) }
            if fact.violations(at: store).isEmpty { return fact }
        }
    }

    /// Counts the items whose unit has changed in any of their units, as an agent does that may not know of the change.
    private mutating func addDecimals(to fact: inout Fact) {
        let items = fact.command.factLines.map { ledger.items[ledger.firstSKU($0.sku)] }
        guard items.contains(where: { $0?.unitChanges.isEmpty == false }), !rarely(4) else {
            return
        }
        fact.handlesMeasured = true
        fact.decimals = items.map { item in
            chance.pick([item?.decimals ?? 0] + (item?.unitChanges ?? []).map(\.formerDecimals))
        }
    }

    private mutating func event(_ kind: JournalRow.Kind, at store: LocationID) -> Command {
        var lines = items().at(store)
        if rarely(5), !lines.isEmpty { lines[0].sku = lateSKU }
        let reason = Reference(unchecked: "DAMAGED")
        switch kind {
        case .sell: return .sell(Sell(lines: lines, sale: saleID()))
        case .receive: return .receive(delivery(of: lines))
        case .adjust: return .adjust(Adjust(lines: signed(lines), reason: reason))
        case .count: return .count(count(of: lines, checksVersions: false))
        case .markUnavailable:
            let reason = chance.pick([reason, .countedDamage])
            return .markUnavailable(MarkUnavailable(lines: signed(lines), reason: reason))
        case .writeOff: return .writeOff(WriteOff(lines: damagedLines(), reason: reason))
        case .fulfill:
            var handOver = handOver()
            handOver.lines = parts(of: handOver.reservation).filter { $0.location == store }
            // An offline till may hand over units that have been cancelled.
            if rarely(4),
                let order = ledger.reservations[
                    reservation(in: chance.pick([.released, .confirmed]))
                ]
            {
                handOver.reservation = order.id
                handOver.lines = order.lines.filter { $0.location == store }.map {
                    $0.pair.line(part(of: $0.requested))
                }
            }
            let moved = unfinished { $0.routing?.formerLocations.contains(store) == true }
            // It may also hand over units that were moved away.
            if let order = moved.last.flatMap({ ledger.reservations[$0] }), rarely(2) {
                handOver.reservation = order.id
                handOver.lines = order.outstandingLines.totals.at(store).prefix(2).map {
                    $0.pair.line(part(of: $0.quantity))
                }
            }
            return .fulfill(handOver)
        case .reportMissing: return .reportMissing(missingGoods(at: store))
        case .returnGoods:
            var goods = goodsToReturn()
            for index in goods.lines.indices { goods.lines[index].location = store }
            goods.refund = nil
            return .returnGoods(goods)
        case .shipTransfer:
            let id = transfer { $0.isOpen && $0.from == store }
            return .shipTransfer(ShipTransfer(transfer: id, lines: parts(of: id, \.unshipped)))
        case .receiveTransfer:
            let id = transfer { $0.state == .inTransit && $0.to == store }
            return .receiveTransfer(ReceiveTransfer(transfer: id, lines: arrivals(of: id)))
        case .receivePurchase:
            let id = purchaseOrder { $0.location == store }
            let lines = deliveryLines(of: id)
            return .receivePurchase(
                ReceivePurchase(order: id, location: store, lines: lines, closes: rarely(4))
            )
        default: return .returnAllotment(ReturnAllotment(lines: lines))
        }
    }

    /// Adds the prices and the payment to a sale or a hand-over, or the refund to a return.
    private mutating func addPayment(to fact: inout Fact, at store: LocationID) {
        let kind = fact.command.kind
        if kind == .returnGoods { fact.payment = payment(of: money()) }
        guard kind == .sell || kind == .fulfill else { return }
        let lines = fact.command.factLines
        fact.prices = lines.map { _ in Money(amount: 199, currency: "EUR") }
        let totals = zip(lines, fact.prices).map {
            fact.handlesMeasured
                ? ledger.total(of: -$0.units, $0.sku, at: $1) : -$0.units * $1.amount
        }
        if fact.handlesMeasured { fact.totals = totals }
        guard kind == .fulfill || !rarely(4) else { return }
        let due = Money(amount: totals.reduce(0, +), currency: "EUR")
        fact.payment = payment(of: due, discount: chance.pick([0, 0, due.amount / 3, due.amount]))
        // A discount that the first line can bear is that line's own, unless it is for the whole sale.
        if kind == .sell, let discount = fact.payment?.discounts.first?.amount,
            discount <= totals[0], discount < due.amount
        {
            fact.payment?.discounts[0].sku = lines[0].sku
        }
    }
}
