package import Reordering

/// Replays recorded demand on one shelf for each item, and measures how much of it a reordering policy serves.
///
/// Each morning, deliveries arrive and the policy decides. It sees only what was sold before that morning, and never
/// the demand that found an empty shelf, which is lost.
package struct Backtest: Sendable {
    /// One order line.
    package struct Line: Sendable {
        /// The time in seconds since 1970.
        package var time: Int64
        package var quantity: Int64

        package init(time: Int64, quantity: Int64) {
            self.time = time
            self.quantity = quantity
        }
    }

    package struct Item: Sendable {
        /// The value of one unit, which no policy sees.
        package var price: Double
        package var lines: [Line]

        package init(price: Double, lines: [Line]) {
            self.price = price
            self.lines = lines.sorted { $0.time < $1.time }
        }
    }

    package enum Policy: Sendable {
        /// The product's suggestions, computed anew each morning.
        case suggested(ReorderGoal)
        /// The same minimum for every item, and twice that as the maximum.
        case uniform(minimum: Int64)
        /// A minimum of this many days of the item's sales during its warm-up, plus the standard cover as the maximum.
        case setOnce(days: Int64)
    }

    package struct Result: Equatable, Sendable {
        package var unitsWanted: Int64 = 0
        package var unitsSold: Int64 = 0
        /// The value of the stock at the end of a day, averaged over all days after the first warm-up.
        package var averageStockValue = 0.0
        /// The number of purchase order lines.
        package var orders = 0

        package var fillRate: Double { Double(unitsSold) / Double(max(1, unitsWanted)) }
    }

    package static let leadDays: Int64 = 7
    /// The days from an item's first sale during which all its demand is served, and nothing is scored.
    package static let warmUpDays: Int64 = 28
    private static let daySeconds: Int64 = 86_400

    private let items: [Item]
    private let lastDay: Int64
    /// The number of days that are scored.
    package let days: Int64

    package init(_ items: [Item]) {
        self.items = items
        let firstDay = (items.compactMap { $0.lines.first?.time }.min() ?? 0) / Self.daySeconds
        lastDay = (items.compactMap { $0.lines.last?.time }.max() ?? 0) / Self.daySeconds
        days = max(0, lastDay + 1 - firstDay - Self.warmUpDays)
    }

    package func run(_ policy: Policy) -> Result {
        var result = Result()
        for item in items { play(item, policy, into: &result) }
        return result
    }

    private func play(_ item: Item, _ policy: Policy, into result: inout Result) {
        guard let firstDay = item.lines.first.map({ $0.time / Self.daySeconds }) else { return }
        var past = Past()
        var lines = item.lines[...]
        var shelf = Shelf(sellable: 0, bounds: nil)
        var deliveries: [(day: Int64, quantity: Int64)] = []
        for day in firstDay...lastDay {
            let age = day - firstDay
            let isScored = age >= Self.warmUpDays
            if isScored {
                shelf.bounds = bounds(policy, past.history, age == Self.warmUpDays, shelf.bounds)
                // Every policy starts with a full shelf.
                if age == Self.warmUpDays { shelf.sellable = shelf.bounds?.maximum ?? 0 }
                if deliveries.first?.day == day {
                    let quantity = deliveries.removeFirst().quantity
                    shelf.sellable += quantity
                    shelf.incoming -= quantity
                }
                if shelf.need > 0, let refill = [shelf].refills(packSize: 1)[0]?.first {
                    deliveries.append((day + Self.leadDays, refill.quantity))
                    shelf.incoming += refill.quantity
                    result.orders += 1
                }
            }
            let end = (day + 1) * Self.daySeconds
            var (sold, sales): (Int64, Int64) = (0, 0)
            var secondsOut = isScored && shelf.sellable == 0 ? Self.daySeconds : 0
            while let line = lines.first, line.time < end {
                lines.removeFirst()
                let quantity = isScored ? min(line.quantity, shelf.sellable) : line.quantity
                sold += quantity
                if quantity > 0 { sales += 1 }
                guard isScored else { continue }
                result.unitsWanted += line.quantity
                result.unitsSold += quantity
                shelf.sellable -= quantity
                if quantity > 0, shelf.sellable == 0 { secondsOut = end - line.time }
            }
            past.add(sold: sold, sales: sales, secondsOut: secondsOut)
            result.averageStockValue += Double(shelf.sellable) * item.price / Double(max(1, days))
        }
    }

    private func bounds(
        _ policy: Policy,
        _ history: SalesHistory,
        _ isFirstDecision: Bool,
        _ previous: StockBounds?
    ) -> StockBounds? {
        switch policy {
        case .suggested(let goal):
            return history.forecast?.bounds(leadDays: Self.leadDays, goal)
        case .uniform(let minimum):
            return StockBounds(minimum: minimum, maximum: 2 * minimum)
        case .setOnce(let days):
            guard isFirstDecision, let forecast = history.forecast else { return previous }
            let rate = Double(forecast.sold) / forecast.daysInStock
            let minimum = Int64((rate * Double(days)).rounded(.up))
            let cover = Int64((rate * Double(ReorderGoal.standard.coverDays)).rounded(.up))
            return StockBounds(minimum: minimum, maximum: minimum + cover)
        }
    }

    /// The sliding window of an item's finished days.
    private struct Past {
        private(set) var history = SalesHistory(age: 0)
        private var days: [(sold: Int64, sales: Int64, secondsOut: Int64)] = []
        private var secondsOut: Int64 = 0

        mutating func add(sold: Int64, sales: Int64, secondsOut out: Int64) {
            days.append((sold, sales, out))
            history.add(day: sold, sales: sales)
            secondsOut += out
            if history.age < SalesHistory.window {
                history.age += 1
            } else {
                let oldest = days[days.count - 1 - Int(SalesHistory.window)]
                history.remove(day: oldest.sold, sales: oldest.sales)
                secondsOut -= oldest.secondsOut
            }
            history.daysOut = Double(secondsOut) / Double(Backtest.daySeconds)
        }
    }
}
