/// Says that the booked units of a delivery now have another cost, or are fewer.
struct CostCorrection {
    var origin: CostOrigin
    var before: CostedUnits
    var after: CostedUnits
    /// The journal rows that brought the units without an order.
    var entries: [UInt64] = []
}

/// Where some of a delivery's units are now.
struct Whereabouts {
    enum Place: Equatable {
        case onHand
        case inTransit(transfer: UInt64)
        case lost
        case sold
    }

    var key: LevelKey
    var place: Place
    var units: Double
}

/// The rules that value reversed deliveries and corrected costs, as if the right entry had been booked at first.
extension LedgerRules {
    /// Values a correction of the delivery to `home`, from which `move` may have taken units.
    static func value<State: LedgerRows>(
        _ correction: CostCorrection,
        at home: LevelKey,
        _ move: Movement?,
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let (before, after) = (correction.before, correction.after)
        let places = try whereabouts(of: correction, home, &state)
        var changes: [ValueChange]
        if let move {
            changes = try reverse(correction, move, places, &state)
        } else {
            let known = after.scaled(to: before.units)
            changes = try spread(known.amount - before.amount, of: correction, over: places, &state)
            var rest = after
            rest.add(-known)
            changes += try cost(uncosted: rest, of: correction, home, &state)
        }
        return changes.merged
    }

    /// Takes units out at the cost with which they came.
    ///
    /// Units that left meanwhile took an average that included the reversed ones. So the reversed units first get the
    /// average of the level's other units, which corrects those that left, and then leave at that average.
    private static func reverse<State: LedgerRows>(
        _ correction: CostCorrection,
        _ move: Movement,
        _ places: [Whereabouts],
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        var taken = correction.before
        taken.add(-correction.after)
        let stock = try state.levelValue(move.key)?.value ?? StockValue()
        let all = places.reduce(0) { $0 + $1.units }
        let present = places.reduce(0) {
            $0 + ($1.key == move.key && $1.place == .onHand ? $1.units : 0)
        }
        let fraction = all > 0 ? present / all : 0
        let others = Double(stock.units) - fraction * Double(taken.units)
        let worth = max(0, Double(stock.amount) - fraction * Double(taken.amount))
        // Less than half a unit is a rounding error: there are no other units.
        let average =
            others < 0.5 ? taken.amount : Int64(rounding: worth / others * Double(taken.units))
        let sources = try state.costSources(move.key)
        var changes = try spread(average - taken.amount, of: correction, over: places, &state)
        changes.append(
            try change(move.key, &state) { level, change in
                let removed = level.remove(
                    CostedUnits(units: taken.units, amount: average),
                    leaving: move.after.onHand
                )
                // Units of an uncosted delivery that have got a cost since leave at the level's average.
                let extra = removed.units > taken.units ? removed.amount - average : 0
                change.flow = CostedUnits(units: -removed.units, amount: -average - extra)
                change.sales = average + extra - removed.amount
                // A cost that was nothing but a mistake must not price later deliveries.
                if level.value.units == 0, correction.after.units == 0, removed.units > 0 {
                    level.average = sources.formerAverage
                }
            }
        )
        guard taken.units > 0 else { return changes }
        // The shares follow the value: wherever the reversed units were, they have become the level's other units.
        let (origin, reversed) = (
            correction.origin, Double(taken.units) / Double(correction.before.units)
        )
        let isFollowed = sources.parts.contains { $0.origin == origin }
        var shares = [CostSources.Part(origin: origin, share: 1)]
        if others >= 0.5 {
            shares = sources.parts.map { part in
                let kept = part.share * (part.origin == origin ? 1 - reversed : 1)
                return CostSources.Part(
                    origin: part.origin,
                    share: min(1, kept * Double(stock.units) / others)
                )
            }
        }
        for key in places.map({ $0.key }).withoutRepeats {
            try state.editSources(key) { sources in
                sources.replace(reversed, of: origin, with: shares)
                if key == move.key {
                    sources.parts.mix(shares, units: others >= 0.5 ? 1 : 0, into: 0)
                    sources.parts.count(shares, sent: isFollowed ? -taken.units : 0)
                }
                if correction.after.units == 0 { sources.parts.removeAll { $0.origin == origin } }
            }
        }
        return changes
    }

    /// Returns where the units of a delivery are, which add up to at least its units.
    static func whereabouts<State: LedgerRows>(
        of correction: CostCorrection,
        _ home: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> [Whereabouts] {
        var places: [Whereabouts] = []
        var untraced = Double(correction.before.units)
        func add(
            _ key: LevelKey,
            _ place: Whereabouts.Place,
            _ units: Double,
            of rest: inout Double
        ) {
            let part = max(0, min(units, rest))
            rest -= part
            // Less than this is a rounding error.
            if part > 1e-9 { places.append(Whereabouts(key: key, place: place, units: part)) }
        }
        for key in state.levels(of: home.item) {
            let sources = try state.costSources(key)
            guard let part = sources.parts.first(where: { $0.origin == correction.origin }) else {
                continue
            }
            var rest = max(0, part.units)
            untraced -= rest
            add(key, .lost, part.lost, of: &rest)
            for transit in sources.transits {
                let units = try state.transit(.transitValue(transit.transfer, to: key)).units
                let share = transit.parts[correction.origin].share
                add(key, .inTransit(transfer: transit.transfer), share * Double(units), of: &rest)
            }
            let onHand = try state.levelValue(key)?.value.units ?? 0
            add(key, .onHand, part.share * Double(onHand), of: &rest)
            add(key, .sold, rest, of: &rest)
        }
        // Units that no level follows are among those of unknown origin at the delivery's level, as far as those suffice.
        let unknown = try state.costSources(home).parts.reduce(1) { $0 - $1.share }
        let onHand = try state.levelValue(home)?.value.units ?? 0
        add(home, .onHand, unknown * Double(onHand), of: &untraced)
        add(home, .sold, untraced, of: &untraced)
        return places
    }

    /// Divides a change of cost among the places in proportion to their units, so that the parts add up exactly.
    static func spread<State: LedgerRows>(
        _ amount: Int64,
        of correction: CostCorrection,
        over places: [Whereabouts],
        _ state: inout State
    ) throws(State.Failure) -> [ValueChange] {
        let all = places.reduce(0) { $0 + $1.units }
        var revisions: [(key: LevelKey, revision: CostRevision)] = []
        for found in places where found.place == .sold && amount != 0 {
            guard let average = try state.levelValue(found.key)?.average else { continue }
            let share = try state.costSources(found.key).parts[correction.origin].share
            let change = Double(amount) / all
            revisions.append(
                (
                    found.key,
                    CostRevision(of: correction.before, by: change, share: share, in: average)
                )
            )
        }
        var (units, given): (Double, Int64) = (0, 0)
        var changes: [ValueChange] = []
        for (index, found) in places.enumerated() {
            units += found.units
            let isLast = index == places.count - 1
            let part = (isLast ? amount : Int64(rounding: Double(amount) * units / all)) - given
            given += part
            guard part != 0 else { continue }
            var carried: Int64 = 0
            if case .inTransit(let transfer) = found.place {
                let key = StoreRecordKey.transitValue(transfer, to: found.key)
                var transit = try state.transit(key)
                let total = try state.levelValue(found.key)?.value.inTransit ?? 0
                carried = max(-transit.amount, min(part, StockValue.amountMax - total))
                transit.amount += carried
                try state.setTransit(transit, key: key)
            }
            changes.append(
                try change(found.key, &state) { level, change in
                    change.flow.amount = part
                    switch found.place {
                    case .onHand: change.sales = level.addValue(part) - part
                    case .inTransit:
                        level.value.inTransit += carried
                        change.sales = carried - part
                    case .lost: change.losses = -part
                    case .sold:
                        change.sales = -part
                        // The average of a level that has sold out still prices units that come without a cost.
                        level.addToAverageIfEmpty(part, for: found.units)
                    }
                }
            )
        }
        for (key, revision) in revisions {
            try state.editSources(key) { $0.revisions.append(revision) }
        }
        return changes
    }
}

extension [ValueChange] {
    /// The changes with those of one level joined into one.
    fileprivate var merged: [ValueChange] {
        var joined: [ValueChange] = []
        var indices: [LevelKey: Int] = [:]
        for change in self {
            guard let index = indices[change.key] else {
                indices[change.key] = joined.count
                joined.append(change)
                continue
            }
            joined[index].after = change.after
            joined[index].flow.add(change.flow)
            joined[index].sales += change.sales
            joined[index].losses += change.losses
            joined[index].opening += change.opening
            joined[index].costedSales.add(change.costedSales)
        }
        return joined
    }
}

extension Int64 {
    /// Rounds an amount, and limits it to the largest value.
    init(rounding amount: Double) {
        let limit = Double(StockValue.amountMax)
        self.init(Swift.max(-limit, Swift.min(amount.rounded(), limit)))
    }
}
