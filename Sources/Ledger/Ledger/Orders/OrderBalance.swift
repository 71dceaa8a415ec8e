/// An order's money in one currency, in minor units, for which `paid − refunded − owed + due = total`.
public struct OrderBalance: Equatable, Sendable {
    public var currency: String
    /// The worth of what the customer has kept or is still to get, with shipping, and less discounts and goodwill.
    public var total: Int64
    public var paid: Int64
    public var refunded: Int64
    /// The amount that the customer has yet to pay.
    public var due: Int64
    /// The amount that the shop has yet to pay back.
    public var owed: Int64

    public init(
        currency: String,
        total: Int64,
        paid: Int64,
        refunded: Int64,
        due: Int64,
        owed: Int64
    ) {
        self.currency = currency
        self.total = total
        self.paid = paid
        self.refunded = refunded
        self.due = due
        self.owed = owed
    }
}

/// The exact sums behind an ``OrderBalance``.
struct OrderAccount {
    let currency: String
    /// The total without shipping, which is negative only while a rule has yet to let an excess lapse.
    var goods: Int128 = 0
    var shipping: Int128 = 0
    /// The sum of the adjustments of the kind ``OrderAdjustment/Kind/overpaid``.
    var overpaid: Int128 = 0
    var paid: Int128 = 0
    var refunded: Int128 = 0

    var total: Int128 { max(0, goods) + max(0, shipping) + overpaid }
    var due: Int128 { max(0, total - paid + refunded) }
    var owed: Int128 { max(0, paid - refunded - total) }
}

extension [OrderAccount] {
    /// The account in a currency, which is added when it is first changed.
    subscript(currency: String) -> OrderAccount {
        get { first { $0.currency == currency } ?? OrderAccount(currency: currency) }
        set {
            guard let index = firstIndex(where: { $0.currency == currency }) else {
                return append(newValue)
            }
            self[index] = newValue
        }
    }
}

/// Computes an order's balance, from which every amount that is due, owed or refundable follows.
extension Reservation {
    /// The order's money in each currency, or an empty list if it has no prices or is a request without a promise.
    ///
    /// An order that was marked as paid without an amount is worth what was paid and not refunded.
    public var balance: [OrderBalance] {
        guard knowsWhatWasPaid, state != .requested || isPromised || !payments.isEmpty else {
            return []
        }
        let isExact = knowsAmounts
        return accounts.map { account in
            OrderBalance(
                currency: account.currency,
                total: Int64(clamping: isExact ? account.total : account.paid - account.refunded),
                paid: Int64(clamping: account.paid),
                refunded: Int64(clamping: account.refunded),
                due: isExact ? Int64(clamping: account.due) : 0,
                owed: isExact ? Int64(clamping: account.owed) : 0
            )
        }
    }

    /// The amounts that the customer has yet to pay; a paid order leaves out those that are 0.
    public var amountDue: [Money] {
        balance.filter { $0.due > 0 || !isPaid }.map {
            Money(amount: $0.due, currency: $0.currency)
        }
    }

    /// The amounts that are due for the goods that have left, as if the rest were cancelled; none of them is 0.
    public var dueForHandedOver: [Money] {
        guard knowsAmounts else { return [] }
        return accounts(for: lines.map(\.fulfilled)).filter { $0.due > 0 }.map {
            Money(amount: Int64(clamping: $0.due), currency: $0.currency)
        }
    }

    /// Whether the amount of every payment is recorded, which release 0.3.0 didn't do, nor does an unpriced order.
    package var knowsAmounts: Bool { payment == nil || payment?.amount != nil }

    /// Whether the order has a limit for refunds; a shop's own system may have charged anything for an unpriced line.
    var knowsWhatWasPaid: Bool {
        guard let terms else { return false }
        return knowsAmounts || !terms.prices.contains(nil)
    }

    var accounts: [OrderAccount] { accounts(for: orderedUnits) }

    /// Returns the accounts that the order would have if it were for these units of each line.
    func accounts(for units: [Quantity]) -> [OrderAccount] {
        let details = details
        let (ordered, returned) = (netWorth(of: units), netWorth(of: lines.map(\.returned)))
        var accounts = ordered.currencies.map {
            OrderAccount(currency: $0, goods: ordered[$0] - returned[$0])
        }
        let shipping = shipping(for: units)
        if let shipping { accounts[shipping.currency].shipping = Int128(shipping.amount) }
        for adjustment in details.adjustments {
            let (change, currency) = (Int128(adjustment.amount.amount), adjustment.amount.currency)
            switch adjustment.kind {
            case .goodwill, .waived, .lapsed: accounts[currency].goods += change
            case .shipping: if shipping != nil { accounts[currency].shipping += change }
            case .overpaid: accounts[currency].overpaid += change
            case .repriced: break
            }
        }
        for taken in details.tillPayments {
            accounts[taken.amount.currency].paid += Int128(taken.amount.amount)
            accounts[taken.amount.currency].goods -= taken.discount
        }
        for amount in details.payments.compactMap(\.amount) + presumedPayment {
            accounts[amount.currency].paid += Int128(amount.amount)
        }
        for amount in details.refunds.compactMap(\.amount) {
            accounts[amount.currency].refunded += Int128(amount.amount)
        }
        return accounts
    }

    /// Gives a payment without an amount the presumed one, which would otherwise change with the agreed total.
    mutating func recordPresumedPayment() {
        let amounts = presumedPayment
        guard let mark = payment, let last = amounts.last else { return }
        payment?.amount = last
        payments += amounts.map {
            OrderPayment(reference: mark.reference, time: mark.time, amount: $0)
        }
    }

    /// What a payment without an amount is taken to be: the agreed total, less what tills have charged.
    private var presumedPayment: [Money] {
        guard payments.contains(where: { $0.amount == nil }) else { return [] }
        var sums = MoneySums()
        for amount in agreedTotal { sums.add(amount) }
        for taken in tillPayments { sums.add(-Int128(taken.listAmount), in: taken.amount.currency) }
        return sums.amounts
    }
}
