package import Ledger

/// Predicts what the ledger will make of a till's hand-over, so that the till charges what the ledger expects.
extension Reservation {
    /// Returns the order after these units have left; `prices` has the till's price for items without an agreed one.
    ///
    /// Units of which the order has no line are ignored.
    package func handingOver(
        _ handed: [StockLine],
        prices: [ItemPrice],
        measure: (SKU) -> Measure
    ) -> Reservation {
        var order = self
        for (index, line) in lines.enumerated() {
            let units = handed.reduce(0) {
                $1.sku == line.sku && $1.location == line.location ? $0 + $1.quantity : $0
            }
            order.lines[index].fulfilled += units
            order.lines[index].requested += max(0, units - line.outstanding)
        }
        let priced = handed.compactMap { line in
            prices.first { $0.sku == line.sku }.map { (line: line, price: $0.price) }
        }
        guard !priced.isEmpty else { return order }
        let decimals = lines.map { measure($0.sku).decimals }
        order.adopt(
            priced.map(\.price),
            for: priced.map(\.line),
            decimals: decimals,
            .fourthRelease
        )
        return order
    }

    /// Whether the order costs its unit prices, and has been paid only at tills, if at all.
    var isPlain: Bool { terms?.hasAmounts != true && payments.isEmpty && adjustments.isEmpty }
}
