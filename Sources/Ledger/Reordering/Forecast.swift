/// The sums of one stock level's sales over the last ``SalesHistory/window`` whole days.
package struct SalesHistory: Equatable, Sendable {
    /// The number of days that a forecast looks back, in whole weeks so that each weekday counts equally.
    package static let window: Int64 = 56
    /// The age in days from which a level has a forecast.
    package static let ageMin: Int64 = 7
    /// The number of sales from which the rate on the days with stock is believed in full.
    package static let credibleSales = 5.0

    /// The number of the window's days since the level first had stock.
    package var age: Int64
    /// The time without stock within those days, in days.
    package var daysOut = 0.0
    private var units = 0.0
    private var squares = 0.0
    private var sellingDays = 0.0
    private var sales = 0.0

    package init(age: Int64) { self.age = age }

    /// Adds the units that were sold on one day and not returned, and the number of sales that had them.
    package mutating func add(day units: Int64, sales: Int64) { count(units, sales, weight: 1) }

    /// Removes a day that has left the window.
    package mutating func remove(day units: Int64, sales: Int64) { count(units, sales, weight: -1) }

    private mutating func count(_ sold: Int64, _ times: Int64, weight: Double) {
        guard sold > 0 else { return }
        units += weight * Double(sold)
        squares += weight * Double(sold) * Double(sold)
        sellingDays += weight
        sales += weight * Double(max(1, times))
    }

    /// The demand on a day with stock, or nil if the history says too little.
    ///
    /// No sales mean no demand only if the item was on the shelf for the whole window. A few sales in a few days may be
    /// luck, so the days are a credibility-weighted mean of those with stock and the whole window, by the square-root
    /// rule: the first have the weight √(sales / ``credibleSales``), up to 1.
    package var forecast: Forecast? {
        // There are never fewer days than days with a sale, or a delivery that sold out in a minute would imply a huge rate.
        let days = max(Double(age) - daysOut, sellingDays)
        guard age >= Self.ageMin, units > 0 || days >= Double(Self.window) else { return nil }
        let credibility = min(1, sales / Self.credibleSales).squareRoot()
        let spread = days + (1 - credibility) * max(0, Double(Self.window) - days)
        let mean = units / spread
        // The mean comes from the same days, so their scatter around it is too small (Bessel's correction).
        let correction = spread / max(1, spread - 1)
        return Forecast(
            dailyDemand: mean,
            variance: max(0, squares / spread - mean * mean) * correction,
            sold: Int64(exactly: units) ?? .max,
            daysInStock: days,
            days: spread
        )
    }
}

/// The expected demand for one item at one location.
package struct Forecast: Equatable, Sendable {
    package var dailyDemand: Double
    /// The variance of one day's demand.
    package var variance: Double
    /// The forecast rests on these units, which were sold in `daysInStock` days.
    package var sold: Int64
    package var daysInStock: Double
    /// The days over which `sold` is spread, which exceed `daysInStock` if there were few sales.
    package var days: Double

    /// Returns the minimum that lasts until a delivery at the goal's service level, and the maximum that adds its cover.
    ///
    /// Both are rounded up to multiples of `unit`, the quantity of one whole unit.
    package func bounds(leadDays: Int64, _ goal: ReorderGoal, unit: Int64 = 1) -> StockBounds {
        // Stock can reach the minimum just after the daily check, so it must last one day longer than the lead time.
        let days = Double(leadDays + 1)
        let minimum = dailyDemand * days + goal.safetyFactor * (variance * days).squareRoot()
        func rounded(_ quantity: Double) -> Int64 {
            let units = (quantity / Double(unit)).rounded(.up)
            return Int64(min(units, Double(StockBounds.quantityMax / unit))) * unit
        }
        let (low, cover) = (rounded(minimum), rounded(dailyDemand * Double(goal.coverDays)))
        return StockBounds(minimum: low, maximum: min(low + cover, StockBounds.quantityMax))
    }
}

/// The quantity at or below which a level is refilled, and the quantity to which it is refilled.
package struct StockBounds: Equatable, Sendable {
    /// The largest quantity that is suggested, which is the largest that a command's line accepts.
    package static let quantityMax: Int64 = 1_000_000_000

    package var minimum: Int64
    package var maximum: Int64

    package init(minimum: Int64, maximum: Int64) {
        self.minimum = minimum
        self.maximum = maximum
    }
}

/// The buyer's choices, from which minimums and maximums are suggested.
package struct ReorderGoal: Equatable, Sendable {
    /// The service levels in percent, each with its quantile of the standard normal distribution.
    private static let quantiles: [(percent: Int, factor: Double)] = [
        (50, 0), (80, 0.8416), (90, 1.2816), (95, 1.6449), (98, 2.0537), (99, 2.3263),
    ]
    package static let serviceLevels = quantiles.map(\.percent)
    package static let coverRange: ClosedRange<Int64> = 1...365
    package static let standard = ReorderGoal()

    /// The intended chance, in percent, that the minimum lasts until the delivery.
    package private(set) var serviceLevel = 95
    /// The number of days of demand between the minimum and the maximum.
    package private(set) var coverDays: Int64 = 14

    private init() {}

    /// Returns nil unless the values are in ``serviceLevels`` and ``coverRange``.
    package init?(serviceLevel: Int, coverDays: Int64) {
        guard Self.serviceLevels.contains(serviceLevel), Self.coverRange.contains(coverDays) else {
            return nil
        }
        self.serviceLevel = serviceLevel
        self.coverDays = coverDays
    }

    fileprivate var safetyFactor: Double {
        Self.quantiles.first { $0.percent == serviceLevel }?.factor ?? 0
    }
}
