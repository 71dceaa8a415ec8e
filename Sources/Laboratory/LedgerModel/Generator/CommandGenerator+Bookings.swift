import Ledger

/// Generates the orders of another shop, and their revisions.
extension CommandGenerator {
    mutating func booking() -> BookPaidOrder {
        var known = ledger.reservations.keys.suffix(60).compactMap { ledger.reservations[$0] }
        for case .reservation(let order) in ledger.retired.values.suffix(6) { known.append(order) }
        known.removeAll { $0.booking == nil }
        guard !known.isEmpty, !rarely(3) else { return firstBooking() }
        // An order's rarer revisions are those that follow a hand-over or a move, or meet a wait.
        let touched = known.filter { $0.routing != nil || $0.lines.contains { $0.fulfilled > 0 } }
        return revision(of: recent(rarely(2) ? touched : [], or: known.suffix(4)))
    }

    private mutating func firstBooking() -> BookPaidOrder {
        let lines = lines().map {
            OrderLine(sku: $0.sku, location: $0.location, quantity: $0.quantity, price: money())
        }
        var booking = booking(orderNumber(), of: lines)
        booking.revision = chance.pick([nil, 1, 1])
        booking.isCancelled = rarely(booking.revision == nil ? 30 : 5)
        addMoney(to: &booking, after: nil)
        return booking
    }

    private mutating func revision(of order: Reservation) -> BookPaidOrder {
        var units = order.booking?.lines ?? []
        if units.isEmpty { units = order.lines.map { $0.pair.line($0.requested) } }
        for index in units.indices where rarely(2) {
            units[index].quantity += chance.pick([-units[index].quantity, -2, -1, -1, 1, 2])
            if rarely(6) { units[index].location = place() }
        }
        units.removeAll { $0.quantity <= 0 }
        if units.isEmpty || rarely(4) { units += lines() }
        let lines = units.map(\.pair).distinct.map { pair in
            let agreed = order.terms?.prices.dropFirst(order.index(of: pair)).first ?? nil
            return OrderLine(
                sku: pair.sku,
                location: pair.location,
                quantity: units.first { $0.pair == pair }?.quantity ?? 1,
                price: rarely(4) ? money() : agreed ?? money()
            )
        }
        let isCancelled = rarely(5)
        var booking = booking(
            order.orderReference ?? orderNumber(),
            of: isCancelled && rarely(2) ? [] : lines
        )
        let last = order.booking?.revision ?? 0
        booking.revision = rarely(10) ? chance.pick([nil, last]) : last + chance.pick([1, 1, 5])
        booking.isCancelled = isCancelled
        if !booking.lines.isEmpty, rarely(2) {
            (booking.shipping, booking.discount) = (order.terms?.shipping, order.terms?.discount)
        }
        addMoney(to: &booking, after: order)
        return booking
    }

    private mutating func booking(_ number: Reference, of lines: [OrderLine]) -> BookPaidOrder {
        let amounts = amounts(for: lines.map { .init($0.sku, $0.location) })
        return BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: number,
            lines: lines,
            payment: nil,
            recipient: sometimes(2) { $0.recipient() },
            lineTotals: amounts.totals,
            shipping: amounts.shipping,
            discount: amounts.discount
        )
    }

    /// Usually repeats the order's payment and refunds, and sometimes adds to them or corrects them.
    private mutating func addMoney(to booking: inout BookPaidOrder, after order: Reservation?) {
        let known = order?.payments.first?.reference ?? order?.takenBack.last?.reference
        booking.payment = rarely(4) ? nil : rarely(6) ? name("pay") : known ?? name("pay")
        if rarely(booking.payment == nil ? 30 : 4) {
            booking.paid = cost()
            if !rarely(4) { booking.paid?.amount += order?.account(in: "EUR").paid ?? 0 }
        }
        for refund in order?.refunds ?? [] where !rarely(4) {
            guard let id = refund.id, !booking.refunds.map(\.id).contains(id) else { continue }
            let amount = rarely(5) ? smallAmount() : refund.payment?.net ?? money()
            booking.refunds.append(ShopRefund(id: id, amount: amount))
        }
        guard booking.payment != nil || rarely(4) else { return }
        for _ in 0..<chance.pick([0, 0, 0, 1, 2]) {
            booking.refunds.append(ShopRefund(id: moneyID(), amount: smallAmount()))
        }
    }
}
