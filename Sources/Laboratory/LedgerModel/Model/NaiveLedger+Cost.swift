import Ledger

/// The model's moving average costs, in minor units of one currency.
struct Valuation: Sendable {
    struct Level {
        /// The units that have a cost, and their value.
        var costed = CostedUnits()
        var average: CostedUnits
    }

    struct Shipment: Hashable {
        let transfer: TransferID
        let destination: NaiveLedger.Pair
    }

    /// The currency that a cost or a priced order has fixed.
    var currency: String?
    /// The levels that have had a cost.
    var levels: [NaiveLedger.Pair: Level] = [:]
    var inTransit: [Shipment: CostedUnits] = [:]
    var flows: [ValueFlow: Int64] = [:]
    var differences: Int64 = 0
    /// The location at which each item last got a cost.
    var lastCosted: [SKU: LocationID] = [:]
    var traces: [SKU: DeliveryTraces] = [:]
    /// The items of which a delivery has got its first cost after it came.
    var costedLate: Set<SKU> = []
    /// The items of which uncosted units went back in a return that names no delivery.
    var returnedUncosted: Set<SKU> = []
    /// The items whose opening costs may have lost units to a delivery in this entry.
    var unsureOpenings: Set<SKU> = []
}

/// Returns `amount × part ÷ whole`, with a half rounded away from zero.
func rounded(_ amount: Int64, times part: Int64, over whole: Int64) -> Int64 {
    let exact = Int128(amount) * Int128(part)
    let size = (2 * abs(exact) + Int128(abs(whole))) / (2 * Int128(abs(whole)))
    return Int64(clamping: size * exact.signum() * Int128(whole.signum()))
}

extension CostedUnits {
    func cost(of count: Quantity) -> Int64 {
        count == 0 ? 0 : rounded(amount, times: count, over: units)
    }

    /// Removes up to `count` units with their share of the amount.
    mutating func take(_ count: Quantity) -> CostedUnits {
        let count = max(0, min(count, units))
        let taken = CostedUnits(units: count, amount: cost(of: count))
        units -= taken.units
        amount -= taken.amount
        return taken
    }

    mutating func put(_ other: CostedUnits) {
        units += other.units
        amount += other.amount
    }
}

/// The model's only ways to change the stock on hand, each of which values the movement.
extension NaiveLedger {
    /// Takes units off the shelf, uncosted ones first, and returns those that had a cost.
    @discardableResult
    mutating func remove(_ units: Quantity, at pair: Pair, as flow: ValueFlow) -> CostedUnits {
        defer { shelves[pair, default: StockLevel()].onHand -= units }
        guard var level = valuation.levels[pair] else { return CostedUnits() }
        let costed = max(0, units - (onHand(pair) - level.costed.units))
        let place: DeliveryTraces.Place =
            switch flow {
            case .transfer: .carried
            case .writeOff, .adjustment: .lost(pair.location)
            default: .sold(pair.location)
            }
        valuation.traces[pair.sku]?.move(
            costed,
            of: level.costed.units,
            from: .onHand(pair.location),
            to: place
        )
        if flow == .purchase { valuation.traces[pair.sku]?.forget() }
        var taken = level.costed.take(costed)
        let missing = costed - taken.units
        let assumed = level.average.cost(of: missing)
        level.costed.put(CostedUnits(units: -missing, amount: -assumed))
        taken.put(CostedUnits(units: missing, amount: assumed))
        valuation.levels[pair] = level
        valuation.flows[flow, default: 0] -= taken.amount
        return taken
    }

    /// Puts units on the shelf, of which those in `lot` have a cost, which becomes part of the average.
    mutating func add(_ units: Quantity, at pair: Pair, costed lot: CostedUnits, as flow: ValueFlow)
    {
        let missing = max(0, -onHand(pair))
        if flow == .transfer {
            valuation.traces[pair.sku]?.move(
                lot.units,
                of: lot.units,
                from: .carried,
                to: .onHand(pair.location)
            )
        }
        if missing > 0 || flow != .transfer && flow != .purchase && lot.units > 0 {
            valuation.traces[pair.sku]?.forget()
        }
        shelves[pair, default: StockLevel()].onHand += units
        valuation.flows[flow, default: 0] += lot.amount
        guard valuation.levels[pair] != nil || lot.units > 0 else { return }
        // Units that went missing before the first cost left at no cost.
        var level =
            valuation.levels[pair] ?? .init(costed: CostedUnits(units: -missing), average: lot)
        let hadStock = level.costed.units > 0
        // The arrival, uncosted units first, replaces the missing units, whose cost was only assumed.
        var debt = CostedUnits(units: missing, amount: -level.costed.amount)
        let assumed = debt.take(units)
        var rest = lot
        let real = rest.take(assumed.units - (units - lot.units))
        valuation.differences += assumed.amount - real.amount
        level.costed.put(assumed)
        level.costed.put(rest)
        if lot.units > 0 { level.average = hadStock ? level.costed : lot }
        valuation.levels[pair] = level
    }

    /// Puts units on the shelf at the average cost, if the level has one.
    mutating func addAtAverage(_ units: Quantity, at pair: Pair, as flow: ValueFlow) {
        guard let average = valuation.levels[pair]?.average else {
            return add(units, at: pair, costed: CostedUnits(), as: flow)
        }
        add(
            units,
            at: pair,
            costed: CostedUnits(units: units, amount: average.cost(of: units)),
            as: flow
        )
        valuation.levels[pair]?.average = average
        if units > 0 { valuation.traces[pair.sku]?.forget() }
    }

    /// Books a delivery without an order, whose lines without a cost in the ledger's currency take the last known one.
    mutating func purchase(_ lines: [StockLine], costing costs: [Money?]) {
        var arrivals = Table<Pair, (units: Quantity, lot: CostedUnits, isStated: Bool)>()
        for (index, line) in lines.enumerated() {
            var arrival = arrivals[line.pair] ?? (0, CostedUnits(), false)
            arrival.units += line.quantity
            if case let cost?? = costs.dropFirst(index).first, isCostCurrency(cost.currency) {
                (valuation.currency, arrival.isStated) = (cost.currency, true)
                arrival.lot.put(CostedUnits(units: line.quantity, amount: cost.amount))
            } else if let rate = lastKnownCost(at: line.pair) {
                arrival.lot.put(
                    CostedUnits(units: line.quantity, amount: rate.cost(of: line.quantity))
                )
            }
            arrivals[line.pair] = arrival
        }
        for (pair, (units, lot, isStated)) in zip(arrivals.keys, arrivals.values) {
            deliver(
                units,
                costed: lot,
                from: .entry(row?.sequence ?? 0, at: pair.location),
                at: pair,
                isStated: isStated
            )
            noteDelivery(of: (units, lot), at: pair)
        }
    }

    /// Puts a supplier's goods on the shelf; `isStated` says that somebody has given their cost.
    mutating func deliver(
        _ units: Quantity,
        costed lot: CostedUnits,
        from source: DeliveryTraces.Source,
        at pair: Pair,
        isStated: Bool
    ) {
        trace(lot, from: source, at: pair)
        add(units, at: pair, costed: lot, as: .purchase)
        noteCost(at: pair, isStated: isStated && lot.units > 0)
    }

    private mutating func trace(
        _ lot: CostedUnits,
        from source: DeliveryTraces.Source,
        at pair: Pair
    ) {
        guard lot.units > 0 else { return }
        valuation.traces[pair.sku, default: DeliveryTraces()].add(
            lot.units,
            from: source,
            at: pair.location
        )
    }

    /// Returns the first average that isn't 0: the level's, that of the level that last got a cost, or any.
    func lastKnownCost(at pair: Pair) -> CostedUnits? {
        let places =
            [pair.location] + [valuation.lastCosted[pair.sku]].compactMap(\.self) + locations.keys
        return places.compactMap { valuation.levels[Pair(pair.sku, $0)]?.average }.first {
            $0.amount != 0
        }
    }

    /// Notes that a level has got a cost, which replaces an earlier location only if somebody has stated it.
    mutating func noteCost(at pair: Pair, isStated: Bool) {
        guard valuation.levels[pair]?.average.amount ?? 0 != 0,
            isStated || valuation.lastCosted[pair.sku] == nil
        else { return }
        valuation.lastCosted[pair.sku] = pair.location
    }

    func isCostCurrency(_ currency: String) -> Bool {
        ["", currency].contains(valuation.currency ?? settings.currency)
    }

    func requireCostCurrency(_ currencies: [String]) throws(Refused) {
        try require(currencies.allSatisfy(isCostCurrency), else: .anyMalformed)
    }

    mutating func set(_ costs: SetOpeningCost) throws(Refused) -> Outcome {
        let pairs = costs.lines.map { Pair($0.sku, $0.location) }
        try requireCostCurrency(costs.lines.map(\.cost.currency))
        try require(pairs, to: .take)
        var changed: [Pair] = []
        for (line, pair) in zip(costs.lines, pairs) {
            let price = CostedUnits(
                units: line.per * stepsPerUnit(of: pair.sku),
                amount: line.cost.amount
            )
            let known = valuation.levels[pair]
            var level = known ?? Valuation.Level(average: price)
            let uncosted = onHand(pair) - level.costed.units
            // An average of 0 is no cost.
            let revalues = costs.revalues || known?.average.amount == 0 && price.amount > 0
            guard known == nil || uncosted != 0 || revalues else { continue }
            let opening = CostedUnits(units: uncosted, amount: price.cost(of: uncosted))
            level.costed.put(opening)
            valuation.flows[.opening, default: 0] += opening.amount
            if revalues {
                let value = price.cost(of: level.costed.units)
                valuation.differences += value - level.costed.amount
                level.costed.amount = value
            }
            let hadStock = known?.costed.units ?? 0 > 0
            level.average = hadStock && !revalues ? level.costed : price
            changed.append(pair)
            valuation.levels[pair] = level
            valuation.currency = line.cost.currency
            noteCost(at: pair, isStated: true)
            noteDelivery(of: (uncosted, opening), at: pair)
            if revalues || uncosted < 0 { valuation.traces[pair.sku]?.forget() }
            trace(opening, from: .entry(row?.sequence ?? 0, at: pair.location), at: pair)
        }
        return .levels(views(changed))
    }
}
