/// Restates a fact in the terms of today's catalogue, because its agent may not have known of a rename.
extension Fact {
    /// Returns the fact with one line for each item, under its first SKU and in its present steps.
    ///
    /// The result is nil if a quantity doesn't fit those steps, or if the fact doesn't say which steps it counts.
    func restated(_ renames: Renames, measure: (SKU) -> Measure) -> Fact? {
        var fact = self
        fact.command.replaceSKUs(renames.first)
        fact.payment.replaceSKUs(renames.first)
        return fact.inPresentSteps(renames, measure)?.withOneLinePerItem()
    }

    private func inPresentSteps(_ renames: Renames, _ measure: (SKU) -> Measure) -> Fact? {
        let skus = command.physicalLines.map(\.sku)
        let isChanged = skus.map { !renames.unitChanges(of: $0).isEmpty }
        guard isChanged.contains(true) else { return self }
        let isReturn = command.kind == .returnAllotment
        guard !handlesMeasured || !decimals.isEmpty else { return isReturn ? self : nil }
        func places(_ index: Int) -> Int { decimals.isEmpty ? 0 : Int(decimals[index]) }
        // Rounding down leaves a part of a step allotted, so the agent never has more than the ledger sets aside.
        func allotted(_ index: Int, _ units: Quantity) -> Quantity {
            guard isChanged[index] else { return units }
            let former = Measure(unit: "", decimals: places(index)).one
            let (steps, rest) = (units * measure(skus[index]).one)
                .quotientAndRemainder(dividingBy: former)
            return rest < 0 ? steps - 1 : steps
        }
        var fact = self
        fact.rights = rights.enumerated().map(allotted)
        if isReturn {
            fact.command.regroupLines(skus.indices.map { [$0] }, allotted)
            return fact
        }
        if !handlesMeasured {
            guard zip(skus, isChanged).allSatisfy({ $1 || !measure($0).isMeasured }) else {
                return nil
            }
            (fact.handlesMeasured, fact.totals) = (true, lineTotals)
        }
        var fits = true
        fact.command.regroupLines(skus.indices.map { [$0] }) { index, quantity in
            guard isChanged[index] else { return quantity }
            let steps = measure(skus[index]).steps(quantity, withDecimals: places(index))
            if steps?.magnitude ?? .max > LedgerLimits.quantityMax.magnitude { fits = false }
            return fits ? steps ?? 0 : 0
        }
        return fits ? fact : nil
    }

    private func withOneLinePerItem() -> Fact {
        let skus = command.physicalLines.map(\.sku)
        guard Set(skus).count < skus.count else { return self }
        let groups = skus.withoutRepeats.map { sku in skus.indices.filter { skus[$0] == sku } }
        func sums(_ numbers: [Int64]) -> [Int64] {
            numbers.isEmpty ? [] : groups.map { $0.reduce(0) { $0 + numbers[$1] } }
        }
        var fact = self
        fact.command.regroupLines(groups) { $1 }
        (fact.rights, fact.totals) = (sums(rights), sums(lineTotals))
        if !prices.isEmpty { fact.prices = groups.map { prices[$0[0]] } }
        return fact
    }

    /// The amount that was charged for each line, also if the fact has only pieces and their prices.
    private var lineTotals: [Int64] {
        guard totals.isEmpty else { return totals }
        return zip(command.physicalLines, prices).map { line, price in
            min(Measure.piece.total(of: abs(line.change), at: price.amount), LedgerLimits.priceMax)
        }
    }
}

extension Command {
    /// Replaces a fact's lines with one sum for each group of their indices; `convert` gets each index and quantity.
    fileprivate mutating func regroupLines(
        _ groups: [[Int]],
        _ convert: (Int, Quantity) -> Quantity
    ) {
        func regrouped<Payload: FactCommand>(
            _ payload: Payload,
            _ quantities: WritableKeyPath<Payload.Line, Quantity>...
        ) -> Payload {
            var result = payload
            result.lines = groups.map { group in
                var sum = payload.lines[group[0]]
                for path in quantities {
                    sum[keyPath: path] = group.reduce(0) {
                        $0 + convert($1, payload.lines[$1][keyPath: path])
                    }
                }
                return sum
            }
            return result
        }
        switch self {
        case .receive(let command):
            var delivery = regrouped(command, \.quantity)
            if !command.costs.isEmpty {
                delivery.costs = groups.map { total(of: $0.map { command.costs[$0] }) }
            }
            self = .receive(delivery)
        case .adjust(let command): self = .adjust(regrouped(command, \.quantity))
        case .sell(let command): self = .sell(regrouped(command, \.quantity))
        case .count(let command): self = .count(regrouped(command, \.counted, \.book))
        case .markUnavailable(let command): self = .markUnavailable(regrouped(command, \.quantity))
        case .writeOff(let command): self = .writeOff(regrouped(command, \.quantity))
        case .returnGoods(let command): self = .returnGoods(regrouped(command, \.quantity))
        case .fulfill(let command): self = .fulfill(regrouped(command, \.quantity))
        case .reportMissing(let command): self = .reportMissing(regrouped(command, \.quantity))
        case .shipTransfer(let command): self = .shipTransfer(regrouped(command, \.quantity))
        case .returnAllotment(let command): self = .returnAllotment(regrouped(command, \.quantity))
        case .receiveTransfer(let command):
            self = .receiveTransfer(regrouped(command, \.ok, \.rejected, \.lost))
        case .receivePurchase(let command):
            self = .receivePurchase(regrouped(command, \.ok, \.rejected))
        default: precondition(!isPhysical, "every kind of fact has lines that can be added up")
        }
    }
}

/// Returns the sum of costs in one currency, or nil if any of them is unknown.
private func total(of costs: [Money?]) -> Money? {
    let known = costs.compactMap { $0 }
    guard known.count == costs.count, let currency = known.first?.currency else { return nil }
    return Money(amount: known.reduce(0) { $0 + $1.amount }, currency: currency)
}
