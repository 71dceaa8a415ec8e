/// A payment for an order that another system took; the ledger itself takes no money.
public struct OrderPayment: Equatable, Sendable {
    /// The payment's identifier in the system that took the money, or the number of a till's receipt.
    public var reference: Reference
    /// The log time at which the payment was recorded.
    public var time: LogTime
    /// The amount, or nil if release 0.3.0 recorded the payment, or the order lacks a price.
    public var amount: Money?

    public init(reference: Reference, time: LogTime, amount: Money? = nil) {
        self.reference = reference
        self.time = time
        self.amount = amount
    }
}

/// The money that a till took for the units of an order that it handed over.
public struct TillPayment: Equatable, Sendable {
    public var receipt: Reference
    /// The amount that the customer paid, after discounts.
    public var amount: Money
    /// The amount that the till charged before its own discounts, in the currency of `amount`.
    public var listAmount: Int64

    public init(receipt: Reference, amount: Money, listAmount: Int64) {
        self.receipt = receipt
        self.amount = amount
        self.listAmount = listAmount
    }

    /// The till's own discounts, which lower the order's total.
    package var discount: Int128 { Int128(listAmount) - Int128(amount.amount) }
}

/// The parts of a reservation that only orders have.
struct OrderDetails: Equatable, Sendable {
    /// Keeps the details on the heap, so that they cost a hold only one empty pointer.
    indirect enum Box: Equatable, Sendable {
        case details(OrderDetails)
    }

    var terms: OrderTerms?
    var payment: OrderPayment?
    var payments: [OrderPayment] = []
    var tillPayments: [TillPayment] = []
    var adjustments: [OrderAdjustment] = []
    var unsettled: [Money]?
    var refunds: [Refund] = []
    var costs: [CostedUnits] = []
    var routing: OrderRouting?
    var booking: OrderBooking?
    var takenBack: [TakenBackEntry] = []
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

    /// The payment after which nothing was due for the first time, or nil until then.
    public var payment: OrderPayment? {
        get { box == nil ? nil : details.payment }
        set { details.payment = newValue }
    }

    /// The payments that no till took, oldest first, with one entry for each currency of a payment.
    public var payments: [OrderPayment] {
        get {
            guard box != nil else { return [] }
            let details = details
            // A payment without an amount is stored only as the mark that the order is paid.
            guard let mark = details.payment, mark.amount == nil,
                !details.tillPayments.contains(where: { $0.receipt == mark.reference })
            else { return details.payments }
            return details.payments + [mark]
        }
        set { details.payments = newValue.filter { $0.amount != nil } }
    }

    /// The changes of the total that don't follow from the lines, oldest first.
    public var adjustments: [OrderAdjustment] {
        get { box == nil ? [] : details.adjustments }
        set { details.adjustments = newValue }
    }

    /// The payments, refunds and waivers that no longer count, in the order in which they were taken back.
    public var takenBack: [TakenBackEntry] {
        get { box == nil ? [] : details.takenBack }
        set { details.takenBack = newValue }
    }

    /// What another shop last said about the order, or nil for one of the ledger's own.
    public var booking: OrderBooking? {
        get { box == nil ? nil : details.booking }
        set { details.booking = newValue }
    }

    /// The amounts that staff must settle: those due for goods that have left, and with a minus those owed.
    ///
    /// It is nil unless the ledger follows the order's money. It is stored because it keeps the order from retiring,
    /// which must not change for the orders of older releases. Clients don't get it.
    package var unsettled: [Money]? {
        get { box == nil ? nil : details.unsettled }
        set { details.unsettled = newValue }
    }

    /// The payments that tills took, one for each part that they handed over.
    public var tillPayments: [TillPayment] {
        get { box == nil ? [] : details.tillPayments }
        set { details.tillPayments = newValue }
    }

    /// The refunds, and the returns that had an id, oldest first.
    public var refunds: [Refund] {
        get { box == nil ? [] : details.refunds }
        set { details.refunds = newValue }
    }

    /// Whether the whole order was paid; a heavier hand-over can make more money due afterwards.
    public var isPaid: Bool { payment != nil }

    /// Whether the order is unpaid after its deadline, and none of it has been handed over.
    public func isOverdue(at time: LogTime) -> Bool {
        guard state == .confirmed, payment == nil, let payBy = terms?.payBy else { return false }
        return payBy <= time && lines.allSatisfy { $0.fulfilled == 0 }
    }
}
