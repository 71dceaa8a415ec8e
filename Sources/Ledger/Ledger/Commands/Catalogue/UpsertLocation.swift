/// Creates a location, or replaces all or some of its fields.
@dynamicMemberLookup
public struct UpsertLocation: Equatable, Sendable {
    /// The fields of a location that can be replaced individually.
    public struct Fields: OptionSet, Sendable {
        public let rawValue: UInt8
        public init(rawValue: UInt8) { self.rawValue = rawValue }
        public static let name = Fields(rawValue: 1)
        public static let kind = Fields(rawValue: 2)
        public static let priority = Fields(rawValue: 4)
        public static let sellsOnline = Fields(rawValue: 8)
        public static let state = Fields(rawValue: 16)
        public static let all: Fields = [.name, .kind, .priority, .sellsOnline, .state]
        public static let quantityBound = Fields(rawValue: 32)
    }

    /// The new field values; their `version` is ignored.
    package var values: Location
    /// The version that the location must have: 0 if it must not exist yet, or nil to skip the check.
    public var expectedVersion: UInt64?
    /// The fields to replace.
    ///
    /// An empty set replaces `Fields.all`, and the quantity bound if one is given. A non-empty set requires the
    /// location to exist.
    public var fields: Fields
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
    var featureVersion: FeatureVersion { fieldsVersion }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: values.id)) }

    func validate(_ validation: inout Validation) {
        validation.check(name: values.name, "name")
        validation.require(
            values.quantityBound >= 0,
            "quantity_bound",
            "must not be negative (0 means no limit)"
        )
    }
}

extension UpsertLocation: EntityEdit {
    package init(values: Location) {
        self.values = values
        fields = []
    }
}
