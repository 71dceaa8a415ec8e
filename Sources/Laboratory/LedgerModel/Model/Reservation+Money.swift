import Ledger

/// The model's own sums of an order's money.
extension Reservation {
    /// An order's money in one currency.
    struct Account {
        var goods: Int64
        var shipping: Int64
        var paid: Int64
        var refunded: Int64
        /// Minus what offline tills refunded beyond the payment, as far as that was waived.
        var overpaid: Int64

        var total: Int64 { max(0, goods) + max(0, shipping) + overpaid }
        var due: Int64 { max(0, total - (paid - refunded)) }
        var owed: Int64 { max(0, paid - refunded - total) }
    }

    /// What some units of one item cost.
    struct Offered: Hashable {
        let sku: SKU
        let amount: Int64
        let currency: String
        let units: Quantity
    }

    /// Returns the line's total with its quantity, or else its price for one whole unit.
    func offered(_ index: Int) -> Offered? {
        guard let terms, let price = terms.prices[index] else { return nil }
        let sku = lines[index].sku
        guard case let total?? = terms.lineTotals.dropFirst(index).first else {
            let decimals = terms.decimals.dropFirst(index).first ?? 0
            return Offered(
                sku: sku,
                amount: price.amount,
                currency: price.currency,
                units: powerOfTen(decimals)
            )
        }
        return Offered(
            sku: sku,
            amount: total,
            currency: price.currency,
            units: terms.lineQuantities[index]
        )
    }

    /// The units of a line that the customer has got or is still to get.
    func bought(_ line: ReservationLine) -> Quantity {
        state == .expired ? line.fulfilled : line.requested - line.released
    }

    var firstUnpriced: SKU? {
        lines.indices.first { bought(lines[$0]) > 0 && offered($0) == nil }.map { lines[$0].sku }
    }

    var priceCurrencies: [String] { (terms?.prices ?? []).compactMap { $0?.currency }.distinct }

    var currencies: [String] {
        let amounts =
            adjustments.filter { $0.kind != .repriced }.map(\.amount) + tillPayments.map(\.amount)
            + payments.compactMap(\.amount)
            + refunds.compactMap { $0.payment?.net }
        return (priceCurrencies + amounts.map(\.currency)).distinct
    }

    /// Whether the order was marked as paid without an amount, because it lacked a price.
    var lacksAmount: Bool { payment.map { $0.amount == nil } ?? false }

    /// Whether the ledger can tell what was paid.
    var hasKnownPayments: Bool { terms.map { !lacksAmount || !$0.prices.contains(nil) } ?? false }

    /// Returns the worth of some units of each line, less their part of the discount.
    func netWorth(of units: (ReservationLine) -> Quantity, in currency: String) -> Int64 {
        var counts: [Offered: Quantity] = [:]
        for (index, line) in lines.enumerated() {
            guard let offered = offered(index), offered.currency == currency else { continue }
            counts[offered, default: 0] += units(line)
        }
        let worth = counts.reduce(0) {
            $0 + rounded($1.key.amount, times: $1.value, over: $1.key.units)
        }
        guard let terms, let discount = terms.discount, discount.currency == currency else {
            return worth
        }
        let agreed =
            terms.total.sum(in: currency) + discount.amount - [terms.shipping].sum(in: currency)
        return worth - min(discount.amount, discount.amount * worth / agreed)
    }

    /// Returns the account of the whole order, or as it would be if the units that haven't left were cancelled.
    func account(in currency: String, ofHandedOver: Bool = false) -> Account {
        let units = { (line: ReservationLine) in ofHandedOver ? line.fulfilled : self.bought(line) }
        let isShipped = lines.contains { units($0) > 0 }
        var paid = (tillPayments.map(\.amount) + payments.map(\.amount)).sum(in: currency)
        if payments.contains(where: { $0.amount == nil }) {
            let charged = tillPayments.map(\.amount).sum(in: currency) + tillDiscounts(in: currency)
            paid += max(0, (terms?.total ?? []).sum(in: currency) - charged)
        }
        return Account(
            goods: netWorth(of: units, in: currency) - netWorth(of: \.returned, in: currency)
                - tillDiscounts(in: currency)
                + adjusted(by: .goodwill, .waived, .lapsed, in: currency),
            shipping: isShipped
                ? [terms?.shipping].sum(in: currency) + adjusted(by: .shipping, in: currency) : 0,
            paid: paid,
            refunded: refunds.map { $0.payment?.net }.sum(in: currency),
            overpaid: adjusted(by: .overpaid, in: currency)
        )
    }

    func adjusted(by kinds: OrderAdjustment.Kind..., in currency: String) -> Int64 {
        adjustments.filter { kinds.contains($0.kind) }.map(\.amount).sum(in: currency)
    }

    func tillDiscounts(in currency: String) -> Int64 {
        tillPayments.filter { $0.amount.currency == currency }
            .reduce(0) { $0 + $1.listAmount - $1.amount.amount }
    }

    /// The model's prediction of ``balance``.
    var expectedBalance: [OrderBalance] {
        guard hasKnownPayments, state != .requested || hasBacking || !payments.isEmpty else {
            return []
        }
        return currencies.map { currency in
            let account = account(in: currency)
            // Without the amount of a payment, nothing can be said to be due or owed.
            return OrderBalance(
                currency: currency,
                total: lacksAmount ? account.paid - account.refunded : account.total,
                paid: account.paid,
                refunded: account.refunded,
                due: lacksAmount ? 0 : account.due,
                owed: lacksAmount ? 0 : account.owed
            )
        }
    }

    /// What is due for goods that have left, and with a minus what is owed, or nil if the shop handles the money elsewhere.
    var expectedUnsettled: [Money]? {
        let isFollowed =
            recipient != nil || payment != nil || !payments.isEmpty || !tillPayments.isEmpty
        guard isFollowed, terms != nil, !lacksAmount else { return nil }
        guard state != .held, state != .expired else { return [] }
        let due = currencies.map {
            Money(amount: account(in: $0, ofHandedOver: true).due, currency: $0)
        }
        let owed = currencies.map { Money(amount: -account(in: $0).owed, currency: $0) }
        return (due + owed).filter { $0.amount != 0 }
    }

    // MARK: - Changes, each for the order's next version

    mutating func add(_ kind: OrderAdjustment.Kind, of amount: Int64, in currency: String) {
        guard amount != 0 else { return }
        let change = Money(amount: amount, currency: currency)
        adjustments.append(OrderAdjustment(kind: kind, amount: change, version: version + 1))
    }

    /// Takes an amount off the goods, and what exceeds those off the shipping.
    mutating func reduce(by amount: Int64, in currency: String, as kind: OrderAdjustment.Kind) {
        guard amount > 0 else { return }
        let account = account(in: currency)
        let ofGoods = min(amount, max(0, account.goods))
        add(kind, of: -ofGoods, in: currency)
        add(.shipping, of: -min(amount - ofGoods, max(0, account.shipping)), in: currency)
    }

    /// Lets the reductions lapse that would make the goods negative.
    mutating func dropExcessReductions() {
        for currency in currencies {
            add(.lapsed, of: max(0, -account(in: currency).goods), in: currency)
        }
        guard booking?.revision ?? 0 > 0 else { return }
        // A shop's goodwill goes before anything is owed, beginning with that on the shipping.
        for currency in currencies {
            if lines.contains(where: { bought($0) > 0 }), terms?.shipping != nil, waivers.isEmpty {
                let given = max(0, -adjusted(by: .shipping, in: currency))
                let owed = account(in: currency).owed
                add(.shipping, of: min(owed, given), in: currency)
            }
            let given = max(0, -adjusted(by: .goodwill, .lapsed, in: currency))
            add(.lapsed, of: min(account(in: currency).owed, given), in: currency)
        }
    }

    /// Marks an order as paid when nothing is due for the first time.
    mutating func markIfPaid(by payment: OrderPayment) {
        guard self.payment == nil, state != .held, state != .released, firstUnpriced == nil,
            currencies.allSatisfy({ account(in: $0).due == 0 })
        else { return }
        self.payment = payment
    }
}

extension [Money?] {
    func sum(in currency: String) -> Int64 { compactMap(\.self).sum(in: currency) }
}

extension [Money] {
    func sum(in currency: String) -> Int64 {
        reduce(0) { $0 + ($1.currency == currency ? $1.amount : 0) }
    }
}

extension Payment {
    /// The model's own sum of the tenders less the change.
    var net: Money {
        Money(amount: tenders.reduce(-change) { $0 + $1.amount }, currency: currency)
    }
}
