package import Ledger

/// The model's rules for renaming an item, which it keeps under its first SKU for good.
extension NaiveLedger {
    /// Returns the first SKU of the item that has or had a SKU.
    package func firstSKU(_ sku: SKU) -> SKU { firstSKUs[sku] ?? sku }

    mutating func rename(_ command: RenameItem) throws(Refused) -> Outcome {
        let (first, new) = (command.sku, command.newSKU)
        var item = try require(items[first], else: .itemNotFound(first))
        try require(version: item.version, toBe: command.expectedVersion)
        try require(new != item.sku, else: .anyMalformed)
        if let other = holder(of: new.text, besides: first) {
            throw Refused(.skuTaken(new, by: other))
        }
        item.aliases = item.aliases.filter { $0 != new } + [item.sku]
        try require(item.aliases.count <= 32, else: .anyMalformed)
        (item.sku, item.originalSKU) = (new, new == first ? nil : first)
        item.version += 1
        (items[first], firstSKUs[new]) = (item, first)
        return .version(item.version)
    }

    /// Returns the present SKU of another item that has a code as its SKU or alias, or else as its barcode.
    func holder(of code: String, besides own: SKU) -> SKU? {
        let others = items.keys.filter { $0 != own }.compactMap { items[$0] }
        let named = others.first { ($0.aliases + [$0.sku]).map(\.text).contains(code) }
        let labelled = others.first { item in
            item.barcodes.contains { $0.drop { $0 == "0" } == code.drop { $0 == "0" } }
        }
        return (named ?? labelled)?.sku
    }

    /// Returns a fact with one line for each item, under its first SKU and in its present unit, or nil if it can't be read so.
    func restated(_ reported: Fact) -> Fact? {
        var fact = reported
        fact.command = fact.command.replacingSKUs(firstSKU)
        for (index, discount) in (reported.payment?.discounts ?? []).enumerated() {
            fact.payment?.discounts[index].sku = discount.sku.map(firstSKU)
        }
        let lines = fact.command.factLines
        let isChanged = lines.map { items[$0.sku]?.unitChanges.isEmpty == false }
        var totals = fact.totals
        if totals.isEmpty { totals = zip(lines, fact.prices).map { abs($0.units) * $1.amount } }
        /// Returns allotted units in the present unit, rounded down.
        func allotted(_ index: Int, _ units: Quantity) -> Quantity {
            guard isChanged[index], !reported.handlesMeasured || !reported.decimals.isEmpty else {
                return units
            }
            let old = powerOfTen(reported.decimals.isEmpty ? 0 : Int(reported.decimals[index]))
            let exact = Double(units * stepsPerUnit(of: lines[index].sku)) / Double(old)
            return Quantity(exact.rounded(.down))
        }
        fact.rights = fact.rights.enumerated().map(allotted)
        if fact.command.kind == .returnAllotment {
            fact.command = fact.command.withFactLines(lines.indices.map { [$0] }, convert: allotted)
        } else {
            let lacksDecimals = zip(lines, isChanged).contains { line, isChanged in
                // An agent that doesn't know of decimal places has counted pieces.
                fact.handlesMeasured
                    ? isChanged && fact.decimals.isEmpty : !isChanged && isMeasured(line.sku)
            }
            var fits = !lacksDecimals
            fact.command = fact.command.withFactLines(lines.indices.map { [$0] }) {
                index,
                quantity in
                guard isChanged[index] else { return quantity }
                let places = reported.decimals.isEmpty ? 0 : Int(reported.decimals[index])
                let steps = rescaled(quantity, from: places, to: decimals(of: lines[index].sku))
                if steps == nil { fits = false }
                return steps ?? 0
            }
            guard fits else { return nil }
            if isChanged.contains(true) { fact.totals = totals }
        }
        let groups = lines.map(\.sku).distinct.map { sku in
            lines.indices.filter { lines[$0].sku == sku }
        }
        guard groups.count < lines.count else { return fact }
        func sums(_ numbers: [Int64]) -> [Int64] {
            numbers.isEmpty ? [] : groups.map { numbers.elements(at: $0).reduce(0, +) }
        }
        fact.command = fact.command.withFactLines(groups)
        (fact.rights, fact.totals) = (sums(fact.rights), sums(totals))
        fact.prices = fact.prices.elements(at: groups.map { $0[0] })
        return fact
    }
}
