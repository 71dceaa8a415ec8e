/// The rules that value goods which move from one location to another.
extension LedgerRules {
    /// Values the goods that travelled with an order, which arrive at the cost with which they left.
    static func valueMovedGoods<State: LedgerRows>(
        of row: JournalRow,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        var carried: [ItemKey: CostedUnits] = [:]
        var shares: [ItemKey: [CostSources.Part]] = [:]
        var changes: [ValueChange] = []
        for move in row.movements where move.onHand < 0 {
            let sent = try change(move.key, &state) { level, change in
                change.flow = -level.remove(-move.onHand, onHand: move.onHandBefore)
            }
            let left = try state.editSources(move.key) { $0.parts.pass(on: -sent.flow.units) }
            shares[move.key.item, default: []].mix(
                left,
                units: -sent.flow.units,
                into: carried[move.key.item]?.units ?? 0
            )
            carried[move.key.item, default: CostedUnits()].add(-sent.flow)
            changes.append(sent)
        }
        for move in row.movements where move.onHand > 0 {
            let lot = carried[move.key.item] ?? CostedUnits()
            let arrived = try change(move.key, &state) { level, change in
                change.flow = lot
                change.difference = level.add(move.onHand, costing: lot, onHand: move.onHandBefore)
            }
            try state.editSources(move.key) {
                $0.parts.take(shares[move.key.item] ?? [], with: arrived)
            }
            changes.append(arrived)
        }
        return changes
    }

    /// Values each line that a transfer's row ships, receives or takes back.
    static func value<State: LedgerRows>(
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
            var transit = try state.transit(key)
            let source = moves[try levelKey(line.sku, transfer.from, &state)]
            if let source, arrival.incoming > 0 {
                changes += try ship(source, to: to, key.sequence, &transit, &state)
            } else {
                let lot = transit.take(-arrival.incoming, of: line.inTransit - arrival.incoming)
                changes += try unload(lot, arrival, key.sequence, returningTo: source, &state)
                if transit.units == 0 {
                    try state.editSources(to) { $0[transit: key.sequence] = [] }
                }
            }
            try state.setTransit(transit, key: key)
        }
        return changes
    }

    private static func ship<State: LedgerRows>(
        _ source: Movement,
        to destination: LevelKey,
        _ transfer: UInt64,
        _ transit: inout CostedUnits,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let sent = try change(source.key, &state) { level, change in
            change.flow = -level.remove(-source.onHand, onHand: source.onHandBefore)
        }
        let units = -sent.flow.units
        let shares = try state.editSources(source.key) { $0.parts.pass(on: units) }
        try state.editSources(destination) { [transit] in
            $0[transit: transfer].mix(shares, units: units, into: transit.units)
            $0.parts.count(shares, sent: units)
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
        _ transfer: UInt64,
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
        let shares = try state.editSources(arrival.key) { sources in
            let (shares, gone) = (sources[transit: transfer], -unloaded.flow.units)
            sources.parts.mix(shares, units: lot.units - gone, into: unloaded.before.units)
            sources.parts.count(
                shares,
                sent: source == nil ? 0 : -gone,
                lost: source == nil ? gone : 0
            )
            return shares
        }
        guard let source else { return [unloaded] }
        let returned = try change(source.key, &state) { level, change in
            change.flow = lot
            change.difference = level.add(source.onHand, costing: lot, onHand: source.onHandBefore)
        }
        try state.editSources(source.key) { $0.parts.take(shares, with: returned) }
        return [unloaded, returned]
    }
}
