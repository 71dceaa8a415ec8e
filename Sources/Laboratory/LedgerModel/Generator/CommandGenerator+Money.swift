import Ledger

/// Generates the amounts of orders, their payments, refunds and waivers, and the taking back of those.
extension CommandGenerator {
    /// Sometimes returns totals for an order's lines, a charge for shipping and a discount.
    mutating func amounts(
        for pairs: [NaiveLedger.Pair]
    ) -> (totals: [LineTotal], shipping: Money?, discount: Money?) {
        guard rarely(3) else { return ([], nil, nil) }
        let named = rarely(15) ? lines().map(\.pair) : pairs.distinct.filter { _ in rarely(2) }
        return (
            named.map { LineTotal(sku: $0.sku, location: $0.location, total: money()) },
            sometimes(2) { $0.smallAmount() },
            sometimes(2) { $0.smallAmount() }
        )
    }

    mutating func smallAmount() -> Money {
        var small = cost()
        small.amount /= 8
        return small
    }

    /// Picks an order, which usually has a matching balance, and is rarely a hold, retired or unknown.
    private mutating func order(withBalance isWanted: (OrderBalance) -> Bool) -> ReservationID {
        let orders = ledger.reservations.keys.suffix(24).filter {
            ledger.reservations[$0]?.expectedBalance.contains(where: isWanted) == true
        }
        var others = [order(), reservation(in: .fulfilled), reservation(in: .held)]
        for case .reservation(let id) in ledger.retired.keys.suffix(3) { others.append(id) }
        return recent(orders, or: others)
    }

    /// Returns no amount, a small one, or about one of an order's balance.
    private mutating func amount(
        near number: (OrderBalance) -> Int64,
        of id: ReservationID
    ) -> Money? {
        guard let balance = ledger.reservations[id]?.expectedBalance.first, !rarely(4) else {
            return sometimes(2) { $0.smallAmount() }
        }
        let all = number(balance)
        let amount = chance.pick([nil, nil, all, all + 1, all / 2, all - 1])
        return amount.map { Money(amount: $0, currency: balance.currency) }
    }

    /// Returns a new id for a payment or a refund, or sometimes one that the order may have.
    mutating func moneyID() -> Reference {
        rarely(4) ? Reference(unchecked: "return-\(chance.below(2))") : name("money")
    }

    mutating func orderPayment() -> MarkPaid {
        let id = rarely(4) ? order() : order(withBalance: { $0.due > 0 })
        return MarkPaid(reservation: id, payment: moneyID(), amount: amount(near: \.due, of: id))
    }

    mutating func refund() -> RefundOrder {
        let isGoodwill = rarely(2)
        let limit = { (balance: OrderBalance) in
            isGoodwill ? balance.paid - balance.refunded : balance.owed
        }
        let id = order(withBalance: { limit($0) > 0 })
        return RefundOrder(
            reservation: id,
            refundID: moneyID(),
            amount: amount(near: limit, of: id),
            reason: reason()
        )
    }

    mutating func waiver() -> WaiveBalance {
        WaiveBalance(reservation: order(withBalance: { $0.due + $0.owed > 0 }), reason: reason())
    }

    /// Usually takes back one of the entries of a recent order, and sometimes one that it doesn't have.
    mutating func mistake() -> TakeBackPayment {
        let kind = chance.pick([TakenBackEntry.Kind.payment, .refund, .refund, .waiver])
        let orders = ledger.reservations.keys.suffix(24).compactMap { ledger.reservations[$0] }
        let entries = orders.flatMap { order in
            let refunds = order.refunds.compactMap { $0.id ?? $0.payment?.receipt }
            let own: [TakeBackPayment.Entry] =
                order.payments.map { .payment($0.reference) } + refunds.map { .refund($0) }
                + order.waivers.map { _ in .waiver }
            return own.filter { $0.kind == kind }.map { (order.id, $0) }
        }
        let (other, id) = (order(withBalance: { $0.paid > 0 }), moneyID())
        let (order, entry) = recent(
            entries,
            or: [(other, .payment(id)), (other, .refund(id)), (other, .waiver)]
        )
        return TakeBackPayment(reservation: order, entry: entry, reason: reason())
    }
}
