/// The sales of one level that had no cost until a correction gave them one, so that their revenue joins the margin.
package struct CostedSales: Equatable, Sendable {
    /// The first and the last of the level's journal rows that sold the units, or took some back.
    package var firstRow: UInt64 = 0
    package var lastRow: UInt64 = 0
    /// The units, which are a share of the uncosted ones in those rows.
    package var units = 0.0
    /// The cost of the units.
    package var cost: Int64 = 0
    /// The cost of further sold units, whose rows are unknown.
    package var untracedCost: Int64 = 0

    /// Adds other sales of the same level and correction, of which at most one has rows.
    mutating func add(_ other: CostedSales) {
        if other.lastRow > 0 { (firstRow, lastRow) = (other.firstRow, other.lastRow) }
        units += other.units
        cost += other.cost
        untracedCost += other.untracedCost
    }
}

/// The rules that give a delivery its first cost, wherever its units have gone without one.
extension LedgerRules {
    private typealias Pool = UncostedTrail.Pool

    static func cost<State: LedgerRows>(
        uncosted lot: CostedUnits,
        of delivery: CostCorrection,
        _ home: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        guard lot.units > 0 else { return [] }
        let trail = try state.trail(of: lot.units, from: delivery, to: home)
        let origin = delivery.origin
        var rest = lot
        var changes: [ValueChange] = []
        // Goods that are still there are whole units. A fraction of a unit can only be a part of those that are gone.
        var gone: [(pool: Pool, untraced: Double)] = []
        var (units, given): (Double, Quantity) = (0, 0)
        for pool in trail.pools where pool.own > 0 {
            if [.sold, .lost, .returned].contains(pool.place) {
                gone.append((pool, 0))
                continue
            }
            units += pool.own
            let wanted = min(lot.units, Quantity(units.rounded())) - given
            given += wanted
            let before = rest.units
            if case .inTransit(let id) = pool.place {
                changes += try cost(wanted, of: &rest, from: origin, in: id, to: pool.key, &state)
            } else if pool.place == .onHand {
                changes += try cost(wanted, of: &rest, from: origin, at: pool.key, &state)
                let found = before - rest.units
                // Without the whole trail, missing units are more likely sold than valued by an unknown opening cost.
                let isValued = trail.isComplete && pool.own - Double(found) > 0.99
                changes += try replaceOpeningCost(
                    of: wanted - found,
                    by: &rest,
                    from: origin,
                    at: pool.key,
                    evenIfUnknown: isValued,
                    &state
                )
            }
            let missing = Double(wanted - (before - rest.units))
            if missing > 0 { gone.append((Pool(key: pool.key, place: .sold), missing)) }
        }
        let all = gone.reduce(0) { $0 + $1.pool.own + $1.untraced }
        var (weight, booked) = (0.0, CostedUnits())
        for (index, (pool, untraced)) in gone.enumerated() {
            weight += pool.own + untraced
            var part = rest
            if index < gone.count - 1 {
                part.units = Int64(rounding: Double(rest.units) * weight / all)
                part.amount = Int64(rounding: Double(rest.amount) * weight / all)
            }
            part.add(-booked)
            booked.add(part)
            // Goods that went back before they had a cost are no purchase.
            guard pool.place != .returned, part != CostedUnits() else { continue }
            var change = try cost(gone: part, from: origin, pool, at: lot, &state)
            if pool.place == .sold {
                var sales = CostedSales(untracedCost: part.amount)
                if let rows = pool.rows {
                    sales = CostedSales(firstRow: rows.lowerBound, lastRow: rows.upperBound)
                    (sales.units, sales.cost) = (pool.own, part.amount)
                } else if trail.isComplete, untraced > 0 {
                    // The unit is a rounding of this delivery's share, and its revenue comes with the other shares.
                    sales = CostedSales(cost: part.amount)
                }
                change.costedSales = sales
            }
            changes.append(change)
        }
        return changes
    }

    /// Gives up to `units` of a lot to a level's uncosted units on hand.
    private static func cost<State: LedgerRows>(
        _ units: Quantity,
        of lot: inout CostedUnits,
        from origin: CostOrigin,
        at key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let uncosted = try state.level(key).onHand - (state.levelValue(key)?.value.units ?? 0)
        let part = lot.take(min(units, uncosted), of: lot.units)
        guard part.units > 0 else { return [] }
        let opened = try change(key, &state) { level, change in
            change.flow = level.open(at: part, onHand: level.value.units + part.units)
        }
        try follow(opened, from: origin, isStated: true, &state)
        return [opened]
    }

    /// Gives up to `units` of a lot to the uncosted units that a transfer is bringing to a level.
    private static func cost<State: LedgerRows>(
        _ units: Quantity,
        of lot: inout CostedUnits,
        from origin: CostOrigin,
        in id: TransferID,
        to level: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let key = StoreRecordKey.transitValue(id, to: level)
        var transit = try state.transit(key)
        let sku = try state.item(level.item)?.firstSKU
        let carried = try state.transfer(id)?.lines.first { $0.sku == sku }?.inTransit ?? 0
        let part = lot.take(min(units, carried - transit.units), of: lot.units)
        guard part.units > 0 else { return [] }
        let whole = [CostSources.Part(origin: origin, share: 1)]
        try state.editSources(level) { [transit] in
            $0[transit: key.sequence].mix(whole, units: part.units, into: transit.units)
            $0.parts.count(whole, sent: part.units)
        }
        let expected = try change(level, &state) { level, change in
            change.flow = part
            change.flow.amount = min(part.amount, StockValue.amountMax - level.value.inTransit)
            level.value.inTransit += change.flow.amount
        }
        transit.add(expected.flow)
        try state.setTransit(transit, key: key)
        return [expected]
    }

    /// Gives up to `units` of a lot to units that an opening cost has valued meanwhile, which turn into a purchase.
    ///
    /// If the level doesn't know its opening cost any more, its average stands for it.
    private static func replaceOpeningCost<State: LedgerRows>(
        of units: Quantity,
        by lot: inout CostedUnits,
        from origin: CostOrigin,
        at key: LevelKey,
        evenIfUnknown: Bool,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        guard units > 0, let average = try state.levelValue(key)?.average else { return [] }
        let opening = try openingCost(at: key, &state)
        guard opening != nil || evenIfUnknown else { return [] }
        let whole = opening?.cost ?? average.scaled(to: units)
        var left = whole
        let old = left.take(units, of: left.units)
        let new = lot.take(old.units, of: lot.units)
        let former = CostOrigin(source: .entry(opening?.entry ?? 0), location: key.location)
        let correction = CostCorrection(origin: former, before: whole, after: whole)
        let places = try whereabouts(of: correction, key, &state)
        var changes = try spread(new.amount - old.amount, of: correction, over: places, &state)
        changes.append(
            try change(key, &state) { _, change in
                (change.flow.amount, change.opening) = (old.amount, -old.amount)
            }
        )
        guard let opening else { return changes }
        state.setDelivered(
            DeliveredUnits(units: left.units, cost: left),
            by: opening.entry,
            to: key
        )
        let fraction = Double(old.units) / Double(whole.units)
        let shares = [CostSources.Part(origin: origin, share: 1)]
        for level in places.map({ $0.key }).withoutRepeats {
            try state.editSources(level) { $0.replace(fraction, of: former, with: shares) }
        }
        return changes
    }

    /// Returns the oldest opening cost that is part of a level's average, with the units that it still values.
    private static func openingCost<State: LedgerRows>(
        at key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> (entry: UInt64, cost: CostedUnits)? {
        let location = try names(of: key, &state).location
        for part in try state.costSources(key).parts where part.origin.location == key.location {
            guard case .entry(let entry) = part.origin.source,
                let row = try state.delivery(entry, at: location), row.kind == .setOpeningCost,
                let cost = try state.delivered(by: row, to: key)?.cost.ifAny
            else { continue }
            return (entry, cost)
        }
        return nil
    }

    /// Books the cost of units that were sold or lost; `rate` becomes the average of a level that has none.
    private static func cost<State: LedgerRows>(
        gone part: CostedUnits,
        from origin: CostOrigin,
        _ pool: Pool,
        at rate: CostedUnits,
        _ state: inout State
    ) throws(State.Failure) -> ValueChange {
        let isLost = pool.place == .lost
        let onHand = try state.level(pool.key).onHand
        let booked = try change(pool.key, &state) { level, change in
            change.flow.amount = part.amount
            if isLost { change.losses = -part.amount } else { change.sales = -part.amount }
            // A level with an average can't have negative uncosted units.
            if level.average == nil, onHand >= 0 { level.average = rate }
        }
        try state.editSources(pool.key) { sources in
            let whole = [CostSources.Part(origin: origin, share: 1)]
            sources.parts.count(whole, sent: part.units, lost: isLost ? part.units : 0)
            if !isLost, part.units > 0 { sources.soldUncosted.add(part) }
        }
        return booked
    }
}
