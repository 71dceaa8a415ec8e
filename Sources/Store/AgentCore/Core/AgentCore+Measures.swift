import Ledger

/// Items that are sold by weight, length or volume: which they are, and what their lines cost.
///
/// Their measures have rows of their own, so that a start reads only those and not the whole catalogue.
extension AgentCore {
    mutating func loadMeasures() throws(Rows.Failure) {
        measures = Measures()
        for entry in try staged.records(.measure, after: nil, limit: .max) {
            guard case .measure(let measure) = entry.record else { continue }
            measures[SKU(unchecked: entry.name)] = measure
        }
    }

    /// Records the measure of an item that enters the mirror.
    mutating func set(_ measure: Measure, of sku: SKU) throws(Rows.Failure) {
        guard measures[sku] != measure else { return }
        try restateOpenCount(of: sku, in: measure)
        measures[sku] = measure
        staged.set(measure.isMeasured ? .measure(measure) : nil, AgentKey(.measure, sku.text))
    }

    /// Replaces all measures with those of a new mirror.
    mutating func replaceMeasures(with new: Measures) throws(Rows.Failure) {
        for sku in Set(measures.bySKU.keys).union(new.bySKU.keys).sorted() {
            try set(new[sku], of: sku)
        }
    }

    /// Whether a plan's fact must say that the agent knew its items' units; the ledger quarantines it otherwise.
    func needsMeasuredFlag(_ plan: FactPlan) -> Bool {
        !plan.totals.isEmpty
            || (!measures.isEmpty && plan.items.contains { measures[$0].isMeasured })
    }

    /// Returns the total of each of a plan's priced lines.
    func totals(of plan: FactPlan) -> [Int64] {
        guard plan.totals.isEmpty else { return plan.totals }
        return zip(plan.lines, plan.prices).map { line, price in
            measures[line.sku].total(of: line.quantity, at: price.amount)
        }
    }

    /// Adds the totals to the plan of a sale, or returns why the till's totals can't be used.
    ///
    /// A sale can have several weighings of one item. Each is rounded by itself, as on its label, before the lines are
    /// merged.
    mutating func addTotals(
        of sale: Sell,
        _ request: TillRequest,
        to plan: inout FactPlan
    ) throws(Rows.Failure) -> Refusal? {
        guard !request.totals.isEmpty || needsMeasuredFlag(plan) else { return nil }
        for (index, line) in sale.lines.enumerated() where request.totals[index] != nil {
            // Only a cluster that knows line totals can have such items.
            guard let item = try item(line.sku), item.measure.isMeasured || !item.scaleCode.isEmpty
            else {
                return .malformed(
                    "lines.total",
                    "is only for items that are sold by measure or have a scale code, unlike \(line.sku)"
                )
            }
            if plan.prices.isEmpty {
                return .malformed("lines.price", "is required for every item if a line has a total")
            }
        }
        let prices = Dictionary(uniqueKeysWithValues: zip(plan.lines.map(\.sku), plan.prices))
        let sums = MergedItems(
            sale.lines.enumerated().compactMap { index, line in
                guard let price = prices[line.sku] else { return nil }
                let computed = measures[line.sku].total(of: line.quantity, at: price.amount)
                return (line.sku, request.totals[index] ?? computed)
            }
        )
        if let sku = sums.overflow { return .quantityOverflow(sku, head.location) }
        plan.totals = sums.lines.map(\.quantity)
        return nil
    }

    /// Returns the most units of an order's line that may be handed over, which never includes any that were given up.
    mutating func handOverMax(
        _ line: ReservationLine,
        of order: Reservation
    ) throws(Rows.Failure) -> Quantity {
        withheldUnits(line.sku, of: order) > 0 ? line.open : line.open + (try allowance(for: line))
    }

    /// Returns by how much the hand-over of an order's line may differ from what is open.
    mutating func allowance(for line: ReservationLine) throws(Rows.Failure) -> Quantity {
        guard measures[line.sku].isMeasured, line.open > 0 else { return 0 }
        return try item(line.sku)?.allowance(for: line.requested - line.released) ?? 0
    }
}
