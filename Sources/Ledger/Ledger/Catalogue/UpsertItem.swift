/// Creates an item, or replaces all or some of its fields.
@dynamicMemberLookup
public struct UpsertItem: Equatable, Sendable {
    /// The fields of an item that can be replaced individually.
    public struct Fields: OptionSet, FieldSet, Sendable {
        package let bits: UInt16
        /// The bits of the first eight fields only; use `contains` for the others.
        public var rawValue: UInt8 { UInt8(truncatingIfNeeded: bits) }

        public init(rawValue: UInt8) { bits = UInt16(rawValue) }
        package init(bits: UInt16) { self.bits = bits }
        public static let title = Fields(rawValue: 1)
        /// The whole list of attributes.
        public static let attributes = Fields(rawValue: 2)
        /// The price together with its currency.
        public static let price = Fields(rawValue: 4)
        public static let state = Fields(rawValue: 8)
        /// The four original fields, which an edit without a field mask always replaces.
        public static let all: Fields = [.title, .attributes, .price, .state]
        public static let barcodes = Fields(rawValue: 16)
        public static let image = Fields(rawValue: 32)
        public static let cases = Fields(rawValue: 64)
        public static let unit = Fields(bits: 128)
        public static let decimals = Fields(bits: 256)
        public static let tolerance = Fields(bits: 512)
        public static let product = Fields(bits: 1_024)
        public static let productTitle = Fields(bits: 2_048)
        public static let options = Fields(bits: 4_096)
        public static let scaleCode = Fields(bits: 8_192)
    }

    /// The new field values; their `version` is ignored.
    package var values: Item
    /// The version that the item must have: 0 if it must not exist yet, or nil to skip the check.
    public var expectedVersion: UInt64?
    /// The fields to replace.
    ///
    /// An empty set replaces `Fields.all` and any other field that has a value. A non-empty set requires the item to
    /// exist.
    public var fields: Fields
    /// Whether the barcodes and cases are added to the item's existing ones instead of replacing them.
    ///
    /// The `store` role may send such an edit.
    public var addsCodes = false
    public init(
        sku: SKU,
        title: String,
        attributes: [Attribute] = [],
        price: Int64 = 0,
        currency: String = "",
        state: Item.State = .active,
        expectedVersion: UInt64? = nil,
        fields: Fields = []
    ) {
        values = Item(
            sku: sku,
            title: title,
            attributes: attributes,
            price: price,
            currency: currency,
            state: state,
            version: 0
        )
        self.expectedVersion = expectedVersion
        self.fields = fields
    }

    /// Exposes the item's fields as properties of the command.
    public subscript<Value>(dynamicMember path: WritableKeyPath<Item, Value>) -> Value {
        get { values[keyPath: path] }
        set { values[keyPath: path] = newValue }
    }
}

extension UpsertItem: LedgerCommand {
    /// The path of the files that every node serves, such as the sample's pictures, which need no host.
    private static let ownFiles = "/assets/"

    static var journalKind: JournalRow.Kind { .upsertItem }
    static var scope: CommandScope { .batchable }
    package var command: Command { .upsertItem(self) }
    var reach: Set<CommandReach>? {
        // Stores may add barcodes, because unknown codes are found at tills and adding one overwrites nothing.
        onlyAddsCodes ? [] : nil
    }
    var namedDocuments: [Document.Name] { [] }
    var featureVersion: FeatureVersion {
        values.image.utf8.starts(with: Self.ownFiles.utf8) ? .fourthRelease : .oldestWritten
    }
    var journalNote: JournalNote { JournalNote(document: Reference(to: values.sku)) }

    func validate(_ validation: inout Validation) {
        validation.check(name: values.title, "title")
        validation.check(attributes: values.attributes)
        validation.check(amount: values.price, "price")
        validation.require(
            values.currency.isEmpty && values.price == 0 || values.currency.isCurrency,
            "currency",
            "must be three capital letters (ISO 4217), or empty when there is no price"
        )
        let image = values.image.utf8
        let isAddress = ["https://", "http://", Self.ownFiles].contains {
            image.starts(with: $0.utf8) && image.count > $0.utf8.count
        }
        validation.require(
            image.isEmpty || isAddress && image.count <= 2_048 && !image.contains(where: isControl),
            "image",
            "must be an address that begins with https://, http:// or /assets/, of at most 2048 bytes"
        )
        validation.check(measureOf: values)
        validation.check(variant: values)
        for field in Item.fields {
            validation.check(codes: field.codes(of: values), field.name)
        }
        for (index, text) in values.cases.enumerated() {
            validation.require(
                CaseCode(text) != nil,
                "cases[\(index)]",
                "must be CODE=UNITS, with 2 to 10000 units"
            )
        }
        validation.require(
            !addsCodes || onlyAddsCodes,
            "add_codes",
            "must come with a mask of barcodes, cases or both"
        )
    }
}

extension UpsertItem: EntityEdit {
    package init(values: Item) {
        self.values = values
        fields = []
    }

    var onlyAddsCodes: Bool {
        addsCodes && !fields.isEmpty && fields.isSubset(of: [.barcodes, .cases])
    }
}

/// The set operations, whose default implementations would see only the eight bits of `rawValue`.
extension UpsertItem.Fields {
    public static func == (left: Self, right: Self) -> Bool { left.bits == right.bits }
    public static func != (left: Self, right: Self) -> Bool { left.bits != right.bits }

    @discardableResult
    public mutating func insert(_ member: Self) -> (inserted: Bool, memberAfterInsert: Self) {
        defer { formUnion(member) }
        return (!contains(member), member)
    }

    public func union(_ other: Self) -> Self { Self(bits: bits | other.bits) }
    public func intersection(_ other: Self) -> Self { Self(bits: bits & other.bits) }
    public func symmetricDifference(_ other: Self) -> Self { Self(bits: bits ^ other.bits) }

    public mutating func formUnion(_ other: Self) { self = union(other) }
    public mutating func formIntersection(_ other: Self) { self = intersection(other) }
    public mutating func formSymmetricDifference(_ other: Self) {
        self = symmetricDifference(other)
    }
}

extension Validation {
    fileprivate mutating func check(codes: [String], _ field: String) {
        fits(codes, field, max: ItemCode.perItemMax)
        var seen = Set<ItemCode>()
        for (index, code) in codes.prefix(ItemCode.perItemMax).enumerated() {
            require(
                ItemCode.lengths.contains(code.utf8.count) && NameRule.plain.accepts(code)
                    && !code.contains(where: ItemCode.separators.contains),
                "\(field)[\(index)]",
                "must be 6 to 64 bytes of printable ASCII, without spaces and without , ; |"
            )
            require(
                seen.insert(ItemCode(code)).inserted,
                "\(field)[\(index)]",
                "must not be repeated"
            )
        }
    }
}
