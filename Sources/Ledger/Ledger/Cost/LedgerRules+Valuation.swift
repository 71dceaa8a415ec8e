/// The rules that value stock at its moving average cost; only they write the records about costs.
extension LedgerRules {
    /// Values the movements of a row that is about to be appended, unless the ledger has never had a cost.
    static func value<State: LedgerRows>(
        _ row: inout JournalRow,
        _ inputs: [CostInput],
        _ state: inout State
    ) throws(State.Failure) {
        var stored = try state.costTotals()
        if stored == nil, let first = inputs.lazy.compactMap({ $0.currency }).first {
            guard try state.costCurrency() ?? first == first else { return }
            stored = CostTotals(currency: first)
        }
        guard var totals = stored else { return }
        // A fact can't be refused, so its costs in another currency are ignored.
        let inputs = inputs.filter { $0.currency ?? totals.currency == totals.currency }
        if row.kind == .setOpeningCost {
            row.values = try open(inputs, in: row, &state)
        } else if row.kind == .changeUnit {
            row.values = try valueInNewUnit(row, &state)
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

    /// Makes a currency that of all costs, unless the ledger has had a cost.
    static func fixCostCurrency<State: LedgerRows>(
        _ currency: String,
        _ state: inout State
    ) throws(State.Failure) {
        guard try state.costTotals() == nil else { return }
        state.setStoreRecord(.cost(.totals(CostTotals(currency: currency))), key: .costTotals)
    }

    private static func open<State: LedgerRows>(
        _ inputs: [CostInput],
        in row: JournalRow,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        try inputs.map { input throws(State.Failure) in
            let onHand = try state.level(input.key).onHand
            let opened = try change(input.key, &state) { level, change in
                change.flow = level.open(at: input.lot, onHand: onHand)
                if input.revalues { change.difference = level.revalue(at: input.lot) }
            }
            guard input.source != nil else { return opened }
            if input.revalues {
                // No delivery's cost is left in the average.
                try state.editSources(input.key) { $0.parts.mix([], units: 1, into: 0) }
            }
            let origin = CostOrigin(source: .entry(row.sequence), location: input.key.location)
            try follow(opened, from: origin, isStated: true, &state)
            return opened
        }
    }

    private static func valueMovements<State: LedgerRows>(
        of row: JournalRow,
        _ inputs: [CostInput],
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        var known: [LevelKey: CostInput] = [:]
        var changes: [ValueChange] = []
        for input in inputs {
            if let correction = input.correction {
                let move = row.movements.first { $0.key == input.key && $0.onHand != 0 }
                changes += try value(correction, at: input.key, move, &state)
            }
            var joined = known[input.key] ?? input
            if known[input.key] != nil { joined.lot.add(input.lot) }
            joined.currency = joined.currency ?? input.currency
            known[input.key] = joined
        }
        let isShrinkage = row.valueFlow == .writeOff || row.valueFlow == .adjustment
        for move in row.movements where move.onHand != 0 && known[move.key]?.correction == nil {
            let input = known[move.key]
            var former: CostedUnits?
            let changed = try change(move.key, &state) { level, change in
                guard move.onHand > 0 else {
                    change.flow = -level.remove(-move.onHand, onHand: move.onHandBefore)
                    return
                }
                let given = input?.lot ?? CostedUnits()
                change.flow = given
                former = level.average
                // Goods that were sold without a cost come back without one, and a delivery has any known cost already.
                if row.kind != .returnGoods, input?.source == nil, let average = level.average {
                    change.flow.add(average.scaled(to: move.onHand - given.units))
                }
                change.difference = level.add(
                    move.onHand,
                    costing: change.flow,
                    onHand: move.onHandBefore,
                    updatesAverage: given.units > 0
                )
            }
            changes.append(changed)
            if let input, let source = input.source {
                let source = source == .entry(0) ? .entry(row.sequence) : source
                let origin = CostOrigin(source: source, location: move.key.location)
                try follow(changed, from: origin, isStated: input.currency != nil, &state)
                if changed.before.units <= 0, changed.flow.units > 0 {
                    try state.editSources(move.key) { $0.formerAverage = former }
                }
            } else if isShrinkage, changed.flow.units != 0 {
                try state.editSources(move.key) {
                    $0.parts.count($0.parts, lost: -changed.flow.units)
                }
            }
        }
        return changes
    }

    /// Records that the units which a change has brought to its level came from `origin`.
    static func follow<State: LedgerRows>(
        _ change: ValueChange,
        from origin: CostOrigin,
        isStated: Bool,
        _ state: inout State
    ) throws(State.Failure) {
        try state.noteLastCost(at: change.key, isStated: isStated)
        guard change.flow.units > 0 else { return }
        let whole = [CostSources.Part(origin: origin, share: 1)]
        try state.editSources(change.key) { $0.parts.take(whole, with: change) }
    }

    /// Counts the costed units of each level in the item's new unit, which changes no value.
    private static func valueInNewUnit<State: LedgerRows>(
        _ row: JournalRow,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        try row.movements.map { move throws(State.Failure) in
            guard let item = try state.item(move.key.item), let former = item.unitChanges.last
            else {
                preconditionFailure("the item is stored before its row is appended")
            }
            let old = Measure(unit: item.unit, decimals: Int(former.formerDecimals))
            try state.editSources(move.key) { $0 = CostSources() }
            return try change(move.key, &state) { level, change in
                change.difference = level.recount(from: old.one, to: item.measure.one)
            }
        }
    }

    /// Lets `body` change a level's value and explain the change, and stores the result.
    static func change<State: LedgerRows>(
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
        if before.average?.ifKnown == nil, level.average?.ifKnown != nil {
            try state.forgetLackOfCost(of: key.item)
        }
        return change
    }
}

extension Movement {
    var onHandBefore: Quantity { after.onHand - onHand }
}
