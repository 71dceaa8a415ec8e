import Barcodes

/// Checks the fields of measured items, of variants and of scales.
extension Validation {
    private static let optionsMax = 8

    mutating func check(measureOf item: Item) {
        require(
            item.unit.isEmpty || Measure.units.contains(item.unit),
            "unit",
            "must be empty for pieces, or one of \(Measure.units.joined(separator: ", "))"
        )
        require(
            (0...Measure.decimalsMax).contains(Int(item.decimals)),
            "decimals",
            "must be 0 to \(Measure.decimalsMax)"
        )
        require((0...100).contains(item.tolerance), "tolerance", "must be 0 to 100 percent")
        require(
            item.scaleCode.utf8.count <= ItemCode.scaleDigitsMax
                && item.scaleCode.utf8.allSatisfy(\.isDigit),
            "scale_code",
            "must have at most \(ItemCode.scaleDigitsMax) digits, and nothing else"
        )
    }

    mutating func check(variant item: Item) {
        check(name: item.product, "product")
        check(name: item.productTitle, "product_title")
        fits(item.options, "options", max: Self.optionsMax)
        for (index, option) in item.options.prefix(Self.optionsMax).enumerated() {
            for (part, text, marks) in [("name", option.name, "=|"), ("value", option.value, "|")] {
                check(name: text, "options[\(index)].\(part)")
                require(
                    !text.isEmpty && text.utf8.first != 0x20 && text.utf8.last != 0x20
                        && !text.utf8.contains(where: marks.utf8.contains),
                    "options[\(index)].\(part)",
                    "must not be empty, begin or end with a space, or contain \(marks.map(String.init).joined(separator: " or "))"
                )
            }
            require(
                !item.options[..<index].contains { $0.name.utf8.elementsEqual(option.name.utf8) },
                "options[\(index)].name",
                "must not be repeated"
            )
        }
    }

    mutating func check(scaleLabels text: String) {
        require(
            text.utf8.count <= LedgerLimits.titleBytesMax
                && text.split(separator: " ").allSatisfy { ScaleLayout($0) != nil },
            "scale_labels",
            "must be masks that are separated by spaces, and each \(ScaleLayout.rule)"
        )
    }

    mutating func check(taxID text: String) {
        require(
            text.utf8.count <= 32
                && text.utf8.allSatisfy { $0.isDigit || (0x41...0x5A).contains($0) },
            "tax_id",
            "must have at most 32 digits and capital letters, without punctuation"
        )
    }
}

extension String {
    /// The text as a tax id is stored: in capitals, and without the punctuation of `12.345.678/0001-95`.
    package var asTaxID: String { uppercased().filter { !" ./-".contains($0) } }
}
