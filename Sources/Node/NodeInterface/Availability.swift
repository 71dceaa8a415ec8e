package import Ledger

/// An item's availability as shown to the digital channel, over both gRPC and HTTP.
package struct Availability: Equatable, Sendable {
    package enum Status: String, Sendable {
        case inStock = "IN_STOCK"
        case lowStock = "LOW_STOCK"
        case outOfStock = "OUT_OF_STOCK"
        /// The item is out of stock, but backorders are accepted.
        case backorder = "BACKORDER"
        /// The item doesn't exist, or is archived.
        case unknownItem = "UNKNOWN_ITEM"
    }

    package var status: Status
    /// The last known units on the shelf, including allotted units, limited to the range from 0 to ``shownMax`` whole units.
    package var available: Quantity
    /// The part of ``available`` that the cluster can promise without contacting any store.
    package var guaranteed: Quantity = 0
    /// False if the location's agent is offline or, for the total of all locations, if any store with units is offline.
    package var isConnected = true
    /// The time up to which the sales of the contributing stores are included.
    ///
    /// It is nil if none of the locations has an agent, or if one of the agents has never reported.
    package var knownThrough: LogTime?
    /// The price at the location; nil if the item has no price or is unknown.
    package var price: Money?

    /// The unit in which the quantities are counted.
    package var measure = Measure.piece

    /// Whether there may be more than ``available``.
    package var isCapped: Bool { available >= measure.shownMax }

    /// The most whole units that are revealed to the digital channel.
    package static let shownMax: Quantity = 100
    /// The most whole units that are reported as `LOW_STOCK`.
    package static let lowMax: Quantity = 5

    /// Computes the availability at one location or, if `location` is nil, across all locations that sell online.
    ///
    /// The view must not be older than the watermark's position.
    package init(
        _ view: ItemView?,
        at location: LocationID? = nil,
        watermark: SalesWatermark? = nil
    ) {
        guard let view, view.isActive else {
            status = .unknownItem
            available = 0
            return
        }
        measure = view.measure
        var totals = location == nil ? view.totals : LevelTotals()
        if let level = location.flatMap(view.level) {
            totals.count(level, in: measure)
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
        guaranteed = min(totals.guaranteed, measure.shownMax)
        let units = totals.units
        available = min(units, measure.shownMax)
        price = view.price(at: location)
        status =
            if units > measure.steps(wholeUnits: Self.lowMax) { .inStock } else if units > 0 {
                .lowStock
            } else if totals.takingBackorders > 0 { .backorder } else { .outOfStock }
    }
}

/// Running totals over an item's stock levels, so that the cost of a read doesn't grow with the number of stores.
struct LevelTotals: Equatable {
    /// The units available to the digital channel, with each location capped at `Availability.shownMax`.
    private(set) var units: Quantity = 0
    private(set) var guaranteed: Quantity = 0
    private(set) var takingBackorders: Int64 = 0
    private(set) var versions: UInt64 = 0
    /// The number of connected stores that have an agent and contribute units.
    private(set) var connectedStores: Int64 = 0
    private(set) var offlineStores: Int64 = 0

    mutating func count(_ located: LocatedLevel, in measure: Measure, times: Int64 = 1) {
        versions &+= UInt64(bitPattern: times) &* (located.level.version &+ located.place.version)
        guard located.place.sellsOnline else { return }
        let online = located.online
        units += times * min(online.available, measure.shownMax)
        guaranteed += times * min(online.guaranteed, measure.shownMax)
        if located.shelf.takesBackorders { takingBackorders += times }
        guard let agent = located.contributingAgent else { return }
        if agent.isConnected { connectedStores += times } else { offlineStores += times }
    }
}

extension LocatedLevel {
    /// The store's agent, if the store has units for the digital channel.
    fileprivate var contributingAgent: LocationInfo.Agent? {
        online.available > 0 ? place.agent : nil
    }
}

extension LocationInfo.Agent {
    /// The time up to which the store's sales are known.
    fileprivate func knownThrough(given watermark: SalesWatermark?) -> LogTime {
        guard isConnected, let watermark, since <= watermark.position else { return knownThrough }
        return watermark.time
    }
}

extension Measure {
    fileprivate var shownMax: Quantity { steps(wholeUnits: Availability.shownMax) }
}

extension StockLevel {
    /// Whether a backorder would still be accepted at this level.
    fileprivate var takesBackorders: Bool {
        backorderLimit > 0 && available + backorderLimit > 0
    }
}
