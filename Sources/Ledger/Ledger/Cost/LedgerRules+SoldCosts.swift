/// The rules that let returned goods come back at the cost with which they left, or with its correction.
///
/// A sale or an order carries that cost for each line, so the cost is retired and restored with its document.
extension LedgerRules {
    /// Adds the cost of the units that were handed over since `previous`, before their levels are written.
    static func recordCosts<State: LedgerRows>(
        in order: inout Reservation,
        since previous: Reservation,
        _ state: inout State
    ) throws(State.Failure) {
        guard try state.costTotals() != nil else { return }
        var costs = order.costs.isEmpty ? order.lines.map { _ in CostedUnits() } : order.costs
        for (index, line) in order.lines.enumerated() {
            let handedOver = line.fulfilled - previous.lines[index].fulfilled
            guard handedOver > 0 else { continue }
            let key = try levelKey(line, &state)
            var level = try state.levelValue(key) ?? LevelValue()
            costs[index].add(level.remove(handedOver, onHand: try state.level(key).onHand))
        }
        order.costs = costs.ifAnyCosted
    }

    /// Moves the cost of returned units from their document's `costs` to the levels that take them back.
    ///
    /// `sold` has the command's lines at the locations that sold them, and `basket` is the document before the return.
    static func returnCosts<State: LedgerRows>(
        _ costs: inout [CostedUnits],
        of basket: Basket,
        sold: [StockLine],
        to back: [StockLine],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        guard try state.costTotals() != nil else { return }
        if costs.isEmpty { costs = basket.lines.map { _ in CostedUnits() } }
        let indices = Dictionary(zip(basket.names, costs.indices)) { first, _ in first }
        var remaining = basket.lines.map { $0.units - $0.returned }
        for (line, arrival) in zip(sold, back) {
            guard let index = indices[LineName(sku: line.sku, location: line.location)] else {
                continue
            }
            let seller = try levelKey(line.sku, line.location, &state)
            let sources = try state.costSources(seller)
            var lot = sources.revise(costs[index].take(line.quantity, of: remaining[index]))
            if lot.units < line.quantity, sources.soldUncosted.units > 0 {
                let late = try state.editSources(seller) { [lot] in
                    $0.soldUncosted.take(line.quantity - lot.units, of: $0.soldUncosted.units)
                }
                lot.add(sources.revise(late))
            }
            remaining[index] -= line.quantity
            let key = try levelKey(arrival.sku, arrival.location, &state)
            pending.costs.append(CostInput(key: key, lot: lot))
        }
        costs = costs.ifAnyCosted
    }
}

extension Reservation {
    /// The costed units of each line that were handed over and not returned, or an empty list if there are none.
    var costs: [CostedUnits] {
        get { box == nil ? [] : details.costs }
        set { if newValue != costs { details.costs = newValue } }
    }
}

extension JournalRow {
    /// The costed units of each line of the sale that the row creates, or an empty list if there are none.
    var soldCosts: [CostedUnits] {
        values.count == movements.count ? values.map { -$0.flow }.ifAnyCosted : []
    }
}

extension [CostedUnits] {
    fileprivate var ifAnyCosted: Self { contains { $0.units > 0 } ? self : [] }
}
