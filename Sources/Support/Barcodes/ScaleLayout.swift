/// The content of a label that a store's scale printed.
package struct ScaleLabel: Equatable, Sendable {
    package enum Value: Equatable, Sendable {
        /// Grams, or thousandths of the unit of an item that is not weighed in kilograms.
        case weight(Int64)
        /// The price of the package, in minor currency units.
        case price(Int64)
    }

    /// The scale's number for the item.
    package let item: Int64
    package let value: Value
}

/// The places of the item number and of the weight or price in a scale's EAN-13 labels, such as `20IIIIIWWWWWC`.
///
/// No standard fixes them, so each store states the layouts of its scales.
package struct ScaleLayout: Equatable, Sendable {
    /// The description of a valid mask, for error messages.
    package static let rule = """
        must have 13 characters, such as 20IIIIIWWWWWC: 2, any fixed digits, I for the item's number, \
        W for the weight or P for the price, X for a digit to skip, and C for the check digit at the end
        """

    private let mask: [UInt8]
    private let item: ClosedRange<Int>
    private let value: ClosedRange<Int>

    /// Reads a mask, or returns nil if it breaks the ``rule``.
    package init?(_ text: some StringProtocol) {
        let mask = Array(text.utf8)
        func run(of letters: String) -> ClosedRange<Int>? {
            guard let first = mask.firstIndex(where: letters.utf8.contains),
                let last = mask.lastIndex(where: letters.utf8.contains),
                mask[first...last].allSatisfy({ $0 == mask[first] })
            else { return nil }
            return first...last
        }
        guard mask.count == 13, mask.first == .digit(2), mask.last == UInt8(ascii: "C"),
            mask.dropLast().allSatisfy({ $0.isDigit || "IWPX".utf8.contains($0) }),
            let item = run(of: "I"), let value = run(of: "WP")
        else { return nil }
        (self.mask, self.item, self.value) = (mask, item, value)
    }

    /// Returns the valid layouts among masks that are separated by spaces.
    package static func list(_ masks: String) -> [ScaleLayout] {
        masks.split(separator: " ").compactMap { ScaleLayout($0) }
    }

    /// Reads the 13 digits of a label, or returns nil if the fixed digits differ.
    func read(_ digits: [UInt8]) -> ScaleLabel? {
        guard zip(mask, digits).allSatisfy({ !$0.isDigit || $0 == $1 }),
            let item = digits[item].number, let number = digits[value].number
        else { return nil }
        let isWeight = mask[value.lowerBound] == UInt8(ascii: "W")
        return ScaleLabel(item: item, value: isWeight ? .weight(number) : .price(number))
    }
}
