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

extension OrderBooking: Shaped {
    package static let shape = Shape<Self> {
        Property("revision", .count) { $0.revision }.about("0 if the shop gave none.")
        Property("lines", .list(of: .object(StockLine.shape))) { $0.lines }
            .about("The units as the shop stated them last; empty once the order is cancelled.")
        Property("uncovered", .list(of: .object(StockLine.shape))) { $0.uncovered }
            .about("The units that the last booking added and that the stock didn't cover.")
    }
}

extension TakenBackEntry: Shaped {
    package static let shape = Shape<Self> {
        let kinds = (0...UInt8.max).compactMap(Kind.init(rawValue:))
        Property("kind", .word(kinds.map(\.word))) { $0.kind.word }
        Property("reference", .optional(.identifier)) { $0.reference }
            .about("The id of the payment or the refund.")
        Property("amounts", .total) { $0.amounts }
            .about("The money that was recorded, or the change that the waiver made to the total.")
    }
}

extension TakenBackEntry.Kind {
    package var word: String { "\(self)".uppercased() }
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
            .about(
                "The changes of the total that don't follow from the lines, such as goodwill. Leave `REPRICED` out of sums: the lines include it."
            )
        Property("waiver", .unlessEmpty(.knownPrice)) { $0.latestWaiverAmounts }
            .about("The change that the latest waiver made to the total, unless it was taken back.")
        Property("takenBack", .unlessEmpty(.object(TakenBackEntry.shape))) { $0.takenBack }
            .about("The payments, refunds and waivers that were taken back, oldest first.")
    }

    private var latestWaiverAmounts: [Money] {
        guard let version = latestWaiver else { return [] }
        let amounts = adjustments.filter { $0.version == version }.map(\.amount)
        return Dictionary(amounts.map { ($0.currency, $0.amount) }) { $0.plus($1) }
            .sorted { $0.key < $1.key }.map { Money(amount: $0.value, currency: $0.key) }
    }
}

extension ValueFormat<Money> {
    fileprivate static let knownPrice: Self = ValueFormat<Money?>.price.of { $0 }
}
