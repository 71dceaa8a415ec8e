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
    /// Units, from 0 to ``shownMax``.
    package var available: Quantity
    /// What it costs there; nil for what has no price, or isn't known.
    package var price: Money?

    /// More than this is said to nobody outside.
    package static let shownMax: Quantity = 100
    /// Up to this many units are LOW_STOCK.
    package static let lowMax: Quantity = 5

    /// The availability at one location, or over all that sell online when it is nil.
    package init(_ view: ItemView?, at location: LocationID? = nil) {
        guard let view, view.item.state == .active else {
            status = .unknownItem
            available = 0
            return
        }
        var totals = location == nil ? view.totals : LevelTotals()
        if let level = location.flatMap(view.level) { totals.count(level) }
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
    private(set) var takingBackorders: Int64 = 0
    private(set) var versions: UInt64 = 0

    mutating func count(_ located: LocatedLevel, times: Int64 = 1) {
        versions &+= UInt64(bitPattern: times) &* (located.level.version &+ located.place.version)
        guard located.place.sellsOnline else { return }
        // A location that owes stock takes nothing away from one that has it.
        units += times * min(max(located.level.availableOnline, 0), Availability.shownMax)
        if located.level.takesBackorders { takingBackorders += times }
    }
}

extension StockLevel {
    /// Promises are taken beyond what is there.
    fileprivate var takesBackorders: Bool {
        backorderLimit > 0 && available + backorderLimit > 0
    }
}
