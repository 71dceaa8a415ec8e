/// How a sale at a store was paid, or a return paid back; amounts are minor units of one currency.
public struct Payment: Equatable, Sendable {
    /// An amount with a word of the shop's own.
    public struct Part: Equatable, Sendable {
        public var label: Reference
        public var amount: Int64

        public init(label: Reference, amount: Int64) {
            self.label = label
            self.amount = amount
        }
    }

    /// The one way of paying that gives change.
    public static let cash = Reference(unchecked: "CASH")
    /// Tenders of one payment, and discounts.
    public static let partsMax = 8

    /// The short number for people: shop, day, counter.
    public var receipt: Reference
    public var currency: String
    /// What was handed over, by way of payment.
    public var tenders: [Part]
    /// The cash that was given back.
    public var change: Int64
    /// What was taken off the sum of the lines, by reason.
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
