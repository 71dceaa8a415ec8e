/// The prices that were agreed when an order was confirmed, which later price changes don't affect.
public struct OrderTerms: Equatable, Sendable {
    /// The unit price of each line of the reservation, or nil for a line whose item had no price.
    public var prices: [Money?]
    /// The total of the confirmed units, with one amount for each currency.
    public var total: [Money]
    /// The time from which the order may be cancelled if it is still unpaid, or nil if it never expires.
    public var payBy: LogTime?
    /// Whether the order was cancelled because it was not paid in time.
    public var isExpired: Bool
    /// The decimal places of each line's quantities, or an empty list if no line has any.
    public var decimals: [Int] = []

    public init(prices: [Money?], total: [Money], payBy: LogTime? = nil, isExpired: Bool = false) {
        self.prices = prices
        self.total = total
        self.payBy = payBy
        self.isExpired = isExpired
    }

    /// Returns the value of a quantity of one line at its agreed price, or nil if the line has no price.
    func value(ofLine index: Int, quantity: Quantity) -> (amount: Int128, currency: String)? {
        guard index < prices.count, let price = prices[index] else { return nil }
        let measure = Measure(unit: "", decimals: index < decimals.count ? decimals[index] : 0)
        return (measure.exactTotal(of: quantity, at: price.amount), price.currency)
    }
}

/// The record that an order was paid in full; the ledger itself takes no money.
public struct OrderPayment: Equatable, Sendable {
    /// The payment's identifier in the system that took the money, or the number of the till's last receipt.
    public var reference: Reference
    /// The log time at which the order was marked as paid.
    public var time: LogTime

    public init(reference: Reference, time: LogTime) {
        self.reference = reference
        self.time = time
    }
}

/// The money that a till took for the units of an order that it handed over.
public struct TillPayment: Equatable, Sendable {
    public var receipt: Reference
    /// The amount that the customer paid, after discounts.
    public var amount: Money
    /// The value of those units at the agreed prices, in the currency of `amount`.
    public var listAmount: Int64

    public init(receipt: Reference, amount: Money, listAmount: Int64) {
        self.receipt = receipt
        self.amount = amount
        self.listAmount = listAmount
    }
}

/// The parts of a reservation that only orders have.
struct OrderDetails: Equatable, Sendable {
    /// Keeps the details on the heap, so that they cost a hold only one empty pointer.
    indirect enum Box: Equatable, Sendable {
        case details(OrderDetails)
    }

    var terms: OrderTerms?
    var payment: OrderPayment?
    var tillPayments: [TillPayment] = []
    var refunds: [Refund] = []
    var costs: [CostedUnits] = []
    var routing: OrderRouting?
}

extension Reservation {
    var details: OrderDetails {
        get { if case .details(let details)? = box { details } else { OrderDetails() } }
        set { box = newValue == OrderDetails() ? nil : .details(newValue) }
    }

    /// The agreed prices, or nil for a hold and for an order without a recorded price.
    public var terms: OrderTerms? {
        get { box == nil ? nil : details.terms }
        set { details.terms = newValue }
    }

    /// The order's payment, or nil until the whole order is paid.
    public var payment: OrderPayment? {
        get { box == nil ? nil : details.payment }
        set { details.payment = newValue }
    }

    /// The payments that tills took, one for each part that they handed over.
    public var tillPayments: [TillPayment] {
        get { box == nil ? [] : details.tillPayments }
        set { details.tillPayments = newValue }
    }

    /// The returns that had an id or a refund, oldest first.
    public var refunds: [Refund] {
        get { box == nil ? [] : details.refunds }
        set { details.refunds = newValue }
    }

    /// Whether the whole order is paid.
    public var isPaid: Bool { payment != nil }

    /// The total that was agreed, with one amount for each currency.
    public var agreedTotal: [Money] { terms?.total ?? [] }

    /// The value of the units that were not cancelled, with one amount for each currency.
    public var currentTotal: [Money] { value { $0.requested - $0.released }.amounts }

    /// The amounts that the customer still owes, or an empty list if the order is paid, not promised or without prices.
    public var amountDue: [Money] {
        guard payment == nil, state != .requested || isPromised else { return [] }
        return notPaidAtTills { $0.requested - $0.released }.amounts
    }

    /// Whether the order is unpaid after its deadline, and none of it has been handed over.
    public func isOverdue(at time: LogTime) -> Bool {
        guard state == .confirmed, payment == nil, let payBy = terms?.payBy else { return false }
        return payBy <= time && lines.allSatisfy { $0.fulfilled == 0 }
    }

    /// Returns the value of some units of each line at the agreed prices.
    func value(of units: (ReservationLine) -> Quantity) -> MoneySums {
        var sums = MoneySums()
        guard let terms else { return sums }
        for (index, line) in lines.enumerated() {
            guard let value = terms.value(ofLine: index, quantity: units(line)) else { continue }
            sums.add(value.amount, in: value.currency)
        }
        return sums
    }

    /// Returns the value of a quantity of one line at its agreed price, or nil if the line has no price.
    public func total(ofLine index: Int, quantity: Quantity) -> Money? {
        terms?.value(ofLine: index, quantity: quantity).map {
            Money(amount: Int64(clamping: $0.amount), currency: $0.currency)
        }
    }

    /// Returns the value of some units of each line, less the value of the units that tills took payment for.
    func notPaidAtTills(_ units: (ReservationLine) -> Quantity) -> MoneySums {
        var sums = value(of: units)
        for paid in tillPayments {
            sums.add(Money(amount: paid.listAmount, currency: paid.amount.currency), times: -1)
        }
        return sums
    }

    /// Records the unit prices, and the total of the units that are not cancelled.
    mutating func agree(on prices: [Money?], decimals: [Int] = [], payBy: LogTime?) {
        terms = OrderTerms(prices: prices, total: [], payBy: payBy)
        if decimals.contains(where: { $0 > 0 }) { terms?.decimals = decimals }
        let total = currentTotal
        terms?.total = total
    }
}
