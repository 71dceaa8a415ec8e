/// A number of units together with their total cost, in minor units of the ledger's cost currency.
package struct CostedUnits: Equatable, Sendable {
    package var units: Quantity
    package var amount: Int64

    package init(units: Quantity = 0, amount: Int64 = 0) {
        self.units = units
        self.amount = amount
    }

    static prefix func - (lot: Self) -> Self { Self(units: -lot.units, amount: -lot.amount) }

    mutating func add(_ other: CostedUnits) {
        units += other.units
        amount = Int64(cappedValue: Int128(amount) + Int128(other.amount))
    }

    /// Removes `quantity` of `total` units, of which these are the costed ones, and returns the costed part.
    ///
    /// The uncosted units go first. The last costed unit takes the remaining amount, so rounding loses nothing.
    mutating func take(_ quantity: Quantity, of total: Quantity) -> CostedUnits {
        let costed = min(units, quantity - max(0, total - units))
        guard costed > 0 else { return CostedUnits() }
        let part = CostedUnits(units: costed, amount: amount.share(costed, of: units))
        units -= part.units
        amount -= part.amount
        return part
    }

    /// These units, or nil if there are none.
    var ifAny: Self? { units > 0 ? self : nil }
    /// These units as a cost for others, or nil if they were free, which says nothing about others.
    var ifKnown: Self? { amount != 0 ? self : nil }

    /// Returns another number of units at the same cost for each.
    package func scaled(to quantity: Quantity) -> CostedUnits {
        CostedUnits(units: quantity, amount: amount.share(quantity, of: units))
    }
}

/// The value of one stock level's goods.
package struct StockValue: Equatable, Sendable {
    /// The largest amount of a level or a movement, which leaves room for their sums in 64 bits.
    package static let amountMax = LedgerLimits.totalMax

    /// The units on hand that have a cost; the rest of the units on hand are uncosted.
    package var units: Quantity = 0
    /// The value of those units, which is negative while they are.
    package var amount: Int64 = 0
    /// The value of the goods that transfers are bringing to the level.
    package var inTransit: Int64 = 0

    package init() {}

    package var total: Int64 { amount + inTransit }
}

/// The moving average cost of one stock level.
///
/// Invariants: a level without an average has no costed units. A level with one has no negative uncosted units, and
/// has negative costed units only if it has no uncosted ones. The amount never has the opposite sign of the units.
public struct LevelValue: Equatable, Sendable {
    package var value = StockValue()
    /// The cost after the last arrival that had one, which prices units that are missing or arrive without a cost.
    package var average: CostedUnits?

    package init() {}

    /// Removes units from a level that has `onHand`, and returns the costed ones among them.
    mutating func remove(_ quantity: Quantity, onHand: Quantity) -> CostedUnits {
        guard let average else { return CostedUnits() }
        var stock = CostedUnits(units: value.units, amount: value.amount)
        let present = min(quantity, max(0, onHand))
        var taken = stock.take(present, of: onHand)
        taken.add(average.scaled(to: quantity - present))
        taken.amount = min(taken.amount, value.amount + StockValue.amountMax)
        value.units -= taken.units
        value.amount -= taken.amount
        return taken
    }

    /// Adds units, of which `lot` are the costed ones, to a level that has `onHand`, and returns the difference.
    ///
    /// Units that make up for negative stock have left already, at an assumed cost. The difference is that assumed
    /// cost less their real one, so the past is never rewritten.
    mutating func add(
        _ quantity: Quantity,
        costing lot: CostedUnits,
        onHand: Quantity,
        updatesAverage: Bool = true
    ) -> Int64 {
        // Units that were missing before the first cost left at no cost.
        if average == nil, lot.units > 0 { value.units = min(0, onHand) }
        let hadStock = value.units > 0
        let missing = max(0, -value.units)
        let filledUncosted = min(missing, quantity - lot.units)
        let filledCosted = min(missing - filledUncosted, lot.units)
        let assumed = (-value.amount).share(filledUncosted + filledCosted, of: missing)
        let difference = assumed - lot.amount.share(filledCosted, of: lot.units)
        let exact = value.amount + lot.amount + difference
        value.units += filledUncosted + lot.units
        value.amount = min(exact, StockValue.amountMax)
        if updatesAverage, lot.units > 0 {
            average = hadStock ? CostedUnits(units: value.units, amount: value.amount) : lot
        }
        return difference - (exact - value.amount)
    }

    /// Removes a lot, as far as the level has it, and any costed units beyond `onHand`; returns what has left.
    mutating func remove(_ lot: CostedUnits, leaving onHand: Quantity) -> CostedUnits {
        var stock = CostedUnits(units: value.units, amount: value.amount)
        var taken = CostedUnits(
            units: min(lot.units, stock.units),
            amount: min(lot.amount, stock.amount)
        )
        if taken.units == stock.units { taken = stock }
        stock.add(-taken)
        taken.add(stock.take(stock.units - onHand, of: stock.units))
        (value.units, value.amount) = (stock.units, stock.amount)
        if stock.units > 0 { average = stock }
        return taken
    }

    /// Changes the value of the costed units on hand, as far as it stays in range, and returns the change.
    mutating func addValue(_ amount: Int64) -> Int64 {
        let added = max(-value.amount, min(amount, StockValue.amountMax - value.amount))
        value.amount += added
        average = CostedUnits(units: value.units, amount: value.amount)
        return added
    }

    /// Changes the average of a level without costed units on hand by `amount` for each `units`.
    mutating func addToAverageIfEmpty(_ amount: Int64, for units: Double) {
        guard value.units <= 0, var cost = average, cost.units > 0 else { return }
        cost.add(CostedUnits(amount: Int64(rounding: Double(amount) * Double(cost.units) / units)))
        cost.amount = max(0, cost.amount)
        average = cost
    }

    /// Counts the units in `new` steps for each whole unit in place of `old`, and returns the difference.
    ///
    /// There is one only if the costed units are less than half of a new step.
    mutating func recount(from old: Quantity, to new: Quantity) -> Int64 {
        value.units = value.units.share(new, of: old, rounding: .nearest)
        average = average.map { cost in
            // In lowest terms, the numbers don't grow with each change.
            let (units, amount) = (
                Int128(cost.units) * Int128(new), Int128(cost.amount) * Int128(old)
            )
            var (divisor, rest) = (units, abs(amount))
            while rest != 0 { (divisor, rest) = (rest, divisor % rest) }
            let lowest = (units: units / max(1, divisor), amount: amount / max(1, divisor))
            let excess = max(
                lowest.units / Int128(LedgerLimits.bucketMax),
                lowest.amount / Int128(StockValue.amountMax)
            )
            return CostedUnits(
                units: Quantity(max(1, lowest.units / (excess + 1))),
                amount: Int64(cappedValue: lowest.amount / (excess + 1))
            )
        }
        let difference = value.units == 0 ? -value.amount : 0
        value.amount += difference
        return difference
    }

    /// Whether an opening cost would change the level, which has `onHand` units.
    func lacksCost(onHand: Quantity) -> Bool { average == nil || onHand != value.units }

    /// Values the uncosted units of a level that has `onHand` at `cost`, and returns them.
    mutating func open(at cost: CostedUnits, onHand: Quantity) -> CostedUnits {
        let hadStock = value.units > 0
        var opened = cost.scaled(to: onHand - value.units)
        opened.amount = min(opened.amount, StockValue.amountMax - value.amount)
        value.units = onHand
        value.amount += opened.amount
        average = hadStock ? CostedUnits(units: value.units, amount: value.amount) : cost
        return opened
    }

    /// Values all costed units at `cost`, and returns the difference.
    mutating func revalue(at cost: CostedUnits) -> Int64 {
        let before = value.amount
        value.amount = cost.scaled(to: value.units).amount
        average = cost
        return value.amount - before
    }
}

extension Int64 {
    /// Returns the value of `part` units if `whole` units are worth this amount, limited to the largest value.
    package func share(_ part: Quantity, of whole: Quantity) -> Int64 {
        share(part, of: whole, rounding: .nearest, limit: StockValue.amountMax)
    }

    fileprivate init(cappedValue exact: Int128) {
        let limit = Int128(StockValue.amountMax)
        self.init(Swift.max(-limit, Swift.min(exact, limit)))
    }
}
