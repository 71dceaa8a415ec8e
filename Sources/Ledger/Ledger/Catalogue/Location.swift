/// A store or a warehouse.
public struct Location: Equatable, Sendable {
    public enum Kind: UInt8, CaseIterable, Choice, Sendable {
        case store = 1
        case warehouse = 2

        package static let words = namesInCapitals
    }
    public enum State: UInt8, CaseIterable, Choice, Sendable {
        case active = 1
        case draining = 2
        case closed = 3

        package static let words = namesInCapitals
    }

    /// The identifier that the client chose.
    public var id: LocationID
    public var name: String
    public var kind: Kind
    /// The rank used when the ledger chooses a location for an order; lower values are tried first.
    public var priority: Int32
    /// Whether the digital channel may sell this location's stock.
    public var sellsOnline: Bool
    public var state: State
    /// The largest stock change that one line may make unless the command sets `really`; 0 means no limit.
    public var quantityBound: Int32 = 0
    /// The postal address on one line; like the three fields below, it is empty if it is not set.
    public var address = ""
    /// The latitude and the longitude, in the form that ``Coordinates`` parses.
    public var coordinates = ""
    /// The IANA name of the time zone in which the opening hours apply.
    public var timeZone = ""
    /// The weekly opening hours, in the form that ``OpeningHours`` parses.
    public var openingHours = ""
    /// The layouts of the store's scale labels, such as `20IIIIIWWWWWC`, separated by spaces.
    public var scaleLabels = ""
    /// The location's tax number, such as a CNPJ, without punctuation.
    public var taxId = ""
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64

    public init(
        id: LocationID,
        name: String,
        kind: Kind,
        priority: Int32,
        sellsOnline: Bool,
        state: State,
        version: UInt64
    ) {
        self.id = id
        self.name = name
        self.kind = kind
        self.priority = priority
        self.sellsOnline = sellsOnline
        self.state = state
        self.version = version
    }
}

extension Location: Entity {
    package typealias Edit = UpsertLocation
    package typealias Mask = UpsertLocation.Fields

    package static let noun = "location"
    package static let identityNames = (column: "id", http: "location")
    package static let fields: [Field<Location>] = [
        Field(
            "name",
            .name,
            .text(.init(get: { $0.name }, set: { $0.name = $1 })),
            "The location's display name."
        ),
        Field(
            "kind",
            .kind,
            .choice(.init(get: { $0.kind.ordinal }, set: { $0.kind.ordinal = $1 }), Kind.words),
            "The kind of location. The default is STORE."
        ),
        Field(
            "priority",
            .priority,
            .number(.init(get: { $0.priority }, set: { $0.priority = $1 })),
            "The rank used when the ledger chooses a location for an order. Lower values are tried first."
        ),
        Field(
            "sells_online",
            .sellsOnline,
            .flag(.init(get: { $0.sellsOnline }, set: { $0.sellsOnline = $1 })),
            "Whether the digital channel may sell this location's stock.",
            label: "online"
        ),
        Field(
            "state",
            .state,
            .choice(.init(get: { $0.state.ordinal }, set: { $0.state.ordinal = $1 }), State.words),
            "A DRAINING location accepts no new goods or holds."
        ),
        Field(
            "quantity_bound",
            .quantityBound,
            .number(.init(get: { $0.quantityBound }, set: { $0.quantityBound = $1 })),
            "The largest stock change that one line may make unless the command sets `really`. 0 means no limit.",
            since: .shops,
            label: "bound"
        ),
        Field(
            "address",
            .address,
            .text(.init(get: { $0.address }, set: { $0.address = $1 })),
            "The location's postal address, on one line.",
            since: .thirdRelease
        ),
        Field(
            "coordinates",
            .coordinates,
            .text(.init(get: { $0.coordinates }, set: { $0.coordinates = $1 })),
            "The latitude and the longitude in decimal degrees, such as 38.7223,-9.1393.",
            since: .thirdRelease
        ),
        Field(
            "time_zone",
            .timeZone,
            .text(.init(get: { $0.timeZone }, set: { $0.timeZone = $1 })),
            "The IANA name of the time zone, such as Europe/Lisbon.",
            since: .thirdRelease,
            label: "zone"
        ),
        Field(
            "opening_hours",
            .openingHours,
            .text(.init(get: { $0.openingHours }, set: { $0.openingHours = $1 })),
            "The weekly opening hours in local time, such as Mo-Fr 09:00-19:00; Sa 10:00-14:00.",
            since: .thirdRelease,
            label: "hours"
        ),
        Field(
            "scale_labels",
            .scaleLabels,
            .text(.init(get: { $0.scaleLabels }, set: { $0.scaleLabels = $1 })),
            "The layouts of the store's scale labels, such as 20IIIIIWWWWWC, separated by spaces.",
            since: .thirdRelease
        ),
        Field(
            "tax_id",
            .taxId,
            .text(.init(get: { $0.taxId }, set: { $0.taxId = $1 })),
            "The location's tax number, such as a CNPJ, without punctuation.",
            since: .thirdRelease
        ),
    ]

    package init(blank identity: LocationID) {
        self = UpsertLocation(id: identity, name: "").values
    }

    package var identity: LocationID { id }
}
