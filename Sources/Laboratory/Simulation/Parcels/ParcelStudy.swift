import Ledger
import LedgerModel

/// The parcels that one way of routing needs for many baskets.
package struct ParcelCount: Equatable, Sendable {
    package var parcels = 0
    /// The baskets that needed more parcels than the fewest possible.
    package var worseBaskets = 0

    mutating func add(_ count: Int, fewest: Int) {
        precondition(count >= fewest, "no route can beat an exhaustive search")
        parcels += count
        if count > fewest { worseBaskets += 1 }
    }
}

/// The parcels of the same baskets from the same shelves, for each way of routing.
package struct ParcelComparison: Equatable, Sendable {
    package var baskets = 0
    package var exhaustive = ParcelCount()
    package var routed = ParcelCount()
    /// The placement of feature version 9, which takes each line from the locations in order of priority.
    package var lineByLine = ParcelCount()
}

/// The time that routing took for each of many baskets.
package struct RoutingTimes: Sendable {
    /// The times of ``ParcelPlan/choose(_:from:)`` alone.
    package var searches: [Duration] = []
    /// The times of the whole `Reserve`, which also reads the levels and takes the hold.
    package var holds: [Duration] = []
}

/// Routes real baskets over locations with thin shelves; `Benchmarks/parcels.md` describes the method.
package struct ParcelStudy: Sendable {
    package static let linesMax = 20
    package static let locationCount = 10
    /// The most baskets that are timed, because stocking a large chain takes much longer than routing.
    private static let timedMax = 300

    private let baskets: [(invoice: UInt64, lines: [ItemLine])]
    private let averageShelves: [SKU: Quantity]

    /// Prepares a study of the given demand, which may be in any order.
    package init(_ demands: [Demand]) {
        averageShelves = Demand.thinShelves(for: demands, stores: Self.locationCount)
        let invoices = Dictionary(grouping: demands, by: \.invoice).sorted { $0.key < $1.key }
        baskets = invoices.compactMap { invoice, demands in
            let items = Dictionary(demands.map { ($0.sku, $0.quantity) }, uniquingKeysWith: +)
            guard items.count <= Self.linesMax else { return nil }
            let lines = items.map { ItemLine(sku: $0.key, quantity: $0.value) }
            return (invoice, lines.sorted { $0.sku < $1.sku })
        }
    }

    /// Routes every basket over ten locations in each way.
    package func compare() -> ParcelComparison {
        var result = ParcelComparison()
        let chain = ParcelChain(locations: Self.locationCount)
        for basket in stocked(baskets, locations: Self.locationCount) {
            let fewest = basket.fewestParcels
            var current = chain.stocked(for: basket)
            var earlier = current
            result.baskets += 1
            result.exhaustive.add(fewest, fewest: fewest)
            result.routed.add(basket.parcels(of: current.hold(basket, .newest)), fewest: fewest)
            let placed = earlier.hold(basket, .thirdRelease)
            result.lineByLine.add(basket.parcels(of: placed), fewest: fewest)
        }
        return result
    }

    /// Times the routing of a sample of the baskets in a chain of any size, by a clock that the caller reads.
    package func time(locations: Int, by clock: () -> Duration) -> RoutingTimes {
        var times = RoutingTimes()
        let chain = ParcelChain(locations: locations)
        // An invoice's id is a hash, so the first baskets are a random sample.
        for basket in stocked(Array(baskets.prefix(Self.timedMax)), locations: locations) {
            var stocked = chain.stocked(for: basket)
            let wanted = basket.lines.map(\.quantity)
            let candidates = basket.shelves.prefix(basket.routableLocations).map { shelves in
                ParcelPlan.Candidate(units: zip(shelves, wanted).map(min), isConnected: true)
            }
            let start = clock()
            _ = ParcelPlan.choose(wanted, from: candidates)
            let searched = clock()
            _ = stocked.hold(basket, .newest)
            times.holds.append(clock() - searched)
            times.searches.append(searched - start)
        }
        return times
    }

    private func stocked(
        _ baskets: [(invoice: UInt64, lines: [ItemLine])],
        locations: Int
    ) -> some Sequence<StockedBasket> {
        baskets.lazy.compactMap { [averageShelves] invoice, lines in
            StockedBasket(lines, averages: averageShelves, locations: locations, seed: invoice)
        }
    }
}
