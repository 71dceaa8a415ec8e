import Ledger
import LedgerModel

/// A way of keeping online stock in step with a store's shelves.
package enum ShelfPolicy: String, CaseIterable, Sendable {
    /// Allotted units are shown, and recalled when an order needs them.
    case recalls
    /// Allotted units are hidden and can't be ordered, as in a cluster without store links.
    case hiddenAllotments
    /// The store uploads its stock and downloads its orders every 15 minutes.
    case periodicSync
}

/// Measures how often online stock differs from the shelf.
///
/// Every lookup and order names its store, and shelves are refilled each morning. So each day of each store is
/// simulated independently, with only the items that customers want there, and all policies get the same visits.
/// `Benchmarks/shelf-accuracy.md` describes the method.
package struct ShelfAccuracyStudy: Sendable {
    package static let storeCount = 10
    /// Only one trading day in this many is simulated, to limit the run time, most of which goes into the agents'
    /// heartbeats.
    private static let dayStride = 20
    private static let weeksInStock: Quantity = 2
    private static let secondsPerDay: Int64 = 86_400

    private let days: [StoreDay]
    /// The number of trading days that are simulated.
    package let dayCount: Int

    /// Prepares a study of the given demand, which may be in any order.
    package init(_ demands: [Demand]) {
        let byDay = Dictionary(grouping: demands) { $0.time / Self.secondsPerDay }
            .sorted { $0.key < $1.key }
        let weeks = ((byDay.last?.key ?? 0) - (byDay.first?.key ?? 0)) / 7 + 1
        let storeWeeks = weeks * Quantity(Self.storeCount)
        let stock = Dictionary(demands.map { ($0.sku, $0.quantity) }, uniquingKeysWith: +)
            .mapValues { (Self.weeksInStock * $0 + storeWeeks - 1) / storeWeeks }
        let played = stride(from: 0, to: byDay.count, by: Self.dayStride).map { byDay[$0] }
        dayCount = played.count
        days = played.flatMap { day, demands -> [StoreDay] in
            let times = demands.map(\.time)
            let hours = (times.min() ?? 0)...(times.max() ?? 0)
            let byStore = Dictionary(grouping: demands) { demand in
                var chance = Chance(seed: demand.invoice)
                return chance.below(Self.storeCount)
            }
            return byStore.sorted { $0.key < $1.key }.map { store, demands in
                let seed = UInt64(Int(day) * Self.storeCount + store)
                return StoreDay(demands, stock: stock, hours: hours, seed: seed)
            }
        }
    }

    /// The units on each shelf in the morning, in ascending order.
    package var openingStock: [Int] { days.flatMap { $0.stock.values.map { Int($0) } }.sorted() }

    /// Simulates all days with one policy, where `withOutages` takes each store's link down for one hour a day.
    package func play(_ policy: ShelfPolicy, withOutages: Bool) -> ShelfAccuracy {
        var total = ShelfAccuracy()
        for var day in days {
            if !withOutages { day.outage = nil }
            var shelves = Shelves(units: day.stock, accuracy: total)
            if policy == .periodicSync {
                var store = SyncedStore(day, shelves: shelves)
                shelves = store.play()
            } else {
                shelves = ConnectedStore(day, shelves: shelves, usesRecalls: policy == .recalls)
                    .play()
            }
            precondition(shelves.unpicked.isEmpty, "every order reaches its store by the day's end")
            total = shelves.accuracy
        }
        return total
    }
}
