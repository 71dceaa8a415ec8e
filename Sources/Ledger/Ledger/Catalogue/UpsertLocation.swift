/// Creates a location, or replaces all or some of its fields.
@dynamicMemberLookup
public struct UpsertLocation: Equatable, Sendable {
    /// The fields of a location that can be replaced individually.
    public struct Fields: OptionSet, FieldSet, Sendable {
        package let bits: UInt16
        /// The bits of the first eight fields only; use `contains` for the others.
        public var rawValue: UInt8 { UInt8(truncatingIfNeeded: bits) }

        public init(rawValue: UInt8) { bits = UInt16(rawValue) }
        package init(bits: UInt16) { self.bits = bits }
        public static let name = Fields(rawValue: 1)
        public static let kind = Fields(rawValue: 2)
        public static let priority = Fields(rawValue: 4)
        public static let sellsOnline = Fields(rawValue: 8)
        public static let state = Fields(rawValue: 16)
        public static let all: Fields = [.name, .kind, .priority, .sellsOnline, .state]
        public static let quantityBound = Fields(rawValue: 32)
        public static let address = Fields(bits: 64)
        public static let coordinates = Fields(bits: 128)
        public static let timeZone = Fields(bits: 256)
        public static let openingHours = Fields(bits: 512)
        public static let scaleLabels = Fields(bits: 1_024)
        public static let taxId = Fields(bits: 2_048)
    }

    /// The new field values; their `version` is ignored.
    package var values: Location
    /// The version that the location must have: 0 if it must not exist yet, or nil to skip the check.
    public var expectedVersion: UInt64?
    /// The fields to replace.
    ///
    /// An empty set replaces `Fields.all`, and any other field that has a value. A non-empty set requires the
    /// location to exist.
    public var fields: Fields
    /// The creator's time zone, which a new location gets if neither the command nor the ledger's settings name one.
    ///
    /// If it is empty or unknown, the node that receives the command uses its own.
    public var defaultTimeZone = ""

    public init(
        id: LocationID,
        name: String,
        kind: Location.Kind = .store,
        priority: Int32 = 100,
        sellsOnline: Bool = true,
        state: Location.State = .active,
        expectedVersion: UInt64? = nil,
        fields: Fields = []
    ) {
        values = Location(
            id: id,
            name: name,
            kind: kind,
            priority: priority,
            sellsOnline: sellsOnline,
            state: state,
            version: 0
        )
        self.expectedVersion = expectedVersion
        self.fields = fields
    }

    /// Exposes the location's fields as properties of the command.
    public subscript<Value>(dynamicMember path: WritableKeyPath<Location, Value>) -> Value {
        get { values[keyPath: path] }
        set { values[keyPath: path] = newValue }
    }
}

extension UpsertLocation: LedgerCommand {
    static var journalKind: JournalRow.Kind { .upsertLocation }
    static var scope: CommandScope { .batchable }
    package var command: Command { .upsertLocation(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: values.id)) }

    static let numbered: [NumberedField<Self>] = [.init(1, \.defaultTimeZone, default: "")]

    func validate(_ validation: inout Validation) {
        validation.check(name: values.name, "name")
        validation.require(
            values.quantityBound >= 0,
            "quantity_bound",
            "must not be negative (0 means no limit)"
        )
        validation.check(name: values.address, "address")
        validation.require(
            values.coordinates.isEmpty || Coordinates(values.coordinates) != nil,
            "coordinates",
            "must be a latitude and a longitude in decimal degrees, such as 38.7223,-9.1393"
        )
        validation.check(timeZone: values.timeZone)
        validation.check(scaleLabels: values.scaleLabels)
        validation.check(taxID: values.taxId)
        let hours = values.openingHours
        validation.require(
            hours.isEmpty
                || hours.utf8.count <= LedgerLimits.titleBytesMax && OpeningHours(hours) != nil,
            "opening_hours",
            "must be like Mo-Fr 09:00-19:00; Sa 10:00-14:00, in at most \(LedgerLimits.titleBytesMax) bytes"
        )
    }
}

extension UpsertLocation: EntityEdit {
    package init(values: Location) {
        self.values = values
        fields = []
    }
}

/// The set operations, whose default implementations would see only the eight bits of `rawValue`.
extension UpsertLocation.Fields {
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
