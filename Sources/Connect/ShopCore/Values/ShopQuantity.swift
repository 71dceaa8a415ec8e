package import Ledger

/// A quantity as a shop states it: a decimal number of an item's whole units, such as 3 pieces or 1.25 kg.
package struct ShopQuantity: Hashable, Comparable, AdditiveArithmetic, Codable, Sendable {
    private static let finest = Measure(unit: "", decimals: Measure.decimalsMax)
    /// The largest magnitude that is read, which keeps sums of quantities far from an overflow.
    private static let limit: Int64 = 100_000_000_000_000

    /// The quantity in ten-thousandths, the finest step that an item can have.
    private var fine: Int64

    private init(fine: Int64) { self.fine = fine }

    package init(whole: Int) { self.init(Quantity(whole), of: .piece) }

    /// Converts one of the ledger's quantities.
    package init(_ quantity: Quantity, of measure: Measure) {
        let fine = Int128(quantity) * Int128(Self.finest.one / measure.one)
        self.fine = min(max(Int64(clamping: fine), -Self.limit), Self.limit)
    }

    /// Parses a number such as `3`, `-2` or `1.250`, and rounds away the error of a floating-point column.
    package init?(_ text: String) {
        guard let number = Double(text) else { return nil }
        let fine = (number * Double(Self.finest.one)).rounded()
        guard abs(fine) <= Double(Self.limit) else { return nil }
        self.fine = Int64(fine)
    }

    /// The number without needless decimal places, such as `3` or `1.25`.
    package var text: String {
        var text = Self.finest.text(fine)
        while text.last == "0" { text.removeLast() }
        return text.last == "." ? String(text.dropLast()) : text
    }

    /// Returns the ledger's quantity, or nil if the item isn't sold in such fine steps.
    package func quantity(of measure: Measure) -> Quantity? {
        let step = Self.finest.one / measure.one
        return fine.isMultiple(of: step) ? fine / step : nil
    }

    /// Returns the quantity without the digits beyond a number of decimal places.
    package func cut(toDecimals decimals: Int) -> Self {
        Self(fine: fine - fine % (Self.finest.one / Measure(unit: "", decimals: decimals).one))
    }

    package static let zero = Self(fine: 0)
    package static func + (left: Self, right: Self) -> Self { Self(fine: left.fine + right.fine) }
    package static func - (left: Self, right: Self) -> Self { Self(fine: left.fine - right.fine) }
    package static func < (left: Self, right: Self) -> Bool { left.fine < right.fine }
}
