/// An amount of money.
public struct Money: Equatable, Sendable {
    /// The amount in minor units of `currency`, such as cents.
    public var amount: Int64
    /// The three-letter ISO 4217 currency code.
    public var currency: String
    public init(amount: Int64, currency: String) {
        self.amount = amount
        self.currency = currency
    }
}

/// The price and attributes that override an item's own at one location.
public struct Offer: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The price at this location, or nil if the item's own price applies.
    public var price: Money?
    /// Attributes that override the item's own, sorted by name; no name occurs twice.
    public var attributes: [Attribute]
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64
    public init(
        sku: SKU,
        location: LocationID,
        price: Money?,
        attributes: [Attribute],
        version: UInt64
    ) {
        self.sku = sku
        self.location = location
        self.price = price
        self.attributes = attributes
        self.version = version
    }
}

extension Offer: FieldOwner {
    package typealias Mask = SetOffer.Fields

    package static let fields: [Field<Offer>] = [
        Field(
            "price",
            .price,
            .ownPrice(.init(get: { $0.price }, set: { $0.price = $1 })),
            "The price at this location, which overrides the item's own price."
        ),
        Field(
            "attributes",
            .attributes,
            .attributes(.init(get: { $0.attributes }, set: { $0.attributes = $1 })),
            "Attributes at this location, which override the item's own."
        ),
    ]

    /// Creates an offer that overrides nothing.
    package init(blank sku: SKU, at location: LocationID) {
        self.init(sku: sku, location: location, price: nil, attributes: [], version: 0)
    }
}
