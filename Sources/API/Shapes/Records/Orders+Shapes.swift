import JSON
package import Ledger

extension OrderBalance: Shaped {
    package static let shape = Shape<Self> {
        Property("currency", .text) { $0.currency }
        Property("total", .integer) { $0.total }
            .about(
                "The worth of what the customer keeps or will get, with shipping, less discounts and goodwill."
            )
        Property("paid", .integer) { $0.paid }
        Property("refunded", .integer) { $0.refunded }
        Property("due", .integer) { $0.due }.about("What the customer has yet to pay.")
        Property("owed", .integer) { $0.owed }.about("What the customer has yet to get back.")
    }
}

extension OrderPayment: Shaped {
    package static let shape = Shape<Self> {
        Property("reference", .identifier) { $0.reference }
        Property("time", .time) { $0.time }
        Property("amount", .price) { $0.amount }
    }
}

extension OrderAdjustment: Shaped {
    package static let shape = Shape<Self> {
        let kinds = (0...UInt8.max).compactMap(Kind.init(rawValue:))
        Property("kind", .word(kinds.map(\.word))) { $0.kind.word }
        Property("amount", .price) { $0.amount }
    }
}

extension OrderAdjustment.Kind {
    package var word: String { "\(self)".uppercased() }
}

extension Reservation {
    /// The members about an order's money that HTTP and the command line share, each left out while it is empty.
    package static let moneyShape = Shape<Self> {
        Property("shipping", .ifAny(.knownPrice)) { $0.terms?.shipping }
        Property("discount", .ifAny(.knownPrice)) { $0.terms?.discount }
        Property("balance", .unlessEmpty(.object(OrderBalance.shape, named: "OrderBalance"))) {
            $0.balance
        }.about(
            "The order's money in each currency, in minor units: paid − refunded − owed + due = total."
        )
        Property("payments", .unlessEmpty(.object(OrderPayment.shape))) { $0.payments }
            .about("The payments that no till took, oldest first.")
        Property("adjustments", .unlessEmpty(.object(OrderAdjustment.shape))) { $0.adjustments }
            .about("The changes of the total that don't follow from the lines, such as goodwill.")
    }
}

extension ValueFormat<Money> {
    fileprivate static let knownPrice: Self = ValueFormat<Money?>.price.of { $0 }
}
