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

    var currency: String?
    /// The levels that have had a cost.
    var levels: [NaiveLedger.Pair: Level] = [:]
    var inTransit: [Shipment: CostedUnits] = [:]
    var flows: [ValueFlow: Int64] = [:]
    var differences: Int64 = 0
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

    /// Puts units on the shelf, of which those that are not in `lot` take the average cost.
    mutating func addAtAverage(
        _ units: Quantity,
        at pair: Pair,
        except lot: CostedUnits = CostedUnits(),
        as flow: ValueFlow
    ) {
        guard let average = valuation.levels[pair]?.average else {
            return add(units, at: pair, costed: lot, as: flow)
        }
        let all = CostedUnits(
            units: units,
            amount: lot.amount + average.cost(of: units - lot.units)
        )
        add(units, at: pair, costed: all, as: flow)
        if lot.units == 0 { valuation.levels[pair]?.average = average }
    }

    /// Adds the lines of a delivery to one level; a cost in another currency than the ledger's is ignored.
    mutating func purchase(_ lines: [(units: Quantity, cost: Money?)], at pair: Pair) {
        var lot = CostedUnits()
        for case (let units, let cost?) in lines where units > 0 {
            valuation.currency = valuation.currency ?? cost.currency
            guard valuation.currency == cost.currency else { continue }
            lot.put(CostedUnits(units: units, amount: cost.amount))
        }
        addAtAverage(lines.reduce(0) { $0 + $1.units }, at: pair, except: lot, as: .purchase)
    }

    func requireCostCurrency(_ currencies: [String]) throws(Refused) {
        let fixed = valuation.currency ?? currencies.first
        try require(currencies.allSatisfy { $0 == fixed }, else: .anyMalformed)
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
            guard known == nil || uncosted != 0 || costs.revalues else { continue }
            let opening = CostedUnits(units: uncosted, amount: price.cost(of: uncosted))
            level.costed.put(opening)
            valuation.flows[.opening, default: 0] += opening.amount
            if costs.revalues {
                let value = price.cost(of: level.costed.units)
                valuation.differences += value - level.costed.amount
                level.costed.amount = value
            }
            let hadStock = known?.costed.units ?? 0 > 0
            level.average = hadStock && !costs.revalues ? level.costed : price
            changed.append(pair)
            valuation.levels[pair] = level
            valuation.currency = line.cost.currency
        }
        return .levels(views(changed))
    }
}
