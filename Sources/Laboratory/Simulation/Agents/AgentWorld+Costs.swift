import Ledger

/// Gives the simulated stock costs, whose invariant ``LedgerAudit`` checks.
extension AgentWorld {
    /// Lets head office book a delivery, mostly with a cost, and sometimes an opening cost or a revaluation too.
    func deliver(_ line: StockLine) {
        let position = cluster.state.header.position.rawValue
        let cost = Money(amount: Int64(position * 37 % 1_000), currency: "EUR")
        cluster.send(.receive(Receive(lines: [line], costs: [position % 4 == 0 ? nil : cost])))
        guard position % 3 == 0 else { return }
        let opening = SetOpeningCost.Line(
            sku: line.sku,
            location: line.location,
            cost: cost,
            per: 7
        )
        cluster.send(.setOpeningCost(SetOpeningCost(lines: [opening], revalues: position % 9 == 0)))
    }

    /// Counts the changes of value that the audit had to check.
    func countValueChanges() {
        for row in cluster.state.journal {
            statistics.valuedMovements += row.values.count { $0.flow.amount != 0 }
            statistics.costDifferences += row.values.count { $0.difference != 0 }
        }
    }
}
