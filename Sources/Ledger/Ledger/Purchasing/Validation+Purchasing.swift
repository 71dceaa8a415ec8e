/// Checks the fields that the purchasing commands share.
extension Validation {
    mutating func check(purchases lines: [PurchaseLine]) {
        check(unique: lines.map { ItemLine(sku: $0.sku, quantity: $0.quantity) })
        for (index, line) in lines.prefix(LedgerLimits.linesMax).enumerated() {
            if let cost = line.cost { check(amount: cost, "lines[\(index)].cost") }
        }
    }

    /// Checks the code and the pack of the list element at `path`.
    mutating func check(
        code: String,
        packSize: Quantity,
        packUnit: String,
        _ path: @autoclosure () -> String
    ) {
        for (text, max, field) in [
            (code, LedgerLimits.supplierCodeBytesMax, "code"),
            (packUnit, LedgerLimits.packUnitBytesMax, "pack_unit"),
        ] {
            require(
                text.utf8.count <= max && !text.utf8.contains(where: isControl),
                "\(path()).\(field)",
                "must have at most \(max) bytes, without control characters"
            )
        }
        require(
            (0...LedgerLimits.quantityMax).contains(packSize),
            "\(path()).pack_size",
            "must be 1 to \(LedgerLimits.quantityMax), or be left out"
        )
    }

    mutating func check(costCurrency currency: String) {
        require(currency.isCurrency, "currency", "must be three capital letters (ISO 4217)")
    }
}
