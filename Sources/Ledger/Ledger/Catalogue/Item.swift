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
    /// One of ``Measure/units``, or an empty string if the item is sold by the piece.
    ///
    /// Once the item has a stock level, only ``ChangeUnit`` can change the unit or ``decimals``.
    public var unit = ""
    /// The number of decimal places of the item's quantities.
    public var decimals: Int32 = 0
    /// The percentage by which a hand-over of a measured item may differ from the ordered quantity.
    public var tolerance: Int32 = 0
    /// The identifier that all variants of a product share, or an empty string if the item is no variant.
    public var product = ""
    /// The product's title without the variant's options, or an empty string if it is not set.
    public var productTitle = ""
    /// The options that distinguish this variant, such as size and colour, in the order in which they were given.
    public var options: [Attribute] = []
    /// The item's number on the labels of scales, which no other item may have, or an empty string.
    public var scaleCode = ""
    /// The item's former SKUs, oldest first, which name it wherever its SKU does; only ``RenameItem`` changes them.
    public var aliases: [SKU] = []
    /// The alias with which the item was created, or nil if that is its SKU now.
    package var originalSKU: SKU?
    /// The changes of the item's unit while it had stock, oldest first.
    package var unitChanges: [UnitChange] = []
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

extension Item: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.aliases, default: []), .init(2, \.originalSKU),
        .init(3, \.unitChanges, default: []),
    ]
}

extension Item: Entity {
    package typealias Edit = UpsertItem
    package typealias Mask = UpsertItem.Fields

    package var mayHaveLaterFields: Bool {
        self
            != Item(
                sku: sku,
                title: title,
                attributes: attributes,
                price: price,
                currency: currency,
                state: state,
                version: version
            )
    }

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
        Field(
            "unit",
            .unit,
            .text(.init(get: { $0.unit }, set: { $0.unit = $1 })),
            "The unit of an item that is not sold by the piece, such as kg, l or m. The price is for one whole unit.",
            since: .thirdRelease
        ),
        Field(
            "decimals",
            .decimals,
            .number(.init(get: { $0.decimals }, set: { $0.decimals = $1 })),
            "The decimal places of the item's quantities, from 0 to 4. With 3, the quantity 1250 means 1.250.",
            since: .thirdRelease
        ),
        Field(
            "tolerance",
            .tolerance,
            .number(.init(get: { $0.tolerance }, set: { $0.tolerance = $1 })),
            "The percentage by which a hand-over of a measured item may differ from the order.",
            since: .thirdRelease
        ),
        Field(
            "product",
            .product,
            .text(.init(get: { $0.product }, set: { $0.product = $1 })),
            "The identifier that all variants of one product share.",
            since: .thirdRelease
        ),
        Field(
            "product_title",
            .productTitle,
            .text(.init(get: { $0.productTitle }, set: { $0.productTitle = $1 })),
            "The product's display name, without the variant's options.",
            since: .thirdRelease
        ),
        Field(
            "options",
            .options,
            .options(.init(get: { $0.options }, set: { $0.options = $1 })),
            "The options that distinguish this variant, such as size and colour, in display order.",
            since: .thirdRelease
        ),
        Field(
            "scale_code",
            .scaleCode,
            .text(.init(get: { $0.scaleCode }, set: { $0.scaleCode = $1 })),
            "The item's number on the labels of scales. No other item may have the same number.",
            since: .thirdRelease
        ),
    ]

    package init(blank identity: SKU) { self = UpsertItem(sku: identity, title: "").values }

    package var identity: SKU { sku }

    private var listPrice: Money {
        get { Money(amount: price, currency: currency) }
        set { (price, currency) = (newValue.amount, newValue.currency) }
    }
}
