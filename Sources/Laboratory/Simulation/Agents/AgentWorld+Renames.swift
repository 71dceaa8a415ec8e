import AgentCore
import Ledger
import LedgerModel

/// Renames items and changes their units while tills move them, often before their agents know of it.
extension AgentWorld {
    private static let measures = [
        Measure.piece, Measure(unit: "kg", decimals: 1), Measure(unit: "m", decimals: 2),
    ]

    /// The first SKUs of all items that stores may have.
    var skus: [SKU] { (0..<plan.items).map(SimulatedCluster.sku) + newItems }

    func changeCatalogue() throws(Violation) {
        guard !isHealing else { return }
        schedule(.catalogue, after: chance.span(about: 4 * plan.tillEvery))
        lastRequest += 1
        let measure = chance.pick(Self.measures)
        if newItems.isEmpty || newItems.count < 5 && chance.once(in: 8) {
            addItem(measuredIn: measure)
        } else if chance.once(in: 4) {
            let sku = chance.pick(skus)
            let new = chance.once(in: 4) ? sku : SKU(unchecked: "renamed-\(lastRequest)")
            cluster.send(.renameItem(RenameItem(sku: sku, newSKU: new)))
        } else if let sku = newItems.last {
            try submit(.changeUnit(ChangeUnit(sku: sku, measure: measure)))
        }
        feedAll()
    }

    private func addItem(measuredIn measure: Measure) {
        let sku = SKU(unchecked: "fresh-\(newItems.count)")
        newItems.append(sku)
        var edit = UpsertItem(
            sku: sku,
            title: "New",
            price: Self.price.amount,
            currency: Self.price.currency
        )
        edit.measure = measure
        cluster.send(edit.command)
        for store in (0..<plan.stores).map(Self.store) {
            deliver(StockLine(sku: sku, location: store, quantity: measure.steps(wholeUnits: 6)))
        }
    }

    /// Sometimes returns a delivery or a sale of the newest item, in the unit that the agent knows.
    func newItemRequest(at agent: SimulatedAgent) -> TillRequest? {
        guard let sku = newItems.last, chance.once(in: 3), let item = agent.core?.stock(sku)?.item
        else { return nil }
        // A single step may not fit the item's next unit.
        let units = chance.once(in: 8) ? 1 : item.measure.steps(wholeUnits: chance.pick([1, 2]))
        let lines = [StockLine(sku: sku, location: agent.location, quantity: units)]
        // The first sale that the ledger books fixes the unit.
        let command =
            chance.once(in: 5) ? Sell(lines: lines).command : Receive(lines: lines).command
        return TillRequest(id: RequestID(unchecked: "till-\(lastRequest)"), command: command)
    }

    /// Names each renamed item by any of its SKUs, of which the agent may not know the newest.
    func withAnyNames(_ request: TillRequest) -> TillRequest {
        guard plan.renames else { return request }
        let choice = chance.below(3)
        return request.replacingSKUs { sku in
            let names = cluster.state.itemKey(sku).flatMap(cluster.state.item)?.skus ?? [sku]
            return names[choice % names.count]
        }
    }

    // MARK: - Checks

    /// Whether a fact could not be booked for a cause that the run has brought about.
    func isSetAside(_ fact: SimulatedAgent.AcknowledgedFact, in row: JournalRow) -> Bool {
        guard case .fact(let trace, actor: _, outcome: _) = row.cause else { return false }
        // A restored ledger has lost its newest items and names.
        if trace.fate.contains(.unknownItem) { return statistics.clusterRestores > 0 }
        guard trace.fate.contains(.quarantined) else { return false }
        let renames = cluster.state.renames
        // An agent counts pieces of an item whose new SKU it doesn't know yet.
        return statistics.clusterRestores > 0
            || Set(fact.changes.keys).union(fact.damaged.keys).contains { sku in
                renames.first(sku) != sku || !renames.unitChanges(of: sku).isEmpty
            }
    }

    /// Returns a fact's quantities under the items' first SKUs, in the units that they had at a journal row.
    func restated(
        _ quantities: [SKU: Quantity],
        of fact: SimulatedAgent.AcknowledgedFact,
        for row: JournalRow
    ) -> [SKU: Quantity] {
        var result: [SKU: Quantity] = [:]
        for (sku, quantity) in quantities {
            let changes = cluster.state.renames.unitChanges(of: sku)
            let next = changes.first { $0.sequence > row.sequence }
            let places =
                next.map { Int($0.formerDecimals) } ?? cluster.state.measure(of: sku).decimals
            var units = quantity
            if let counted = fact.decimals[sku], counted != places,
                changes.contains(where: { $0.sequence < row.sequence })
            {
                let one = { Measure(unit: "kg", decimals: $0).one }
                units = quantity * one(places) / one(counted)
                statistics.restatedFacts += 1
            }
            result[cluster.state.renames.first(sku), default: 0] += units
        }
        return result
    }

    func countCatalogueChanges() {
        let accepted = cluster.state.journal.filter { $0.outcome?.isRefusal == false }
        statistics.renames = accepted.count { $0.kind == .renameItem }
        statistics.unitChanges = accepted.count { $0.kind == .changeUnit }
    }
}
