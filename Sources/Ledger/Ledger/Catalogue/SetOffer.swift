/// Overrides an item's price or attributes at one location.
public struct SetOffer: Equatable, Sendable {
    /// The fields of an offer that can be replaced individually.
    public struct Fields: OptionSet, Sendable {
        public let rawValue: UInt8
        public init(rawValue: UInt8) { self.rawValue = rawValue }
        /// The price together with its currency.
        public static let price = Fields(rawValue: 1)
        /// The whole list of attributes.
        public static let attributes = Fields(rawValue: 2)
        public static let all: Fields = [.price, .attributes]
    }

    /// The new field values; their `version` is ignored.
    package var values: Offer
    public var sku: SKU {
        get { values.sku }
        set { values.sku = newValue }
    }
    public var location: LocationID {
        get { values.location }
        set { values.location = newValue }
    }
    /// The new price; replacing the price with nil makes the item's own price apply again.
    public var price: Money? {
        get { values.price }
        set { values.price = newValue }
    }
    /// The new attributes; replacing them with an empty list makes the item's own attributes apply again.
    public var attributes: [Attribute] {
        get { values.attributes }
        set { values.attributes = newValue }
    }
    /// The fields to replace; an empty set replaces all of them.
    public var fields: Fields
    /// The version that the offer must have: 0 if it must not exist yet, or nil to skip the check.
    public var expectedVersion: UInt64?
    /// The price that the store saw when it made this change, possibly long ago while offline.
    ///
    /// If the ledger's price has changed since, the ledger keeps its price and opens a conflict that records the
    /// store's. Nil sets the price unconditionally.
    public var basePrice: BasePrice?

    /// The state of an offer's price that a store saw before changing it.
    public enum BasePrice: Equatable, Sendable {
        /// The offer had no price of its own.
        case nothing
        case price(Money)

        /// The price, or nil if the offer had none.
        public var money: Money? {
            if case .price(let money) = self { money } else { nil }
        }
    }

    public init(
        sku: SKU,
        location: LocationID,
        price: Money? = nil,
        attributes: [Attribute] = [],
        fields: Fields = [],
        expectedVersion: UInt64? = nil,
        basePrice: BasePrice? = nil
    ) {
        values = Offer(
            sku: sku,
            location: location,
            price: price,
            attributes: attributes,
            version: 0
        )
        self.fields = fields
        self.expectedVersion = expectedVersion
        self.basePrice = basePrice
    }
}

extension SetOffer: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setOffer }
    static var scope: CommandScope { .batchable }
    package var command: Command { .setOffer(self) }
    var reach: Set<CommandReach>? { [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    func validate(_ validation: inout Validation) {
        validation.check(attributes: attributes)
        validation.require(
            basePrice == nil || fields == .price,
            "base_price",
            "must be given with the price alone"
        )
        if let base = basePrice?.money {
            validation.check(amount: base.amount, "base_price.amount")
        }
        if let price { validation.check(price: price, "price") }
    }
}

extension SetOffer {
    package init(values: Offer) {
        self.values = values
        fields = []
    }

    package func names(_ field: Field<Offer>) -> Bool { fields.contains(field.mask) }

    func edited(_ current: Offer?) -> Offer {
        var offer = current ?? Offer(blank: sku, at: location)
        for field in Offer.fields where fields.isEmpty || names(field) {
            field.replace(in: &offer, by: values)
        }
        offer.version += 1
        return offer
    }
}

extension [Attribute] {
    package var sortedByName: [Attribute] { sorted { $0.name.precedesByBytes($1.name) } }
}
