package import Ledger

/// The sums of sales and returns in one currency, with amounts in its minor units.
package struct Takings: Equatable, Sendable {
    /// The currency, which is empty for units without a recorded price.
    package var currency: String
    /// The number of receipts and hand-overs.
    package var sales: Int64 = 0
    /// The sold units, as ``Measure/units(in:)`` counts them.
    package var units: Quantity = 0
    package var returnedUnits: Quantity = 0
    /// The sold quantity in the item's smallest steps, which has a meaning only in the figures of one item.
    package var quantity: Quantity = 0
    package var returnedQuantity: Quantity = 0
    /// The value of the sold units before discounts.
    package var gross: Int64 = 0
    package var discounts: Int64 = 0
    package var refunds: Int64 = 0

    package init(currency: String) { self.currency = currency }

    package var net: Int64 { gross.minus(discounts).minus(refunds) }

    mutating func add(_ other: Takings) {
        sales.add(other.sales)
        units.add(other.units)
        returnedUnits.add(other.returnedUnits)
        quantity.add(other.quantity)
        returnedQuantity.add(other.returnedQuantity)
        gross.add(other.gross)
        discounts.add(other.discounts)
        refunds.add(other.refunds)
    }
}

/// The sums of sales and returns in any number of currencies, which are never added to each other.
package struct Figures: Equatable, Sendable {
    /// One entry for each currency, in alphabetical order.
    package private(set) var takings: [Takings] = []

    package init() {}

    package var sales: Int64 { sum { $0.sales } }
    package var units: Quantity { sum { $0.units } }
    package var returnedUnits: Quantity { sum { $0.returnedUnits } }
    package var quantity: Quantity { sum { $0.quantity } }
    package var returnedQuantity: Quantity { sum { $0.returnedQuantity } }
    package var unpricedUnits: Quantity { self[""].units }

    /// Returns what rankings compare: the net sales in a currency, or without one, the units less returns.
    func score(in currency: String?) -> Int64 {
        currency.map { self[$0].net } ?? units - returnedUnits
    }

    /// Whether any figure is too large to be shown.
    var isTooLarge: Bool {
        let amounts = takings.flatMap { [$0.gross, $0.discounts, $0.refunds, $0.net] }
        return (amounts + [units, returnedUnits, quantity, returnedQuantity])
            .contains(where: \.isTooLarge)
    }

    package subscript(currency: String) -> Takings {
        takings.first { $0.currency == currency } ?? Takings(currency: currency)
    }

    package mutating func add(_ other: Figures) {
        for part in other.takings { add(part) }
    }

    mutating func add(_ other: Takings) {
        let index = takings.firstIndex { $0.currency >= other.currency } ?? takings.count
        if index < takings.count, takings[index].currency == other.currency {
            takings[index].add(other)
        } else {
            takings.insert(other, at: index)
        }
    }

    private func sum(_ value: (Takings) -> Int64) -> Int64 {
        takings.reduce(into: 0) { $0.add(value($1)) }
    }
}

extension Measure {
    /// Returns the units that one line counts as where items are added up or ranked together.
    ///
    /// A measured line counts as one unit, whatever it weighs, because grams and pieces can't be added.
    func units(in quantity: Quantity) -> Quantity { isMeasured ? quantity.signum() : quantity }
}
