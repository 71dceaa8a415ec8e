import AgentCore
import Ledger
import LedgerModel

/// Generates the payments, refunds and erasures of orders, and checks them at the end of a run.
extension AgentWorld {
    private static let recipient = Recipient(name: "A customer", contact: "customer@example.com")
    /// The unit price at which tills sell when they report a payment.
    static let price = Money(amount: 100, currency: "EUR")

    func confirm(_ id: ReservationID) throws(Violation) {
        let delivery = Recipient(
            name: "A customer",
            contact: "customer@example.com",
            address: "An address"
        )
        let recipient = chance.pick([nil, Self.recipient, delivery, delivery])
        var order = Confirm(reservation: id, recipient: recipient)
        var payment = MarkPaid(reservation: id, payment: Reference(unchecked: "card"))
        // The number of orders decides the amounts without a draw, so that the rest of a seed's run stays as it is.
        let amount = Money(amount: Int64(1 + orders.count % 9), currency: Self.price.currency)
        switch orders.count % 6 {
        case 1: order.shipping = amount
        case 2: order.discount = amount
        case 3: payment.amount = amount
        default: break
        }
        try submit(.confirm(order))
        if chance.once(in: 3) { cluster.send(.markPaid(payment)) }
        orders.append(id)
    }

    /// Lets head office act on an order, or book one that a marketplace has sold.
    func administerOrders(_ line: StockLine) throws(Violation) {
        decideOverdueRequests()
        refundWhatIsOwed()
        if plan.corrects {
            try reviseShopOrder(adding: line)
            voidHandOver()
        }
        switch chance.below(4) {
        case 0:
            let minutes = UInt32(chance.pick([0, 1, 60]))
            cluster.send(.setOrderPolicy(SetOrderPolicy(unpaidMinutes: minutes, recipientDays: 0)))
            cluster.send(.setSettings(SetSettings(requestMinutes: chance.pick([0, 1, 1, 60]))))
        case 1 where !orders.isEmpty:
            cluster.send(.eraseRecipients(EraseRecipients(orders: [chance.pick(orders)])))
        // Such an order may oversell, which only some plans allow.
        case 2 where plan.corrects:
            lastOrder += 1
            let order = BookPaidOrder(
                source: Reference(unchecked: "market"),
                number: Reference(unchecked: "\(lastOrder)"),
                lines: [
                    OrderLine(
                        sku: line.sku,
                        location: line.location,
                        quantity: line.quantity,
                        price: Self.price
                    )
                ],
                payment: Reference(unchecked: "card"),
                recipient: Self.recipient,
                revision: 1
            )
            orders.append(order.reservation)
            try submit(.bookPaidOrder(order))
        default:
            for id in orders.suffix(3) {
                cluster.send(.release(Release(reservation: id, ifOverdue: true)))
            }
        }
    }

    /// Sometimes lets the marketplace change or cancel a recent order, whose customer may be at the till already.
    private func reviseShopOrder(adding extra: StockLine) throws(Violation) {
        let booked = orders.suffix(24).compactMap(cluster.state.reservation)
        guard let order = booked.last(where: { $0.booking != nil }), let booking = order.booking,
            let number = order.orderReference, chance.once(in: 2)
        else { return }
        var units = booking.lines.first ?? extra
        units.quantity = max(1, units.quantity + chance.pick([-3, -1, 1]))
        let revision = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: number,
            lines: ([units] + (chance.once(in: 3) ? [extra] : [])).map {
                OrderLine(
                    sku: $0.sku,
                    location: $0.location,
                    quantity: $0.quantity,
                    price: Self.price
                )
            },
            payment: Reference(unchecked: "card"),
            recipient: Self.recipient,
            revision: booking.revision + 1,
            isCancelled: chance.once(in: 4)
        )
        if chance.once(in: 2) {
            let delay = chance.span(in: 0...(3 * plan.delayMax))
            schedule(.collect(order.id, at: units.location), after: delay)
        }
        // A revision doesn't wait for a connected store.
        overruled.insert(order.id)
        try submit(.bookPaidOrder(revision))
    }

    /// Sometimes voids one unit of a recent hand-over, which a till can then hand over again.
    private func voidHandOver() {
        for order in orders.suffix(12).reversed().compactMap(cluster.state.reservation) {
            guard let line = order.lines.first(where: { $0.fulfilled > $0.returned }),
                chance.once(in: 4)
            else { continue }
            let unit = ReturnLine(sku: line.sku, soldAt: line.location, quantity: 1)
            cluster.send(
                .returnGoods(
                    ReturnGoods(origin: .reservation(order.id), lines: [unit], voids: true)
                )
            )
            let delay = chance.span(in: 0...(3 * plan.delayMax))
            return schedule(.collect(order.id, at: line.location), after: delay)
        }
    }

    private func refundWhatIsOwed() {
        for order in orders.suffix(8).compactMap(cluster.state.reservation)
        where order.balance.contains(where: { $0.owed > 0 }) {
            let id = Reference(unchecked: "refund-\(order.version)")
            cluster.send(.refundOrder(RefundOrder(reservation: order.id, refundID: id)))
        }
    }

    /// Adds a payment to most sales, pick-ups and returns; some refunds are larger than the payment.
    func addingPayment(to request: TillRequest) -> TillRequest {
        guard !chance.once(in: 4) else { return request }
        var request = request
        let amount: Int64
        switch request.command {
        case .sell(let sale):
            request.prices = sale.lines.map { ItemPrice(sku: $0.sku, price: Self.price) }
            amount = sale.lines.reduce(0) { $0 + total(of: $1.quantity, $1.sku, at: Self.price) }
            if amount > 1, sale.lines.count == 1, lastRequest.isMultiple(of: 3) {
                var discount = Payment.Part(label: Reference(unchecked: "STAINED"), amount: 1)
                discount.sku = sale.lines[0].sku
                request.payment = cash(amount - 1)
                request.payment?.discounts = [discount]
                return request
            }
        case .returnGoods(let goods):
            amount = total(of: chance.pick([1, 1, 3]), goods.lines[0].sku, at: Self.price)
        case .fulfill(var pickUp):
            guard let order = cluster.state.reservation(pickUp.reservation),
                let price = order.terms?.prices[0]
            else { return request }
            let line = order.lines[0]
            let isWeighed = cluster.state.measure(of: line.sku).isMeasured
            let quantity = isWeighed ? max(1, line.requested + chance.pick([-1, 0, 1])) : 1
            pickUp.lines = [
                StockLine(sku: line.sku, location: pickUp.lines[0].location, quantity: quantity)
            ]
            pickUp.releasesRest = chance.once(in: 2)
            request.command = .fulfill(pickUp)
            let due = order.handingOver(pickUp.lines, prices: [], measure: cluster.state.measure)
                .dueForHandedOver
            // A till that is offline may not know that the order was paid.
            amount = due.first?.amount ?? total(of: quantity, line.sku, at: price)
        default: return request
        }
        request.payment = cash(amount)
        return request
    }

    /// Returns a till's payment or refund in cash.
    func cash(_ amount: Int64) -> Payment {
        Payment(
            receipt: Reference(unchecked: "231114"),
            currency: Self.price.currency,
            tenders: [Payment.Part(label: Payment.cash, amount: amount)]
        )
    }

    func total(of quantity: Quantity, _ sku: SKU, at price: Money) -> Int64 {
        cluster.state.measure(of: sku).total(of: quantity, at: price.amount)
    }

    /// Checks that no agent's fact was quarantined unless a SKU or unit has changed, and that each weighed sale was charged its rounded total.
    func judgeWeights() throws(Violation) {
        for row in cluster.state.journal {
            guard case .fact(let trace, actor: _, outcome: _) = row.cause else { continue }
            guard
                !trace.fate.contains(.quarantined)
                    || statistics.renames + statistics.unitChanges > 0
            else {
                throw Violation(.ledger, "a fact was quarantined: \(trace.mark)")
            }
            if row.kind == .fulfill, row.movements.contains(where: { $0.onHand < $0.reserved }) {
                statistics.heavierHandOvers += 1
            }
            guard let sale = row.madeSale, let receipt = sale.receipt else { continue }
            for (index, (line, price)) in zip(sale.lines, receipt.prices).enumerated() {
                let charged = receipt.total(ofLine: index, quantity: line.sold)?.amount
                guard charged == total(of: line.sold, line.sku, at: price) else {
                    throw Violation(.ledger, "\(line) at \(price) has the receipt \(receipt)")
                }
            }
            if !receipt.totals.isEmpty { statistics.weighedSales += 1 }
        }
    }

    /// Checks that exactly the recipients that were never erased are stored, and counts what happened to orders.
    ///
    /// ``LedgerAudit`` checks the prices and the refunds.
    func judgeOrders() throws(Violation) {
        var isStored: [ReservationID: Bool] = [:]
        var addressed: Set<ReservationID> = []
        for row in cluster.state.journal {
            if row.refund?.amount != nil { statistics.refunds += 1 }
            switch row.outcome {
            case .erased(let erased)?: for id in erased { isStored[id] = false }
            case .reservation(let order)?:
                if row.kind == .confirm || row.kind == .bookPaidOrder { isStored[order.id] = false }
                if order.recipient != nil, addressed.insert(order.id).inserted {
                    isStored[order.id] = true
                }
                if row.kind == .reviseOrder { statistics.revisions += 1 }
                if row.isVoid { statistics.voids += 1 }
                if row.kind == .bookPaidOrder { statistics.paidElsewhere += 1 }
                if row.reason == .unpaid { statistics.unpaid += 1 }
                if case .fact(let trace, actor: _, outcome: _) = row.cause, row.kind == .fulfill,
                    trace.payment != nil
                {
                    statistics.paidAtTills += 1
                }
            default: break
            }
        }
        for id in isStored.keys.sorted()
        where isStored[id] != (cluster.state.recipient(of: id) != nil) {
            throw Violation(
                .ledger,
                "the recipient of \(id) was lost, or was stored after its erasure"
            )
        }
    }
}
