import Ledger

/// Goods of an order that staff can't find, which take the item's other free units off sale until it is counted.
extension AgentCore {
    mutating func plan(_ command: ReportMissing) throws(Rows.Failure) -> Planned {
        guard let order = try tillView(of: command.reservation) else {
            return .refuse(.reservationNotFound(command.reservation))
        }
        guard order.state == .confirmed else { return .refuse(.reservationNotConfirmed(order.id)) }
        let merged = MergedItems(command.lines)
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        let open = order.lines.filter { $0.location == head.location }.map { ($0.sku, $0.open) }
        let excesses = excesses(merged, over: open)
        guard excesses.isEmpty else { return .refuse(.exceedsOpenQuantity(excesses)) }
        var lines: [FactPlan.Line] = []
        for (sku, quantity) in merged.lines {
            let allotmentUsed = min(try usableAllotment(sku), LedgerLimits.quantityMax)
            lines.append(FactPlan.Line(sku: sku, quantity: quantity, allotmentUsed: allotmentUsed))
        }
        let normalized = ReportMissing(
            reservation: order.id,
            lines: merged.stock(at: head.location)
        )
        return .accept(FactPlan(command: .reportMissing(normalized), lines: lines))
    }

    /// Returns the effect of the next fact, with the units that the ledger will take off sale or put back on sale.
    ///
    /// The mirror doesn't say which unavailable units are missing, so this follows only those of pending reports.
    mutating func effect(of fact: Fact) throws(Rows.Failure) -> FactEffect {
        var effect = FactEffect(fact)
        for (index, line) in effect.lines.enumerated() {
            let missing = pending.missing(line.sku)
            var (change, movesUnits) = (Quantity(0), true)
            switch fact.command {
            case .reportMissing: change = max(0, try ownFree(line.sku) + line.ofDocument)
            case _ where missing == 0: continue
            case .count(let count):
                (change, movesUnits) = (-missing, !count.keepsUnavailable.contains(line.sku))
            case .sell:
                let shortfall = max(0, -line.onHand - (try ownFree(line.sku)))
                change = -min(missing, -line.onHand, shortfall)
            default: (change, movesUnits) = (max(-missing, min(0, line.unavailable)), false)
            }
            effect.lines[index].missing = change
            if movesUnits { effect.lines[index].unavailable += change }
        }
        return effect
    }
}
