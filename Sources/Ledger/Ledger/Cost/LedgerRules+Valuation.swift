/// A cost that a command's rule has found, which is applied when the command's journal row is appended.
struct CostInput {
    var key: LevelKey
    /// The units that arrive with their cost, or for an opening cost, any number of units with theirs.
    var lot: CostedUnits
    /// The currency, or nil for goods that come back at a cost that the ledger recorded itself.
    var currency: String?
    var revalues = false
}

extension PendingLevels {
    /// Records the total cost of units that the command adds to a level's stock on hand.
    mutating func purchase(_ units: Quantity, at key: LevelKey, costing cost: Money) {
        guard units > 0 else { return }
        let lot = CostedUnits(units: units, amount: cost.amount)
        costs.append(CostInput(key: key, lot: lot, currency: cost.currency))
    }
}

/// The rules that value stock at its moving average cost; only they write the records about costs.
extension LedgerRules {
    /// Values the movements of a row that is about to be appended, unless the ledger has never had a cost.
    static func value<State: LedgerRows>(
        _ row: inout JournalRow,
        _ inputs: [CostInput],
        _ state: inout State
    ) throws(State.Failure) {
        let first = inputs.first?.currency.map { CostTotals(currency: $0) }
        guard var totals = try state.costTotals() ?? first else { return }
        // A fact can't be refused, so its costs in another currency are ignored.
        let inputs = inputs.filter { $0.currency ?? totals.currency == totals.currency }
        if row.kind == .setOpeningCost {
            row.values = try open(inputs, &state)
        } else if row.kind == .moveOrder || row.kind == .decideOrder {
            row.values = try valueMovedGoods(of: row, &state)
        } else if let transfer = row.transfer {
            row.values = try value(transfer, in: row, &state)
        } else {
            row.values = try valueMovements(of: row, inputs, &state)
        }
        guard !row.values.isEmpty else { return }
        totals.add(row)
        state.setStoreRecord(.cost(.totals(totals)), key: .costTotals)
    }

    /// Returns the refusal for a cost that is not in the ledger's cost currency.
    static func refusal<State: LedgerRows>(
        ofCostIn currency: String,
        field: String,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        guard let own = try state.costCurrency(), own != currency else { return nil }
        let text =
            "must be \(own), the currency of all costs in this ledger; convert the costs to it"
        return .malformed(FieldViolation(field: field, description: text))
    }

    private static func open<State: LedgerRows>(
        _ inputs: [CostInput],
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        try inputs.map { input throws(State.Failure) in
            let onHand = try state.level(input.key).onHand
            return try change(input.key, &state) { level, change in
                change.flow = level.open(at: input.lot, onHand: onHand)
                if input.revalues { change.difference = level.revalue(at: input.lot) }
            }
        }
    }

    private static func valueMovements<State: LedgerRows>(
        of row: JournalRow,
        _ inputs: [CostInput],
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        var known: [LevelKey: CostedUnits] = [:]
        for input in inputs { known[input.key, default: CostedUnits()].add(input.lot) }
        return try row.movements.filter { $0.onHand != 0 }.map { move throws(State.Failure) in
            try change(move.key, &state) { level, change in
                guard move.onHand > 0 else {
                    change.flow = -level.remove(-move.onHand, onHand: move.onHandBefore)
                    return
                }
                let given = known[move.key] ?? CostedUnits()
                change.flow = given
                // Goods that were sold without a cost come back without one.
                if row.kind != .returnGoods, let average = level.average {
                    change.flow.add(average.scaled(to: move.onHand - given.units))
                }
                change.difference = level.add(
                    move.onHand,
                    costing: change.flow,
                    onHand: move.onHandBefore,
                    updatesAverage: given.units > 0
                )
            }
        }
    }

    /// Values the goods that travelled with an order, which arrive at the cost with which they left.
    private static func valueMovedGoods<State: LedgerRows>(
        of row: JournalRow,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        var carried: [ItemKey: CostedUnits] = [:]
        var changes: [ValueChange] = []
        for move in row.movements where move.onHand < 0 {
            let sent = try change(move.key, &state) { level, change in
                change.flow = -level.remove(-move.onHand, onHand: move.onHandBefore)
            }
            carried[move.key.item, default: CostedUnits()].add(-sent.flow)
            changes.append(sent)
        }
        for move in row.movements where move.onHand > 0 {
            let lot = carried[move.key.item] ?? CostedUnits()
            let arrived = try change(move.key, &state) { level, change in
                change.flow = lot
                change.difference = level.add(move.onHand, costing: lot, onHand: move.onHandBefore)
            }
            changes.append(arrived)
        }
        return changes
    }

    /// Values each line that a transfer's row ships, receives or takes back.
    private static func value<State: LedgerRows>(
        _ transfer: Transfer,
        in row: JournalRow,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let moves = Dictionary(row.movements.map { ($0.key, $0) }) { first, _ in first }
        var changes: [ValueChange] = []
        for line in transfer.lines {
            let to = try levelKey(line.sku, transfer.to, &state)
            guard let arrival = moves[to], arrival.incoming != 0 else { continue }
            let key = StoreRecordKey.transitValue(transfer.id, to: to)
            let record = try state.storeRecord(key)
            var transit = CostedUnits()
            if case .cost(.transit(let units, let amount))? = record {
                transit = CostedUnits(units: units, amount: amount)
            }
            let source = moves[try levelKey(line.sku, transfer.from, &state)]
            if let source, arrival.incoming > 0 {
                changes += try ship(source, to: to, &transit, &state)
            } else {
                let lot = transit.take(-arrival.incoming, of: line.inTransit - arrival.incoming)
                changes += try unload(lot, arrival, returningTo: source, &state)
            }
            if transit.units > 0 {
                let rest = CostRecord.transit(units: transit.units, amount: transit.amount)
                state.setStoreRecord(.cost(rest), key: key)
            } else if record != nil {
                state.setStoreRecord(nil, key: key)
            }
        }
        return changes
    }

    private static func ship<State: LedgerRows>(
        _ source: Movement,
        to destination: LevelKey,
        _ transit: inout CostedUnits,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let sent = try change(source.key, &state) { level, change in
            change.flow = -level.remove(-source.onHand, onHand: source.onHandBefore)
        }
        let expected = try change(destination, &state) { level, change in
            change.flow = -sent.flow
            let carried = min(change.flow.amount, StockValue.amountMax - level.value.inTransit)
            change.difference = carried - change.flow.amount
            level.value.inTransit += carried
            transit.add(CostedUnits(units: change.flow.units, amount: carried))
        }
        return [sent, expected]
    }

    /// Takes goods out of transit, onto the destination's shelf or, after a cancellation, back to the source's.
    private static func unload<State: LedgerRows>(
        _ lot: CostedUnits,
        _ arrival: Movement,
        returningTo source: Movement?,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let unloaded = try change(arrival.key, &state) { level, change in
            level.value.inTransit -= lot.amount
            var arrived = lot
            change.flow = -arrived.take(-arrival.incoming - arrival.onHand, of: -arrival.incoming)
            change.difference = level.add(
                arrival.onHand,
                costing: arrived,
                onHand: arrival.onHandBefore
            )
        }
        guard let source else { return [unloaded] }
        let returned = try change(source.key, &state) { level, change in
            change.flow = lot
            change.difference = level.add(source.onHand, costing: lot, onHand: source.onHandBefore)
        }
        return [unloaded, returned]
    }

    /// Lets `body` change a level's value and explain the change, and stores the result.
    private static func change<State: LedgerRows>(
        _ key: LevelKey,
        _ state: inout State,
        _ body: (inout LevelValue, inout ValueChange) -> Void
    ) throws(State.Failure) -> ValueChange {
        let before = try state.levelValue(key) ?? LevelValue()
        var level = before
        var change = ValueChange(key: key, before: before.value, after: before.value)
        body(&level, &change)
        change.after = level.value
        if level != before { state.setStoreRecord(.cost(.level(level)), key: .levelValue(key)) }
        return change
    }
}

extension Movement {
    fileprivate var onHandBefore: Quantity { after.onHand - onHand }
}
