/// A till's payment for a sale or an order, or its refund for a return, in minor units of one currency.
public struct Payment: Equatable, Sendable {
    /// One tender or discount: an amount with a label that the shop chooses.
    public struct Part: Equatable, Sendable {
        public var label: Reference
        public var amount: Int64

        public init(label: Reference, amount: Int64) {
            self.label = label
            self.amount = amount
        }
    }

    /// The label of a cash tender, the only kind from which change can be given.
    public static let cash = Reference(unchecked: "CASH")
    /// The label of the tender for money that another system paid.
    public static let external = Reference(unchecked: "EXTERNAL")
    /// The maximum number of tenders in one payment, and also the maximum number of discounts.
    public static let partsMax = 8

    /// The short receipt number that people see, made of the shop, the day and a counter.
    public var receipt: Reference
    public var currency: String
    /// The amounts that were handed over, one for each payment method.
    public var tenders: [Part]
    /// The change that was given back in cash.
    public var change: Int64
    /// The amounts that were deducted from the total of the lines, each labelled with its reason.
    public var discounts: [Part]

    public init(
        receipt: Reference,
        currency: String,
        tenders: [Part],
        change: Int64 = 0,
        discounts: [Part] = []
    ) {
        self.receipt = receipt
        self.currency = currency
        self.tenders = tenders
        self.change = change
        self.discounts = discounts
    }
}

extension Payment {
    /// The money that changed hands: the tenders less the change.
    public var amount: Money {
        let tendered = tenders.reduce(Int128(0)) { $0 + Int128($1.amount) }
        return Money(amount: Int64(clamping: tendered - Int128(change)), currency: currency)
    }

    /// The sum of the discounts.
    package var discount: Int128 { discounts.reduce(0) { $0 + Int128($1.amount) } }
}
