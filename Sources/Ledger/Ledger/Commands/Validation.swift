/// Collects the invalid fields of a request, and builds message strings only for checks that fail.
///
/// Nodes reject invalid requests before the log, and the rules repeat the checks as a safeguard. A check that only the
/// rules can make is journaled as `Refusal.malformed`, so its text must be the same in every release.
struct Validation: CommandVisitor {
    let limit: Int
    private(set) var violations: [FieldViolation] = []
    /// The prefix of each field's path, which identifies the current command of a batch.
    private var prefix = ""

    init(limit: Int) { self.limit = limit }

    mutating func check(_ request: Request) {
        if case .batch(let batch) = request.command {
            check(batch, request.id)
        } else {
            check(request.command)
        }
    }

    mutating func check(_ command: Command) { command.accept(&self) }

    mutating func visit(_ command: some LedgerCommand) { command.validate(&self) }

    mutating func check(_ batch: Batch, _ id: RequestID) {
        let counts = 1...LedgerLimits.batchCommandsMax
        let fits = counts.contains(batch.commands.count)
        require(fits, "commands", "must be 1 to \(LedgerLimits.batchCommandsMax)")
        guard fits else { return }
        for (index, command) in batch.commands.enumerated() {
            guard violations.count < limit else { return }
            prefix = "commands[\(index)]."
            require(!command.standsAlone, "command", "must not be in a batch")
            if case .sell(let sell) = command, sell.sale == nil {
                require(
                    SaleID.fits(id, index: index),
                    "sale",
                    "must be given, since the request's id is too long to name sales after it"
                )
            }
            check(command)
        }
        prefix = ""
        let unplaced = batch.commands.reduce(0) { $0 + $1.unplacedCount }
        require(
            unplaced <= LedgerLimits.placementLinesMax,
            "commands",
            "must have at most \(LedgerLimits.placementLinesMax) lines to be placed"
        )
    }

    mutating func check(attributes: [Attribute]) {
        guard fits(attributes, "attributes", max: LedgerLimits.attributesMax) else { return }
        for (index, attribute) in attributes.enumerated() {
            let nameBytes = attribute.name.utf8
            require(
                (1...LedgerLimits.attributeNameBytesMax).contains(nameBytes.count)
                    && !nameBytes.contains(where: isControl),
                "attributes[\(index)].name",
                "must have 1 to \(LedgerLimits.attributeNameBytesMax) bytes, without control characters"
            )
            let valueBytes = attribute.value.utf8
            require(
                valueBytes.count <= LedgerLimits.attributeValueBytesMax && !valueBytes.contains(0),
                "attributes[\(index)].value",
                "must have at most \(LedgerLimits.attributeValueBytesMax) bytes, without NUL characters"
            )
            require(
                !attributes[..<index].contains { $0.name.sameBytes(as: attribute.name) },
                "attributes[\(index)].name",
                "must not be repeated"
            )
        }
    }

    mutating func check(name: String, _ field: String) {
        let bytes = name.utf8
        require(
            bytes.count <= LedgerLimits.titleBytesMax && !bytes.contains(where: isControl),
            field,
            "must have at most \(LedgerLimits.titleBytesMax) bytes, without control characters"
        )
    }

    mutating func check(ttl: Milliseconds) {
        require(
            ttl >= LedgerLimits.ttlMin && ttl <= LedgerLimits.ttlMax,
            "ttl",
            "must be \(LedgerLimits.ttlMin.rawValue) to \(LedgerLimits.ttlMax.rawValue) ms"
        )
    }

    mutating func check(some lines: [StockLine]) {
        require(!lines.isEmpty, "lines", "must not be empty")
        check(any: lines)
    }

    mutating func check(any lines: [StockLine]) {
        guard fits(lines) else { return }
        for (index, line) in lines.enumerated() {
            check(quantity: line.quantity, "lines", index)
        }
    }

    mutating func check(adjustments lines: [StockLine]) {
        require(!lines.isEmpty, "lines", "must not be empty")
        guard fits(lines) else { return }
        for (index, line) in lines.enumerated() {
            require(
                line.quantity != 0
                    && line.quantity.magnitude <= LedgerLimits.quantityMax.magnitude,
                "lines[\(index)].quantity",
                "must not be 0, and at most \(LedgerLimits.quantityMax) up or down"
            )
        }
    }

    /// Validates lines that name an item but no location.
    mutating func check(
        items lines: [ItemLine],
        _ field: String,
        max: Int = LedgerLimits.linesMax
    ) {
        guard fits(lines, field, max: max) else { return }
        for (index, line) in lines.enumerated() {
            check(quantity: line.quantity, field, index)
        }
    }

    mutating func check(quantity: Quantity, _ field: String, _ index: Int) {
        require(
            (1...LedgerLimits.quantityMax).contains(quantity),
            "\(field)[\(index)].quantity",
            "must be 1 to \(LedgerLimits.quantityMax)"
        )
    }

    mutating func check(unique lines: [ItemLine]) {
        require(!lines.isEmpty, "lines", "must not be empty")
        check(items: lines, "lines")
        require(Set(lines.map(\.sku)).count == lines.count, "lines", "must not name an item twice")
    }

    mutating func check(count: Quantity, _ field: @autoclosure () -> String) {
        let max = LedgerLimits.quantityMax
        require((0...max).contains(count), field(), "must be 0 to \(max)")
    }

    /// Requires a list to have at most `max` elements, and returns whether it has.
    @discardableResult
    mutating func fits(
        _ list: [some Any],
        _ field: String = "lines",
        max: Int = LedgerLimits.linesMax
    ) -> Bool {
        require(list.count <= max, field, "must be at most \(max)")
        return list.count <= max
    }

    mutating func check(amount: Int64, _ field: String) {
        require(
            (0...LedgerLimits.priceMax).contains(amount),
            field,
            "must be 0 to \(LedgerLimits.priceMax) minor units"
        )
    }

    mutating func require(
        _ holds: Bool,
        _ field: @autoclosure () -> String,
        _ description: @autoclosure () -> String
    ) {
        guard !holds, violations.count < limit else { return }
        violations.append(
            FieldViolation(field: prefix + field(), description: description())
        )
    }
}

func isControl(_ byte: UInt8) -> Bool { byte < 0x20 || byte == 0x7F }

extension String {
    /// Whether the string has the form of an ISO 4217 code: three capital letters.
    var isCurrency: Bool {
        utf8.count == 3 && utf8.allSatisfy { (0x41...0x5A).contains($0) }
    }
}

extension Command {
    /// The number of lines for which the ledger must choose a location.
    fileprivate var unplacedCount: Int {
        if case .reserve(let command) = self { command.unplaced.count } else { 0 }
    }
}
