import Ledger

/// Measures on real demand what a store's outage costs, by its length and by the strategy for sharing stock with online
/// sales.
///
/// Each week is simulated independently. On Monday, the shelf holds two average weeks' sales of each item. The store is
/// cut off once during the week, starting at a different hour each week.
package struct DisconnectionStudy: Sendable {
    /// The percentage of stock kept out of the allotment, which equals the online channel's share of the demand.
    static let onlineSharePercent: UInt8 = 40
    /// The safety stock is the week's opening stock divided by this number.
    static let bufferDivisor: Quantity = 5
    /// The stock on the shelf on a Monday, in average weeks of demand.
    private static let weeksInStock: Quantity = 2
    private static let week: Int64 = 7 * 86_400
    /// The first Monday in seconds since the Unix epoch, which was a Thursday.
    private static let firstMonday: Int64 = 4 * 86_400

    private let demands: [Demand]
    private let items: [SKU]
    private let stock: [SKU: Quantity]
    /// Each calendar week's start, and its range of `demands`.
    private let weeks: [(start: Int64, demands: Range<Int>)]

    /// Prepares a study of the given demand, which may be in any order.
    package init(_ demand: [Demand]) {
        let demands = demand.sorted { $0.time < $1.time }
        var sums: [SKU: Quantity] = [:]
        var weeks: [(start: Int64, demands: Range<Int>)] = []
        for (index, demand) in demands.enumerated() {
            sums[demand.sku, default: 0] += demand.quantity
            let number = (demand.time - Self.firstMonday) / Self.week
            let start = Self.firstMonday + number * Self.week
            if let last = weeks.last, last.start == start {
                weeks[weeks.count - 1].demands = last.demands.lowerBound..<index + 1
            } else {
                weeks.append((start, index..<index + 1))
            }
        }
        self.demands = demands
        items = sums.keys.sorted()
        let count = Quantity(max(1, weeks.count))
        stock = sums.mapValues { (Self.weeksInStock * $0 + count - 1) / count }
        self.weeks = weeks
    }

    package var weekCount: Int { weeks.count }

    /// Simulates all weeks with one strategy and a weekly outage of `cutOff` seconds, from 0 up to a week.
    package func play(_ strategy: DisconnectionStrategy, cutOff: Int64) -> DisconnectionOutcome {
        precondition((0...Self.week).contains(cutOff), "an outage must fit within one week")
        var sum = DisconnectionOutcome()
        for (index, week) in weeks.enumerated() {
            // Start the outage during opening hours, on a different day each week, or earlier if it wouldn't fit in the
            // week.
            let day = Int64(index % 6) * 86_400 + 9 * 3_600 + Int64(index * 37 % 8) * 3_600
            let start = week.start + min(day, Self.week - cutOff)
            let wanted = Set(demands[week.demands].map(\.sku))
            var play = StudyWeek(
                strategy,
                items: wanted.sorted(),
                stock: stock.filter { wanted.contains($0.key) },
                cutOff: start..<start + cutOff,
                from: week.start
            )
            sum += play.play(demands[week.demands])
        }
        return sum
    }
}
