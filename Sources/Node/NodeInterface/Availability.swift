package import Ledger

/// What the digital channel is told of one item, over gRPC and HTTP alike.
package struct Availability: Equatable, Sendable {
    package enum Status: String, Sendable {
        case inStock = "IN_STOCK"
        case lowStock = "LOW_STOCK"
        case outOfStock = "OUT_OF_STOCK"
        /// Nothing is there, but promises are taken all the same.
        case backorder = "BACKORDER"
        /// There is no such item, or it is archived.
        case unknownItem = "UNKNOWN_ITEM"
    }

    package var status: Status
    /// The units on the shelf as the ledger last knew it, allotted ones included; from 0 to ``shownMax``.
    package var available: Quantity
    /// The part of ``available`` that the cluster can promise without asking any store.
    package var guaranteed: Quantity = 0
    /// False if the location's agent is offline or, without a location, if any store with some of the units is.
    package var isConnected = true
    /// The time up to which those stores' sales are included.
    ///
    /// Nil without agents, or if one has never reported.
    package var knownThrough: LogTime?
    /// What it costs there; nil for what has no price, or isn't known.
    package var price: Money?

    /// More than this is said to nobody outside.
    package static let shownMax: Quantity = 100
    /// Up to this many units are LOW_STOCK.
    package static let lowMax: Quantity = 5

    /// The availability at one location, or over all that sell online when it is nil.
    ///
    /// The view must not be older than the watermark's position.
    package init(
        _ view: ItemView?,
        at location: LocationID? = nil,
        watermark: SalesWatermark? = nil
    ) {
        guard let view, view.item.state == .active else {
            status = .unknownItem
            available = 0
            return
        }
        var totals = location == nil ? view.totals : LevelTotals()
        if let level = location.flatMap(view.level) {
            totals.count(level)
            isConnected = level.place.agent?.isConnected ?? true
            knownThrough = level.place.agent?.knownThrough(given: watermark)
        } else if totals.offlineStores == 0, let watermark,
            view.lastLinkChange <= watermark.position
        {
            knownThrough = totals.connectedStores > 0 ? watermark.time : nil
        } else if totals.offlineStores + totals.connectedStores > 0 {
            isConnected = totals.offlineStores == 0
            knownThrough = view.levels.lazy.compactMap {
                $0.contributingAgent?.knownThrough(given: watermark)
            }.min()
        }
        if knownThrough?.microseconds == 0 { knownThrough = nil }
        guaranteed = min(totals.guaranteed, Self.shownMax)
        let units = totals.units
        available = min(units, Self.shownMax)
        price = view.price(at: location)
        status =
            if units > Self.lowMax { .inStock } else if units > 0 {
                .lowStock
            } else if totals.takingBackorders > 0 { .backorder } else { .outOfStock }
    }
}

/// What an item's levels come to; kept with them, so that a read costs the same however many shops there are.
struct LevelTotals: Equatable {
    /// For the digital channel; of each location no more than is ever shown.
    private(set) var units: Quantity = 0
    private(set) var guaranteed: Quantity = 0
    private(set) var takingBackorders: Int64 = 0
    private(set) var versions: UInt64 = 0
    /// The stores with an agent that have some of the units, by whether they are connected.
    private(set) var connectedStores: Int64 = 0
    private(set) var offlineStores: Int64 = 0

    mutating func count(_ located: LocatedLevel, times: Int64 = 1) {
        versions &+= UInt64(bitPattern: times) &* (located.level.version &+ located.place.version)
        guard located.place.sellsOnline else { return }
        let shelf = located.shelf
        units += times * shelf.shownOnline
        guaranteed += times * located.level.shownOnline
        if shelf.takesBackorders { takingBackorders += times }
        guard let agent = located.contributingAgent else { return }
        if agent.isConnected { connectedStores += times } else { offlineStores += times }
    }
}

extension LocatedLevel {
    /// The store's agent, if the store has units for the digital channel.
    fileprivate var contributingAgent: LocationInfo.Agent? {
        place.sellsOnline && level.availableOnline + allotment > 0 ? place.agent : nil
    }
}

extension LocationInfo.Agent {
    /// The time up to which the store's sales are known.
    fileprivate func knownThrough(given watermark: SalesWatermark?) -> LogTime {
        guard isConnected, let watermark, since <= watermark.position else { return knownThrough }
        return watermark.time
    }
}

extension StockLevel {
    /// A location that owes stock takes nothing away from one that has it.
    fileprivate var shownOnline: Quantity { min(max(availableOnline, 0), Availability.shownMax) }

    /// Promises are taken beyond what is there.
    fileprivate var takesBackorders: Bool {
        backorderLimit > 0 && available + backorderLimit > 0
    }
}
