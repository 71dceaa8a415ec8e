import Ledger
import LedgerModel

/// The customer visits, opening stock and outage of one store on one day, which are the same for every policy.
struct StoreDay: Sendable {
    struct Visit: Sendable {
        enum Kind: Sendable {
            /// A customer looks the item up online and orders nothing.
            case lookup
            /// A customer looks the item up online and orders up to this many units.
            case order(Quantity)
            /// A customer takes up to this many units from the shelf to the till.
            case basket(Quantity)
        }

        let time: WorldTime
        let sku: SKU
        let kind: Kind
    }

    private static let lookupsPerLine = 10
    private static let hour = Span.seconds(3_600)
    /// The time before the store opens, in which its agent starts and requests its allotments.
    private static let warmUp = Span.seconds(600)

    /// The store's index in its chain.
    let number: Int
    /// The units on each shelf in the morning.
    var stock: [SKU: Quantity]
    /// The day's visits, sorted by time.
    let visits: [Visit]
    /// The trading hours.
    let hours: Range<WorldTime>
    /// An hour that starts at a random time, and ends by closing time.
    let randomHour: Range<WorldTime>
    let seed: UInt64
    /// The interval during which all messages between the store and the cluster are lost.
    var outage: Range<WorldTime>?

    /// Builds a store's day from its demand, where `hours` spans the day's first and last invoice at any store.
    init(
        _ number: Int,
        _ demands: [Demand],
        stock: [SKU: Quantity],
        hours: ClosedRange<Int64>,
        seed: UInt64
    ) {
        var chance = Chance(seed: seed)
        let opening = WorldTime(nanoseconds: Self.warmUp)
        let minute = Span.seconds(60)
        let length = Span.seconds(Int(hours.upperBound - hours.lowerBound)) + minute
        var visits: [Visit] = []
        var shelves: [SKU: Quantity] = [:]
        for demand in demands {
            shelves[demand.sku] = stock[demand.sku]
            // The data set's times are whole minutes, so spread each visit randomly over its minute.
            let offset = Span.seconds(Int(demand.time - hours.lowerBound))
            let time = opening.advanced(by: offset + chance.span(in: 0...minute))
            let kind: Visit.Kind =
                demand.channel == .online ? .order(demand.quantity) : .basket(demand.quantity)
            visits.append(Visit(time: time, sku: demand.sku, kind: kind))
            for _ in 0..<Self.lookupsPerLine {
                let time = opening.advanced(by: chance.span(in: 0...length))
                visits.append(Visit(time: time, sku: demand.sku, kind: .lookup))
            }
        }
        let latestStart = length - min(length, Self.hour)
        let start = opening.advanced(by: chance.span(in: 0...latestStart))
        randomHour = start..<start.advanced(by: Self.hour)
        self.number = number
        self.hours = opening..<opening.advanced(by: length)
        self.stock = shelves
        self.visits = visits.sorted { $0.time < $1.time }
        self.seed = chance.bits()
    }

    func isLinkUp(at time: WorldTime) -> Bool { outage?.contains(time) != true }
}
