/// A quantity of one item at one location.
public struct StockLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    public var quantity: Quantity
    public init(sku: SKU, location: LocationID, quantity: Quantity) {
        self.sku = sku
        self.location = location
        self.quantity = quantity
    }
}

/// A quantity of one item, without a location.
public struct ItemLine: Equatable, Sendable {
    public var sku: SKU
    public var quantity: Quantity
    public init(sku: SKU, quantity: Quantity) {
        self.sku = sku
        self.quantity = quantity
    }
}

/// The change of stock that one line of a fact reports.
struct PhysicalLine {
    let sku: SKU
    /// The location, or nil for the store that reports the fact.
    let location: LocationID?
    /// The change of on-hand stock, which is negative when goods left.
    let change: Quantity
    /// The change of unavailable stock, which is positive when goods are damaged or set aside.
    var damaged: Quantity = 0
}

extension StockLine {
    func moving(_ sign: Quantity, damaged: Quantity = 0) -> PhysicalLine {
        PhysicalLine(
            sku: sku,
            location: location,
            change: sign * quantity,
            damaged: damaged * quantity
        )
    }
}

extension [StockLine] {
    var locations: Set<CommandReach> { Set(map { .location($0.location) }) }
}
