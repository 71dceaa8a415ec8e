/// A product of the catalogue.
public struct Item: Equatable, Sendable {
    public enum State: UInt8, CaseIterable, Choice, Sendable {
        case active = 1
        case archived = 2

        package static let words = namesInCapitals
    }

    public var sku: SKU
    public var title: String
    /// The item's attributes, sorted by name; no name occurs twice.
    public var attributes: [Attribute]
    /// The price in minor units of `currency`, such as cents.
    public var price: Int64
    /// The ISO 4217 currency code, or an empty string if the item has no price.
    public var currency: String
    public var state: State
    /// The item's barcodes, which no other item may have.
    ///
    /// EAN and UPC codes match with or without leading zeros.
    public var barcodes: [String] = []
    /// The URL of the item's picture, or an empty string if it has none.
    public var image: String = ""
    /// Barcodes of packs that contain several units, each written as `CODE=UNITS`.
    public var cases: [String] = []
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64

    public init(
        sku: SKU,
        title: String,
        attributes: [Attribute],
        price: Int64,
        currency: String,
        state: State,
        version: UInt64
    ) {
        self.sku = sku
        self.title = title
        self.attributes = attributes
        self.price = price
        self.currency = currency
        self.state = state
        self.version = version
    }
}

extension Item: Entity {
    package typealias Edit = UpsertItem
    package typealias Mask = UpsertItem.Fields

    package static let noun = "item"
    package static let identityNames = (column: "sku", http: "sku")
    package static let fields: [Field<Item>] = [
        Field(
            "title",
            .title,
            .text(.init(get: { $0.title }, set: { $0.title = $1 })),
            "The item's display name."
        ),
        Field(
            "attributes",
            .attributes,
            .attributes(.init(get: { $0.attributes }, set: { $0.attributes = $1 })),
            "The item's properties, as names with values."
        ),
        Field(
            "price",
            .price,
            .price(.init(get: { $0.listPrice }, set: { $0.listPrice = $1 })),
            "The default price. An offer overrides it at one location."
        ),
        Field(
            "state",
            .state,
            .choice(.init(get: { $0.state.ordinal }, set: { $0.state.ordinal = $1 }), State.words),
            "An ARCHIVED item can't be sold."
        ),
        Field(
            "barcodes",
            .barcodes,
            .codes(.init(get: { $0.barcodes }, set: { $0.barcodes = $1 })),
            "The item's barcodes. No other item may have the same barcode.",
            since: .barcodes
        ),
        // The column is `image_url` so that files whose `image` column holds something other than URLs still import.
        Field(
            "image",
            .image,
            .text(.init(get: { $0.image }, set: { $0.image = $1 })),
            "The URL of the item's picture.",
            since: .images,
            column: "image_url"
        ),
        Field(
            "cases",
            .cases,
            .codes(.init(get: { $0.cases }, set: { $0.cases = $1 })),
            "Barcodes of packs that contain several units, each written as CODE=UNITS.",
            since: .shops,
            column: "case_codes"
        ),
    ]

    package init(blank identity: SKU) { self = UpsertItem(sku: identity, title: "").values }

    package var identity: SKU { sku }

    private var listPrice: Money {
        get { Money(amount: price, currency: currency) }
        set { (price, currency) = (newValue.amount, newValue.currency) }
    }
}
