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

/// So many units of one item, wherever they are.
public struct ItemLine: Equatable, Sendable {
    public var sku: SKU
    public var quantity: Quantity
    public init(sku: SKU, quantity: Quantity) {
        self.sku = sku
        self.quantity = quantity
    }
}

/// What a line of a fact says to have moved.
struct PhysicalLine {
    let sku: SKU
    /// Nil: wherever the store is.
    let location: LocationID?
    /// What came, or went (below zero), on hand.
    let change: Quantity
}

extension StockLine {
    func moving(_ sign: Quantity) -> PhysicalLine {
        PhysicalLine(sku: sku, location: location, change: sign * quantity)
    }
}

/// A line of a command that names an item.
protocol LineWithSKU {
    var sku: SKU { get }
}

extension StockLine: LineWithSKU {}
extension ItemLine: LineWithSKU {}
extension ReturnLine: LineWithSKU {}
extension CountLine: LineWithSKU {}
extension ArrivalLine: LineWithSKU {}

extension Array where Element: LineWithSKU {
    /// The feature version that a node needs to read the SKUs of these lines.
    var featureVersion: FeatureVersion {
        allSatisfy { $0.sku.featureVersion == .first } ? .first : .articleNames
    }
}

extension [StockLine] {
    var locations: Set<CommandReach> { Set(map { .location($0.location) }) }
}
