import Ledger

/// The model's rules for deliveries, corrections, counts, damaged goods and stock policies.
extension NaiveLedger {
    mutating func receive(_ delivery: Receive) throws(Refused) -> Outcome {
        try requireUsual(delivery.lines, unless: delivery.really)
        try require(delivery.lines.map(\.pair), to: .add)
        if booking == nil { try requireCostCurrency(delivery.costs.compactMap { $0?.currency }) }
        if delivery.costs.contains(where: { $0.map { !isCostCurrency($0.currency) } == true }) {
            booking?.mismatch = (.malformed, nil)
        }
        purchase(delivery.lines, costing: delivery.costs)
        return .levels(views(sums(delivery.lines).map(\.pair)))
    }

    mutating func adjust(_ correction: Adjust) throws(Refused) -> Outcome {
        try requireUsual(correction.lines, unless: correction.really)
        try require(correction.reason != nil, else: .reasonRequired)
        try require(correction.lines.map(\.pair), to: .take)
        let sums = sums(correction.lines)
        for (pair, units) in sums { correct(by: units, at: pair) }
        return .levels(views(sums.map(\.pair)))
    }

    mutating func count(_ count: Count) throws(Refused) -> Outcome {
        let differences = count.lines.map {
            StockLine(sku: $0.sku, location: $0.location, quantity: $0.counted - $0.book)
        }
        try requireUsual(differences, unless: count.really)
        try require(differences.map(\.pair), to: .take)
        var applied: [Pair] = []
        var outdated: [Pair] = []
        for (line, difference) in zip(count.lines, differences) {
            let pair = difference.pair
            guard line.bookVersion == nil || line.bookVersion == level(pair).version else {
                outdated.append(pair)
                continue
            }
            applied.append(pair)
            if booking == nil { noteCountFromElsewhere(line, at: pair) }
            // Only a count can name so many units that a level overflows.
            try require(
                abs(onHand(pair) + difference.quantity) <= 1_000_000_000_000_000,
                else: .quantityOverflow(pair.sku, pair.location)
            )
            correct(by: difference.quantity, at: pair)
            allotments[pair]?.frozen = 0
            let found = missing.removeValue(forKey: pair) ?? 0
            if !count.keepsUnavailable.contains(pair.sku) { addUnavailable(-found, at: pair) }
        }
        try require(!applied.isEmpty, else: .countOutdated(views(outdated)))
        return .counted(applied: views(applied), outdated: views(outdated))
    }

    mutating func markUnavailable(_ mark: MarkUnavailable) throws(Refused) -> Outcome {
        try require(mark.reason != nil, else: .reasonRequired)
        try require(mark.lines.map(\.pair), to: .take)
        let sums = sums(mark.lines)
        try requireStock(sums.filter { $0.units > 0 }, allowingBackorders: false)
        let restored = sums.filter { $0.units < 0 }.map { ($0.pair, -$0.units) }
        try require(restored, atMost: unavailable, else: Refusal.exceedsUnavailable)
        for (pair, units) in sums { addUnavailable(units, at: pair) }
        return .levels(views(sums.map(\.pair)))
    }

    mutating func writeOff(_ loss: WriteOff) throws(Refused) -> Outcome {
        try require(loss.reason != nil, else: .reasonRequired)
        try require(loss.lines.map(\.pair), to: .take)
        let sums = sums(loss.lines)
        try require(sums, atMost: unavailable, else: Refusal.exceedsUnavailable)
        for (pair, units) in sums {
            addUnavailable(-units, at: pair)
            remove(units, at: pair, as: .writeOff)
        }
        return .levels(views(sums.map(\.pair)))
    }

    mutating func set(_ policy: SetStockPolicy) throws(Refused) -> Outcome {
        let pair = Pair(policy.sku, policy.location)
        try require([pair], to: .take)
        try require(version: level(pair).version, toBe: policy.expectedVersion)
        var shelf = shelves[pair] ?? StockLevel()
        shelf.safetyStock = policy.safetyStock ?? shelf.safetyStock
        shelf.backorderLimit = policy.backorderLimit ?? shelf.backorderLimit
        shelves[pair] = shelf
        finishChange(touching: [pair], isTrade: false)
        return .levels(views([pair]))
    }

    /// Changes the stock on hand by units that have no cost of their own.
    mutating func correct(by units: Quantity, at pair: Pair, as flow: ValueFlow = .adjustment) {
        if units < 0 {
            remove(-units, at: pair, as: flow)
        } else {
            addAtAverage(units, at: pair, as: flow)
        }
    }

    /// Refuses a line that changes the stock by more whole units than its location's bound.
    private func requireUsual(_ lines: [StockLine], unless isConfirmed: Bool) throws(Refused) {
        guard !isConfirmed, booking == nil else { return }
        for line in lines {
            guard let bound = locations[line.location]?.quantityBound, bound > 0 else { continue }
            try require(
                abs(line.quantity) <= Quantity(bound) * stepsPerUnit(of: line.sku),
                else: .quantityUnusual(line.sku, line.location, bound: bound)
            )
        }
    }
}
