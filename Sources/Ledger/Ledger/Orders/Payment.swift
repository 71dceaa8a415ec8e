/// A till's payment for a sale or an order, or its refund for a return, in minor units of one currency.
public struct Payment: Equatable, Sendable {
    /// One tender or discount: an amount with a label that the shop chooses.
    public struct Part: Equatable, Sendable {
        public var label: Reference
        public var amount: Int64
        /// The item of the one line that a discount is for, or nil if all lines share it.
        public var sku: SKU?

        public init(label: Reference, amount: Int64) {
            self.label = label
            self.amount = amount
        }
    }

    /// The label of a cash tender, the only kind from which change can be given.
    public static let cash = Reference(unchecked: "CASH")
    /// The label of the tender for money that another system paid.
    public static let external = Reference(unchecked: "EXTERNAL")
    /// The maximum number of tenders in one payment, and also of the discounts that all lines share.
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

    /// The sum of the discounts that all lines share.
    package var sharedDiscount: Int128 { discount(on: nil) }

    /// Returns the sum of the discounts on one item's line.
    package func discount(on sku: SKU?) -> Int128 {
        discounts.reduce(0) { $0 + ($1.sku == sku ? Int128($1.amount) : 0) }
    }

    package var hasLineDiscounts: Bool { discounts.contains { $0.sku != nil } }
}

extension Payment: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        for index in discounts.indices { discounts[index].sku.replaceSKUs(name) }
    }
}

extension Payment: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [.init(1, \.discountedItems, default: [])]

    /// The item of each discount, or an empty list if all lines share every discount.
    private var discountedItems: [DiscountedItem] {
        get { hasLineDiscounts ? discounts.map { DiscountedItem(sku: $0.sku) } : [] }
        set {
            for (index, item) in zip(discounts.indices, newValue) {
                discounts[index].sku = item.sku
            }
        }
    }
}

private struct DiscountedItem: NumberedRecord {
    var sku: SKU?

    static let numbered: [NumberedField<Self>] = [.init(1, \.sku)]
}
