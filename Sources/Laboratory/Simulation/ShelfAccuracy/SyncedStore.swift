import Ledger
import LedgerModel
import NodeInterface

/// The usual alternative to Estoque: a till with its own database, and a web shop that syncs with it periodically.
///
/// Between syncs the web shop subtracts its own orders. A sync takes no time, and is skipped during an outage.
struct SyncedStore {
    private static let interval = Span.seconds(15 * 60)

    private let day: StoreDay
    private var shelves: Shelves
    private var online: [SKU: Quantity]
    private var unsentOrders: [Shelves.Order] = []
    private var nextSync: WorldTime

    init(_ day: StoreDay, shelves: Shelves) {
        self.day = day
        self.shelves = shelves
        online = day.stock
        var chance = Chance(seed: day.seed)
        nextSync = WorldTime(nanoseconds: chance.span(in: 0...Self.interval))
    }

    mutating func play(until end: WorldTime) -> Shelves {
        for visit in day.visits {
            sync(through: visit.time)
            let shelf = Shelves.Name(store: day.number, sku: visit.sku)
            let shown = min(online[visit.sku, default: 0], Availability.shownMax)
            switch visit.kind {
            case .lookup: shelves.judgeLookup(of: shelf, shown: shown)
            case .order(let wanted):
                shelves.judgeLookup(of: shelf, shown: shown)
                guard let order = shelves.order(shelf, wanted: wanted, offered: shown) else {
                    continue
                }
                shelves.accept(order)
                online[visit.sku, default: 0] -= order.units.quantity
                unsentOrders.append(order)
            case .basket(let wanted):
                guard let basket = shelves.basket(shelf, wanted: wanted) else { continue }
                shelves.finish(basket, isSold: true)
            }
        }
        sync(through: end)
        return shelves
    }

    private mutating func sync(through time: WorldTime) {
        while nextSync <= time {
            if day.isLinkUp(at: nextSync) {
                for order in unsentOrders { _ = shelves.pick(order.units) }
                unsentOrders = []
                online = shelves.units[day.number]
            }
            nextSync = nextSync.advanced(by: Self.interval)
        }
    }
}
