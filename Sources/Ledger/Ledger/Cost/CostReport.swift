/// What each row of a report about costs sums up.
public enum CostGrouping: UInt8, CaseIterable, Sendable {
    case store = 1
    case product = 2
    /// One item at one location.
    case level = 3
    case day = 4

    package var hasItem: Bool { self == .product || self == .level }
    package var hasLocation: Bool { self == .store || self == .level }
}

/// The moment for which stock is valued.
public enum ValueMoment: Equatable, Sendable {
    case position(Position)
    case time(LogTime)
    /// The end of a day in each location's own time zone.
    case endOf(CalendarDate)
}

/// The value of some stock, in minor units of the ledger's cost currency.
public struct StockWorth: Equatable, Sendable {
    /// The units on hand, which are 0 in a sum over several items.
    public var onHand: Quantity = 0
    /// The units on hand that have no cost, which are 0 in a sum over several items.
    public var uncostedUnits: Quantity = 0
    /// The number of stock levels that have uncosted units.
    public var uncostedLevels: Int64 = 0
    /// The value of the units on hand that have a cost.
    public var value: Int64 = 0
    /// The value of the goods that transfers are bringing.
    public var inTransit: Int64 = 0

    public init() {}

    /// Returns the average cost of one whole unit, or nil if no unit has a cost or the cost is too large.
    public func unitCost(_ measure: Measure) -> Int64? {
        let costed = onHand - uncostedUnits
        guard costed != 0 else { return nil }
        return value.share(measure.one * costed.signum(), of: abs(costed)).ifExact
    }
}

/// The flows of value in a period, in minor units of the ledger's cost currency.
///
/// The stock's value changes by `opening + purchases + transfers − costOfSales − shrinkage + differences`.
public struct CostFigures: Equatable, Sendable {
    /// The value that opening costs gave to uncosted stock.
    public var opening: Int64 = 0
    public var purchases: Int64 = 0
    /// The value that was shipped to the locations, less the value that they shipped.
    public var transfers: Int64 = 0
    /// The cost of the goods that were sold, less that of the goods that were returned.
    public var costOfSales: Int64 = 0
    public var writeOffs: Int64 = 0
    /// The value that counts and corrections found missing, which is negative if they found more.
    public var adjustments: Int64 = 0
    public var lostInTransit: Int64 = 0
    /// The corrections from negative stock and revaluations, which are negative if they lowered the value.
    public var differences: Int64 = 0
    /// The net sales of the units that had a cost.
    public var revenue: Int64 = 0
    /// The net sales of the units that had no cost, which `margin` leaves out.
    public var uncostedRevenue: Int64 = 0
    /// The part of `costOfSales` that has no price in the cost currency, which `margin` leaves out.
    public var unpricedCost: Int64 = 0

    public init() {}

    public var margin: Int64 { revenue.minus(costOfSales).plus(unpricedCost) }
    public var shrinkage: Int64 { writeOffs.plus(adjustments).plus(lostInTransit) }
}

/// One row of a report about costs, whose ``CostGrouping`` decides which of the names are set.
public struct CostRow<Figures: Equatable & Sendable>: Equatable, Sendable {
    public var day: CalendarDate?
    /// With an ``ItemGrouping``, the product or the value that the row's items share, which is empty if they have none.
    public var group = ""
    public var sku: SKU?
    /// The item's ``Item/displayName``, or the name of the group.
    public var title = ""
    public var measure = Measure.piece
    public var location: LocationID?
    /// The location's name.
    public var name = ""
    public var figures: Figures

    package init(_ figures: Figures) { self.figures = figures }
}
