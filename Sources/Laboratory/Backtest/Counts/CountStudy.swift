/// Replays a year of demand over stores that lose goods unseen, and measures what daily counts put right.
///
/// `Benchmarks/shelf-accuracy.md` describes the method.
package struct CountStudy: Sendable {
    package struct Item: Sendable {
        var price: Double

        package init(price: Double) { self.price = price }
    }

    /// One customer.
    package struct Line: Sendable {
        /// The time in seconds since 1970.
        var time: Int64
        var store: Int
        /// The index of the item.
        var item: Int
        var quantity: Int64
        var isOnline: Bool

        package init(time: Int64, store: Int, item: Int, quantity: Int64, isOnline: Bool) {
            (self.time, self.store, self.item) = (time, store, item)
            (self.quantity, self.isOnline) = (quantity, isOnline)
        }
    }

    /// A way of choosing the items that a store counts each morning.
    package enum Policy: Equatable, Sendable {
        case noCounts
        /// The items that have waited longest.
        case rotation
        /// The items with the greatest product of their wait and their daily sales in money.
        case byValue
        /// The same with the square root of the sales, which spreads the counts more evenly.
        case byRootOfValue
        /// The product's count list.
        case list
    }

    package struct Result: Equatable, Sendable {
        package var lookups = 0
        /// The lookups that showed stock on an empty shelf, or the reverse.
        package var wrongLookups = 0
        package var orders = 0
        package var ordersNotFound = 0
        /// The levels, summed over the evenings, and those among them whose number differed from the shelf.
        package var records = 0
        package var wrongRecords = 0
        package var counts = 0
        /// The counts that the list drew at random, and those among them that found a difference.
        package var randomCounts = 0
        package var wrongRandomCounts = 0
        package var soldValue = 0.0
        /// The value of the goods that were stolen, broken, not delivered or booked on another item.
        package var lostValue = 0.0

        package init() {}
    }

    /// How every store stocks an item.
    struct Shelf: Sendable {
        /// What a store sells in two average weeks, rounded up.
        var full: Int64
        /// The index of the item's first trading day.
        var firstDay: Int
        /// The neighbour in the catalogue that has the same price, and is taken for a variant of the item.
        var lookalike: Int?
    }

    static let daySeconds: Int64 = 86_400

    let items: [Item]
    let lines: [Line]
    /// The opening hours of each trading day, from its first customer to its last.
    let days: [ClosedRange<Int64>]
    private(set) var shelves: [Shelf] = []
    private let stores: Int
    private let dayIndices: [Int64: Int]

    /// Prepares a study of `items`, which are in the order of their codes.
    package init(_ items: [Item], _ lines: [Line], stores: Int) {
        (self.items, self.stores) = (items, stores)
        self.lines = lines
        days = Dictionary(grouping: lines.map(\.time)) { $0 / Self.daySeconds }.values
            .map { ($0.min() ?? 0)...($0.max() ?? 0) }.sorted { $0.lowerBound < $1.lowerBound }
        dayIndices = Dictionary(
            uniqueKeysWithValues: days.enumerated().map { ($1.lowerBound / Self.daySeconds, $0) }
        )
        let span = (days.last?.upperBound ?? 0) - (days.first?.lowerBound ?? 0)
        let storeWeeks = (span / (7 * Self.daySeconds) + 1) * Int64(stores)
        var sold = items.map { _ in (units: Int64(0), firstDay: days.count) }
        for line in lines {
            sold[line.item].units += line.quantity
            sold[line.item].firstDay = min(sold[line.item].firstDay, dayIndex(of: line.time))
        }
        shelves = items.indices.map { item in
            Shelf(
                full: (2 * sold[item].units + storeWeeks - 1) / storeWeeks,
                firstDay: sold[item].firstDay,
                lookalike: [item + 1, item - 1].first {
                    items.indices.contains($0) && items[$0].price == items[item].price
                }
            )
        }
    }

    /// The number of trading days.
    package var dayCount: Int { days.count }

    func dayIndex(of time: Int64) -> Int { dayIndices[time / Self.daySeconds] ?? 0 }

    /// Plays all days up to the end of `scored` with each policy, and returns the results of the scored days.
    package func play(
        _ policies: [Policy],
        _ losses: UnseenLosses,
        countsPerDay: Int,
        scored: Range<Int>,
        seeds: Range<UInt64>
    ) -> [Result] {
        var results = policies.map { _ in Result() }
        for seed in seeds {
            for store in 0..<stores {
                let storeSeed = seed * UInt64(stores) + UInt64(store)
                let year = StoreYear(store: store, of: self, losses, seed: storeSeed)
                for (index, policy) in policies.enumerated() {
                    var shop = CountedStore(self, year, policy, countsPerDay: countsPerDay)
                    var warmUp = Result()
                    for day in 0..<scored.lowerBound { shop.play(day, into: &warmUp) }
                    for day in scored { shop.play(day, into: &results[index]) }
                }
            }
        }
        return results
    }
}
