package import Ledger

/// The answer to a read.
package struct ReadReport: Equatable, Sendable {
    package var value: ReadValue
    /// The log position that the answer reflects exactly, or nil if none was reported, as in an error.
    package var position: Position?
    /// The staleness bound that the node reported, in nanoseconds, or nil if the bound was unknown.
    package var claimedStaleness: UInt64?

    package init(value: ReadValue, position: Position?, claimedStaleness: UInt64?) {
        self.value = value
        self.position = position
        self.claimedStaleness = claimedStaleness
    }
}

/// The result of a read, with one case for each kind of `ReadSubject`.
package enum ReadValue: Equatable, Sendable {
    /// A level, which is nil for an unknown item or location, and all zeros if it never had stock.
    case level(StockLevel?)
    /// An item with its levels in location order, omitting locations that never had stock.
    case item(Item?, levels: [LevelView])
    /// A location, or nil if it doesn't exist.
    case location(Location?)
    /// A reservation, or nil if it doesn't exist.
    case reservation(Reservation?)
    /// One report for each SKU, in the requested order.
    case availability([AvailabilityReport])
}

extension ReadValue {
    /// Returns whether this value matches an observed one, ignoring fields that the observed answer omitted.
    func agrees(with observed: ReadValue) -> Bool {
        guard case .availability(let found) = self, case .availability(let observed) = observed
        else {
            return self == observed
        }
        return found.count == observed.count
            && zip(found, observed).allSatisfy { $0.agrees(with: $1) }
    }
}

/// The availability of one item, as reported to the digital channel.
package struct AvailabilityReport: Equatable, Sendable {
    /// The coarse stock status that customers see.
    package enum Status: Equatable, Sendable {
        case inStock
        case lowStock
        case outOfStock
        case backorder
        case unknownItem
    }

    package var sku: SKU
    package var status: Status
    /// The available units, capped at the number that the public may see.
    package var available: Quantity
    /// The price in minor currency units, or nil if the answer omitted it.
    package var price: Int64?
    /// The sum of the versions of the item, its levels and their locations, or nil if the answer omitted it.
    package var version: UInt64?

    package init(
        sku: SKU,
        status: Status,
        available: Quantity,
        price: Int64? = nil,
        version: UInt64? = nil
    ) {
        self.sku = sku
        self.status = status
        self.available = available
        self.price = price
        self.version = version
    }
}

extension AvailabilityReport {
    /// Returns whether this report matches an observed one, ignoring price and version for an unknown item.
    func agrees(with observed: AvailabilityReport) -> Bool {
        guard sku == observed.sku, status == observed.status, available == observed.available else {
            return false
        }
        guard status != .unknownItem else { return true }
        return (observed.price == nil || observed.price == price)
            && (observed.version == nil || observed.version == version)
    }

    /// The cap on the available units that the public API shows.
    static let shownMax: Quantity = 100
    /// Up to this many units are LOW_STOCK.
    static let lowMax: Quantity = 5
}

extension AvailabilityReport.Status {
    /// Returns the status for a number of available units, without modelling backorders.
    init(units: Quantity) {
        self =
            units > AvailabilityReport.lowMax ? .inStock : units > 0 ? .lowStock : .outOfStock
    }
}
