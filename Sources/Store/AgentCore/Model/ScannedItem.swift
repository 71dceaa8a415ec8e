package import Barcodes
package import Ledger

/// What one scan at a till stands for.
package struct ScannedItem: Equatable, Sendable {
    package let barcode: Barcode
    /// The item with its stock, or nil if the store's catalogue has none with this code.
    package private(set) var stock: AgentStock?
    /// The quantity in the item's steps, or nil if someone must weigh or count the goods.
    package private(set) var quantity: Quantity?
    /// The price that a scale printed, in minor units, which is charged as it is.
    package private(set) var total: Int64?

    /// The size of the case that the code stands for, or else 1; nil if the code is for one package's weight, price or count.
    package private(set) var unitsOfCode: Quantity?

    init(unknown barcode: Barcode) { self.barcode = barcode }

    /// Creates the scan of an item's SKU or barcode, where `units` is the size of the case or else 1.
    init(_ barcode: Barcode, of stock: AgentStock, units: Quantity) {
        (self.barcode, self.stock) = (barcode, stock)
        let isPlain = barcode.amount == nil && barcode.count == nil
        let isOwnCode = barcode.candidates.prefix(1).contains {
            stock.item.skus.contains(SKU(unchecked: $0)) || stock.item.has(ItemCode($0))
        }
        if isPlain || isOwnCode { unitsOfCode = units }
        let measure = stock.item.measure
        if measure.isMeasured, let amount = barcode.amount {
            quantity = measure.steps(amount.value, decimals: amount.decimals, amount.unit.rawValue)
        } else if measure.isMeasured, units == 1 {
            // The barcode of a cheese says nothing about the weight of this piece.
            quantity = nil
        } else {
            quantity =
                switch barcode.count {
                case .pieces(let count)? where !measure.isMeasured: count
                case .packages(let count)?: measure.steps(wholeUnits: count * units)
                default: measure.steps(wholeUnits: units)
                }
        }
        if quantity == 0 { quantity = nil }
    }

    /// Creates the scan of a scale's label.
    init(_ barcode: Barcode, _ value: ScaleLabel.Value, of stock: AgentStock) {
        (self.barcode, self.stock) = (barcode, stock)
        let measure = stock.item.measure
        switch value {
        case .weight(let thousandths):
            // For an item by the piece, the digits may be grams, which must never become a number of pieces.
            guard measure.isMeasured else { return }
            quantity = measure.steps(thousandths, decimals: 3, measure.base.unit)
        case .price(let printed):
            guard let price = stock.price?.amount, price > 0, printed > 0 else { return }
            let pieces = printed.isMultiple(of: price) ? printed / price : 1
            let weight = measure.quantity(costing: printed, at: price).map { max(1, $0) }
            (quantity, total) = (measure.isMeasured ? weight : pieces, printed)
        }
    }
}

extension Measure {
    /// The unit that labels use for this one, and by how many decimal places it is larger.
    fileprivate var base: (unit: String, places: Int) {
        switch unit {
        case "g": ("kg", 3)
        case "ml": ("l", 3)
        case "cm": ("m", 2)
        default: (unit, 0)
        }
    }

    /// Converts a label's amount to the nearest step, or returns nil if it has another unit or is less than half a step.
    fileprivate func steps(_ value: Int64, decimals places: Int, _ labelled: String) -> Quantity? {
        guard labelled == base.unit else { return nil }
        let power = { (exponent: Int) in (0..<exponent).reduce(Int64(1)) { power, _ in power * 10 }
        }
        let steps = (value * power(decimals + base.places) + power(places) / 2) / power(places)
        return steps > 0 ? steps : nil
    }
}
