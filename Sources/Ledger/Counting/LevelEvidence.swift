/// What the journal says about how far one stock level can be trusted.
///
/// Quantities are in whole units of the item, such as pieces or kilograms, and times in seconds since 1970.
package struct LevelEvidence: Equatable, Sendable {
    /// A point in a store's life.
    package struct Moment: Sendable {
        package var time: Int64
        /// The number of lines that the store has sold so far.
        ///
        /// Waits for a sale are measured by this clock, which stands still while the store is closed or offline, and
        /// runs faster in a busy season.
        package var storeSales: Int64

        package init(time: Int64, storeSales: Int64) {
            (self.time, self.storeSales) = (time, storeSales)
        }
    }

    /// What the ledger shows of a level.
    package struct Stock: Equatable, Sendable {
        package var onHand: Double
        /// The units on hand that are neither damaged nor reported missing.
        package var usable: Double

        package init(onHand: Double, usable: Double) {
            (self.onHand, self.usable) = (onHand, usable)
        }
    }

    /// The time after a count in which a sale may be of goods that its customer had already taken from the shelf.
    private static let carryingSeconds: Int64 = 15 * 60
    /// The weight that the earlier sales keep at each new one, so that the rate follows the last twenty or so.
    private static let memory = 0.95
    /// The time after its last movement for which a level without stock still belongs to its store's assortment.
    private static let emptySecondsMax: Int64 = 90 * 86_400

    package var stock = Stock(onHand: 0, usable: 0)
    /// The time of the last count, or 0 if there was none.
    package var counted: Int64 = 0
    /// The time of the level's first movement or count.
    package var first: Int64
    /// The time at which its stock last changed.
    package var moved: Int64
    /// The last time at which no unit can have been missing: a count, or the sale of the last unit that the ledger had.
    package var proven: Int64
    /// The units that were sold, and those that arrived, since then.
    package var sold = 0.0
    package var received = 0.0
    /// Whether the last count found too little.
    package var wasShort = false
    /// A sign that the ledger is wrong, which only a count clears.
    package var doubt: CountReason?
    /// The recent sales, their units, and the store's sales while this item waited for them with stock.
    package var sales = 0.0
    package var salesUnits = 0.0
    package var waited = 0.0
    /// The store's sales while the item had stock, since it was last sold or counted and up to ``storeSales``.
    package var quiet: Int64 = 0
    /// The store's sales when the level last changed.
    package var storeSales: Int64 = 0

    package init(first: Int64) { (self.first, moved, proven) = (first, first, first) }

    /// Whether the store still carries the item; one that has just sold out may well have units left.
    package func isCarried(at time: Int64) -> Bool {
        stock.onHand != 0 || time - moved <= Self.emptySecondsMax
    }

    /// Records any change of the stock other than a count.
    package mutating func move(to after: Stock, isSale: Bool, at now: Moment) {
        let change = after.onHand - stock.onHand
        advance(to: after, at: now)
        if isSale {
            sold += max(0, -change)
            sales = Self.memory * sales + 1
            salesUnits = Self.memory * salesUnits + max(0, -change)
            waited = Self.memory * waited + Double(quiet)
            quiet = 0
            if after.usable <= 0 { prove(at: now) }
            if wasShort, now.time - counted < Self.carryingSeconds { suspect(.soldAfterCount) }
        } else {
            received += max(0, change)
        }
        if after.onHand < 0 { suspect(.negative) }
    }

    /// Notes a sign that the ledger is wrong; the first sign since the last count stays.
    package mutating func suspect(_ reason: CountReason) { doubt = doubt ?? reason }

    /// Records a count, with or without a difference.
    package mutating func count(finding after: Stock, at now: Moment) {
        wasShort = after.onHand < stock.onHand
        advance(to: after, at: now)
        // If the goods were there, the wait shows that demand has fallen. Otherwise it says nothing about demand.
        if after.usable > 0 { waited += Double(quiet) }
        (counted, quiet, doubt) = (max(counted, now.time), 0, nil)
        prove(at: now)
    }

    /// Returns the store's sales while the item had stock, since it was last sold or counted.
    func quiet(until now: Moment) -> Int64 {
        quiet + (stock.usable > 0 ? max(0, now.storeSales - storeSales) : 0)
    }

    private mutating func prove(at now: Moment) {
        (proven, sold, received) = (max(proven, now.time), 0, 0)
    }

    private mutating func advance(to after: Stock, at now: Moment) {
        (quiet, storeSales) = (quiet(until: now), now.storeSales)
        if after != stock { moved = max(moved, now.time) }
        stock = after
    }
}
