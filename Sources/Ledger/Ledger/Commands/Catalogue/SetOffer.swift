import Bytes

/// Changes what an item costs, and how it is described, at one location.
public struct SetOffer: Equatable, Sendable {
    /// The parts of an offer that can be replaced alone.
    public struct Fields: OptionSet, Sendable {
        public let rawValue: UInt8
        public init(rawValue: UInt8) { self.rawValue = rawValue }
        /// The price with its currency.
        public static let price = Fields(rawValue: 1)
        /// The named properties, all of them.
        public static let attributes = Fields(rawValue: 2)
        public static let all: Fields = [.price, .attributes]
    }

    /// Its version is of no account.
    package var values: Offer
    public var sku: SKU {
        get { values.sku }
        set { values.sku = newValue }
    }
    public var location: LocationID {
        get { values.location }
        set { values.location = newValue }
    }
    /// Nil, when it is to be replaced: the item's own price holds.
    public var price: Money? {
        get { values.price }
        set { values.price = newValue }
    }
    /// Empty, when they are to be replaced: the item's own attributes hold.
    public var attributes: [Attribute] {
        get { values.attributes }
        set { values.attributes = newValue }
    }
    /// The fields to replace; empty: all of them.
    public var fields: Fields
    /// 0: must not exist; nil: whatever is there.
    public var expectedVersion: UInt64?
    /// The price that a store saw when it changed it, maybe long ago.
    ///
    /// If it is another by now, the ledger's stands and a conflict keeps both. Nil: the price is set
    /// whatever it was.
    public var basePrice: BasePrice?

    /// What a price was based on.
    public enum BasePrice: Equatable, Sendable {
        /// The offer had no price of its own.
        case nothing
        case price(Money)

        /// The price, if there was one.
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
    var featureVersion: FeatureVersion { sku.featureVersion }
    var reach: Set<CommandReach>? { [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }
    var hasOptions: Bool { basePrice != nil }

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
        guard let price = price else { return }
        validation.check(amount: price.amount, "price.amount")
        validation.require(
            price.currency.isCurrency,
            "price.currency",
            "must be three capital letters (ISO 4217)"
        )
    }

    func write(to bytes: inout [UInt8]) {
        values.writeValues(to: &bytes)
        bytes.append(fields.rawValue)
        bytes.append(versionIfAny: expectedVersion)
        if let basePrice { bytes.append(priceIfAny: basePrice.money) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        values = try Offer(values: &cursor, bytes)
        fields = Fields(rawValue: try cursor.byte(bytes))
        guard fields.isSubset(of: .all) else { throw .outOfRange }
        expectedVersion = try cursor.versionIfAny(bytes)
        if options { basePrice = try cursor.priceIfAny(bytes).map(BasePrice.price) ?? .nothing }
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
