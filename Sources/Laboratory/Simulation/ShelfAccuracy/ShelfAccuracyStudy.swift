import Ledger
import LedgerModel

/// A way of keeping online stock in step with the stores' shelves.
package enum ShelfPolicy: String, CaseIterable, Sendable {
    /// Agents with default settings, and a storefront that accepts requests.
    case defaults
    /// The same, but each agent keeps its allotments between the watermarks 2 and 8.
    case watermarks
    /// Agents with default settings, and a program that doesn't ask for requests.
    case withoutRequests
    /// Each store uploads its stock and downloads its orders every 15 minutes.
    case periodicSync

    var asksForRequests: Bool { self == .defaults || self == .watermarks }
}

/// The times at which stores can't reach the cluster.
package enum Outages: Equatable, Sendable {
    case never
    /// Each store is offline for one of the trading hours.
    case hourEach
    /// One store is offline for this many days, from the moment at which it opens.
    case oneStore(days: Int)
}

/// Measures how often online stock differs from the shelves, and how many orders and sales are lost.
///
/// Shelves are refilled each morning, so each day is simulated independently. All policies get the same visits.
/// `Benchmarks/shelf-accuracy.md` describes the method.
package struct ShelfAccuracyStudy: Sendable {
    package static let storeCount = 10
    /// Only one trading day in this many is simulated, to limit the run time, most of which goes into the agents'
    /// heartbeats.
    private static let dayStride = 20

    private let days: [ChainDay]

    /// Prepares a study of the given demand, which may be in any order.
    package init(_ demands: [Demand]) {
        let byDay = Dictionary(grouping: demands, by: \.day).sorted { $0.key < $1.key }
        let stock = Demand.thinShelves(for: demands, stores: Self.storeCount)
        days = stride(from: 0, to: byDay.count, by: Self.dayStride).map {
            ChainDay(byDay[$0].value, stores: Self.storeCount, stock: stock)
        }
    }

    /// The number of trading days that are simulated.
    package var dayCount: Int { days.count }

    /// The morning's units on each shelf that has a customer, in ascending order.
    package var openingStock: [Int] {
        days.flatMap(\.stores).flatMap { $0.stock.values.map { Int($0) } }.sorted()
    }

    /// Simulates all days with one policy.
    package func play(_ policy: ShelfPolicy, outages: Outages) -> ShelfAccuracy {
        var total = ShelfAccuracy()
        for (index, day) in days.enumerated() {
            var day = day.with(outages, away: index % Self.storeCount)
            if policy.asksForRequests { day.stockBackings() }
            var shelves = Shelves(units: day.stores.map(\.stock), accuracy: total)
            if policy == .periodicSync {
                for store in day.stores {
                    var synced = SyncedStore(store, shelves: shelves)
                    shelves = synced.play(until: day.end)
                }
            } else {
                shelves = ConnectedChain(day, shelves: shelves, policy: policy).play()
            }
            precondition(shelves.areAllOrdersDone, "every order must be picked or declined in time")
            total = shelves.accuracy
        }
        return total
    }
}
