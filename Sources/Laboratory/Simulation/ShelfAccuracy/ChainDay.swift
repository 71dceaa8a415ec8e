import Ledger
import LedgerModel

/// One trading day of all stores, which is the same for every policy.
struct ChainDay: Sendable {
    /// The time in which a store reconnects after an outage, and in which the last orders reach it.
    private static let coolDown = Span.seconds(1_200)

    private(set) var stores: [StoreDay]

    /// Divides one day's demand among the stores by its invoices.
    init(_ demands: [Demand], stores count: Int, stock: [SKU: Quantity]) {
        let times = demands.map(\.time)
        let hours = (times.min() ?? 0)...(times.max() ?? 0)
        let byStore = Dictionary(grouping: demands) { demand in
            var chance = Chance(seed: demand.invoice)
            return chance.below(count)
        }
        stores = (0..<count).map { store in
            let seed = UInt64(Int(demands[0].day) * count + store)
            return StoreDay(store, byStore[store] ?? [], stock: stock, hours: hours, seed: seed)
        }
    }

    var end: WorldTime {
        let last = stores.map { max($0.hours.upperBound, $0.outage?.upperBound ?? .zero) }.max()
        return (last ?? .zero).advanced(by: Self.coolDown)
    }

    /// Returns the day with outages, where `away` is the store that a long outage hits.
    func with(_ outages: Outages, away: Int) -> ChainDay {
        var day = self
        switch outages {
        case .never: break
        case .hourEach:
            for index in stores.indices { day.stores[index].outage = stores[index].randomHour }
        case .oneStore(let days):
            let opening = stores[away].hours.lowerBound
            day.stores[away].outage = opening..<opening.advanced(by: Span.seconds(days * 86_400))
        }
        return day
    }

    /// Gives every store its shelf of each item that may need a backing.
    ///
    /// A store's other shelves without customers are left out, because they would only slow the simulation down.
    mutating func stockBackings() {
        var shelves: [SKU: Quantity] = [:]
        for store in stores {
            guard let outage = store.outage else { continue }
            let offline = outage.lowerBound..<outage.upperBound.advanced(by: Self.coolDown)
            for visit in store.visits where offline.contains(visit.time) {
                if case .order = visit.kind { shelves[visit.sku] = store.stock[visit.sku] }
            }
        }
        for index in stores.indices { stores[index].stock.merge(shelves) { own, _ in own } }
    }
}
