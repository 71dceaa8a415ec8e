/// Checks the fields that the purchasing commands share.
extension Validation {
    mutating func check(purchases lines: [PurchaseLine]) {
        check(unique: lines.map { ItemLine(sku: $0.sku, quantity: $0.quantity) })
        for (index, line) in lines.prefix(LedgerLimits.linesMax).enumerated() {
            if let cost = line.cost { check(amount: cost, "lines[\(index)].cost") }
        }
    }

    mutating func check(delivery lines: [DeliveryLine]) {
        guard fits(lines) else { return }
        for (index, line) in lines.enumerated() {
            check(count: line.ok, "lines[\(index)].ok")
            check(count: line.rejected, "lines[\(index)].rejected")
            require(
                line.ok != 0 || line.rejected != 0,
                "lines[\(index)]",
                "must report at least one unit as ok or rejected"
            )
        }
        require(
            Set(lines.map(\.sku)).count == lines.count,
            "lines",
            "must not name an item twice"
        )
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

    mutating func check(fingerprint: String, _ path: @autoclosure () -> String) {
        require(
            fingerprint.utf8.count <= LedgerLimits.fingerprintBytesMax,
            "\(path()).fingerprint",
            "must have at most \(LedgerLimits.fingerprintBytesMax) bytes"
        )
    }

    mutating func check(costCurrency currency: String) {
        require(currency.isCurrency, "currency", "must be three capital letters (ISO 4217)")
    }
}
