import Ledger

/// The model's checks of how the ledger divides a correction, which the model can't predict to the cent.
///
/// The model predicts the total and the costed units. It checks the parts against ``DeliveryTraces`` if those know the
/// delivery, and otherwise against their bounds. Then it goes on with the ledger's numbers.
extension NaiveLedger {
    /// What a correction of one item must do.
    struct Correction {
        let sku: SKU
        var flow = ValueFlow.purchase
        /// The least and the most by which the flow may change.
        var total: ClosedRange<Int64>
        /// The change of the costed units at each location.
        var units: [LocationID: Quantity] = [:]
        /// The units that get their first cost, of which any may be among the uncosted ones on hand.
        var firstCosted: Quantity = 0
        /// Whether all parts have the sign of the total, as they have unless units are added or removed.
        var isOneWay = false
        /// Where the delivery's units are, if that is known.
        var trace: [DeliveryTraces.Place: Double]?
    }

    /// The minor units by which roundings can move one part of a correction.
    private static let tolerance = 3.0

    /// Takes the ledger's next row of a kind whose number or values the model needs.
    mutating func takeRow(of kind: JournalRow.Kind) -> JournalRow? {
        unreadRows.firstIndex { $0.kind == kind }.map { unreadRows.remove(at: $0) }
    }

    /// Checks the current row's changes of value against a correction, and adopts them.
    mutating func adopt(_ correction: Correction) {
        // There is no row in a dry run, or in a batch that is refused later on.
        guard let row else { return }
        var changes: [LocationID: ValueChange] = [:]
        for id in locations.keys {
            changes[id] = row.values.first { $0.key == key(Pair(correction.sku, id)) }
        }
        if fault == nil, let wrong = mistake(in: changes, of: correction) {
            let found = locations.keys.compactMap { id in changes[id].map { "\(id): \($0)" } }
            fault = Disagreement(
                description:
                    "\(wrong) in row \(row.sequence)\n  the ledger: \(found)\n  the model:  \(correction)"
            )
        }
        correctedItems.insert(correction.sku)
        if correction.trace != nil { tracedCorrections += 1 }
        if correction.firstCosted > 0 {
            valuation.costedLate.insert(correction.sku)
            valuation.unsureOpenings.insert(correction.sku)
            unsureLoads.formUnion(locations.keys.map { Pair(correction.sku, $0) })
        }
        for (id, change) in changes {
            let pair = Pair(correction.sku, id)
            let costed = CostedUnits(units: change.after.units, amount: change.after.amount)
            if costed.units > 0, costed != valuation.levels[pair]?.costed {
                valuation.levels[pair] = Valuation.Level(costed: costed, average: costed)
                unsureAverages.remove(pair)
            } else {
                valuation.levels[pair]?.costed = costed
                unsureAverages.insert(pair)
            }
            if change.after.inTransit != change.before.inTransit { unsureLoads.insert(pair) }
            valuation.flows[correction.flow, default: 0] += change.flow.amount
            valuation.flows[.sale, default: 0] += change.sales
            valuation.flows[.adjustment, default: 0] += change.losses
            valuation.flows[.opening, default: 0] += change.opening
        }
    }

    /// Returns goods that come back with the current row, at the ledger's cost if a correction may have reached them.
    func revised(_ lot: CostedUnits, at pair: Pair) -> CostedUnits {
        guard correctedItems.contains(pair.sku),
            let change = row?.values.first(where: { $0.key == key(pair) })
        else { return lot }
        let units = valuation.costedLate.contains(pair.sku) ? change.flow.units : 0
        return CostedUnits(units: max(units, lot.units), amount: change.flow.amount)
    }

    /// Adopts what no row shows of an entry's corrections: the averages of empty levels, and the parts of each
    /// transfer and opening cost.
    mutating func adoptRest(from ledger: InMemoryLedgerState) {
        var ledger = ledger
        for pair in unsureAverages {
            // A level loses its average if the only cost that it has had is reversed.
            let costed = valuation.levels[pair]?.costed ?? CostedUnits()
            valuation.levels[pair] = ledger.levelValue(key(pair))?.average.map {
                Valuation.Level(costed: costed, average: $0)
            }
        }
        for shipment in valuation.inTransit.keys where unsureLoads.contains(shipment.destination) {
            let name = StoreRecordKey.transitValue(shipment.transfer, to: key(shipment.destination))
            guard case .cost(.transit(let units, let amount))? = ledger.storeRecord(name) else {
                continue
            }
            valuation.inTransit[shipment]?.amount = amount
            guard valuation.costedLate.contains(shipment.destination.sku) else { continue }
            valuation.inTransit[shipment]?.units = units
        }
        for (entry, delivery) in zip(deliveries.keys, deliveries.values) where delivery.isOpening {
            for pair in delivery.goods.keys where valuation.unsureOpenings.contains(pair.sku) {
                let name = StoreRecordKey.delivered(by: entry, to: key(pair))
                guard case .cost(.delivered(let left))? = ledger.storeRecord(name) else { continue }
                deliveries[entry]?.goods[pair] = (left.units, left.cost)
            }
        }
        (unsureAverages, unsureLoads, valuation.unsureOpenings) = ([], [], [])
    }

    private func mistake(
        in changes: [LocationID: ValueChange],
        of correction: Correction
    ) -> String? {
        let total = changes.values.reduce(0) { $0 + $1.flow.amount }
        guard correction.total.contains(total) else { return "the total of a correction" }
        var first = correction.firstCosted
        for id in locations.keys {
            let costed = valuation.levels[Pair(correction.sku, id)]?.costed ?? CostedUnits()
            let change = changes[id]
            let after = change?.after.units ?? costed.units
            let added = after - costed.units - (correction.units[id] ?? 0)
            let uncosted = onHand(Pair(correction.sku, id)) - costed.units
            defer { first -= added }
            guard (0...max(0, min(first, uncosted))).contains(added),
                change?.opening ?? 0 == 0 || correction.firstCosted > 0,
                change?.before.amount ?? costed.amount == costed.amount
            else { return "the costed units at \(id)" }
            let parts = change?.parts ?? [0, 0, 0, 0]
            guard parts.reduce(0, +) == (change?.flow.amount ?? 0) + (change?.opening ?? 0) else {
                return "the sum of the parts at \(id)"
            }
            if correction.isOneWay,
                parts.contains(where: { $0 != 0 && $0.signum() != total.signum() })
            {
                return "the sign of a part at \(id)"
            }
            guard let trace = correction.trace else { continue }
            let all = trace.values.reduce(0, +)
            let inTransit: Double = transfers.keys.reduce(0) {
                $0 + (trace[.inTransit($1, to: id)] ?? 0)
            }
            let places: [Double?] = [
                trace[.onHand(id)], inTransit, trace[.sold(id)], trace[.lost(id)],
            ]
            var units = places.map { $0 ?? 0 }
            var found = parts
            if total < 0, change?.after.amount == 0 {
                // Stock is never worth less than nothing, so the cost of sales takes the rest of its part.
                (units[0], units[2]) = (0, units[0] + units[2])
                (found[0], found[2]) = (0, found[0] + found[2])
            }
            let isNear = zip(found, units).allSatisfy { part, units in
                abs(Double(part) - Double(total) * units / all) <= Self.tolerance
            }
            guard isNear else { return "the division at \(id)" }
        }
        return nil
    }
}

extension ValueChange {
    /// The amounts that went to the stock on hand, the stock in transit, the cost of sales and the shrinkage.
    fileprivate var parts: [Int64] {
        [after.amount - before.amount, after.inTransit - before.inTransit, -sales, -losses]
    }
}

extension InMemoryLedgerState {
    /// Returns the accepted rows at a position whose numbers or values the model needs.
    func rowsToFollow(at position: Position) -> [JournalRow] {
        journal.reversed().prefix { $0.position == position }.reversed().filter { row in
            row.outcome?.isRefusal == false
                && (row.kind.mayCorrectCosts
                    || [.setOpeningCost, .changeUnit].contains(row.kind)
                    || [.receive, .returnGoods].contains(row.kind) && !row.movements.isEmpty)
        }
    }
}

extension JournalRow.Kind {
    /// Whether a command of this kind can change the cost of goods that have arrived.
    var mayCorrectCosts: Bool {
        [.reverseDelivery, .correctCost, .bookInvoice, .takeBackInvoice, .updatePurchaseOrder]
            .contains(self)
    }
}
