package import Ledger
import LedgerDatabase

/// Selects stock levels by their sellable units.
package enum LevelFilter: String, CaseIterable, Sendable {
    /// Some units are left, but no more than the level's minimum, or without one, ``lowMax`` or the safety stock.
    case low
    /// The level has a minimum and has reached it, whether or not any units are left.
    case atMinimum = "at_minimum"
    case soldOut = "sold_out"
    /// The units on hand are below zero, which only a count can fix.
    case negative
    case inStock = "in_stock"

    /// The largest number of whole units that is low without a safety stock.
    package static let lowMax: Quantity = 5

    /// The measure with the smallest steps, with which `low` matches every level that is low in its own measure.
    static let finestMeasure = Measure(unit: "", decimals: Measure.decimalsMax)

    package func matches(_ level: StockLevel, in measure: Measure, minimum: Quantity? = nil) -> Bool
    {
        switch self {
        case .low:
            level.sellable > 0
                && level.sellable <= minimum
                    ?? max(measure.steps(wholeUnits: Self.lowMax), level.safetyStock)
        case .atMinimum: minimum.map { level.sellable <= $0 } ?? false
        case .soldOut: level.sellable <= 0
        case .negative: level.onHand < 0
        case .inStock: level.sellable > 0
        }
    }

    /// Whether the filter finds goods to reorder, and so skips archived items and closed locations.
    var findsShortages: Bool { usesMinimum || self == .soldOut }

    var usesMinimum: Bool { self == .low || self == .atMinimum }

    /// The SQL from the table's name to the first condition, for the rows that have to be scanned.
    var source: String {
        switch self {
        case .soldOut, .negative: "level INDEXED BY level_sold_out WHERE \(Schema.isSoldOut)"
        case .low, .inStock: "level WHERE 1"
        case .atMinimum: "\(ReorderPointScan.keys) WHERE 1"
        }
    }

    /// Returns the SQL condition that selects the candidates among the rows of ``source``, except by their minimum.
    ///
    /// A measured level is a candidate for `low` if it could be low in the finest measure.
    func condition(hasMeasuredItems: Bool) -> String {
        let sellable = "on_hand - reserved - unavailable"
        let isMeasured = "level.key & 4294967295 IN (\(DatabaseReader.measuredItemsQuery))"
        let measuredMax = Self.finestMeasure.steps(wholeUnits: Self.lowMax)
        let lowMax =
            hasMeasuredItems
            ? "iif(\(isMeasured), \(measuredMax), \(Self.lowMax))" : "\(Self.lowMax)"
        let isActive =
            "(SELECT state FROM item WHERE item.key = level.key & 4294967295) = \(Item.State.active.rawValue)"
        return switch self {
        case .low: "\(sellable) BETWEEN 1 AND max(\(lowMax), safety_stock) AND \(isActive)"
        case .atMinimum: "0"
        case .soldOut: isActive
        case .negative: "on_hand < 0"
        case .inStock: "\(sellable) > 0"
        }
    }
}
