import Ledger

/// One operation of a history, prepared for the model: names are replaced by slots.
struct ModelOperation: Sendable {
    enum Action: Sendable {
        /// A command and the outcome that its client received, or nil if the client got no answer.
        case command(ModelCommand, observed: Outcome?)
        /// A call that was refused because its request id belongs to another command.
        case reuse
        /// A read and its result.
        case read(ModelRead)
    }

    /// A request id that was used for several different commands.
    struct SharedIdentity: Sendable {
        let slot: Slot
        /// The index of this operation's command among the commands that share the id.
        let command: Int
    }

    /// The call that a fault report names for this operation.
    let call: CallID
    let begin: HistoryInstant
    /// The time of the operation's return, or nil if it may take effect at any time after `begin`, or never.
    let end: HistoryInstant?
    /// The log time of the operation's entry, if an answer reported it.
    let logTime: LogTime?
    /// A sort key from the log position, which orders the search's attempts but never affects its verdict.
    let hint: UInt64
    let action: Action
    let identity: SharedIdentity?
    /// The slots that the operation may read or change, sorted.
    let footprint: [Slot]

    /// Whether the operation leaves the state unchanged, as reads and refusals do.
    var isPassive: Bool {
        switch action {
        case .read, .reuse: true
        case .command(_, observed: .refused?): identity == nil
        case .command: false
        }
    }
}

/// A command whose names are replaced by slots.
enum ModelCommand: Sendable {
    case upsertItem(Slot, UpsertItem, levels: [Slot])
    case upsertLocation(Slot, UpsertLocation, levels: [Slot])
    case receive([ModelLine])
    case adjust([ModelLine], hasReason: Bool)
    case sell([ModelLine])
    case reserve(Slot, Reserve, [ModelLine], replaces: Slot?, movesUnchangedLines: Bool)
    case extend(Slot, Extend)
    case confirm(Slot, Confirm, places: [ModelLevel])
    case fulfill(Slot, Fulfill)
    case release(Slot, Release)
    /// A command that the model doesn't know, which prevents the history from being searched.
    case unmodelled
    /// A command that fails validation, whatever the ledger's state.
    case malformed(FieldViolation)
}

/// A stock level, with the catalogue status of its item and its location.
struct ModelLevel: Sendable {
    let sku: SKU
    let location: LocationID
    let level: Slot
    let itemStatus: CatalogueLookup<ItemStatus>
    let locationStatus: CatalogueLookup<LocationStatus>
}

/// The total quantity that a command names for one level.
struct ModelLine: Sendable {
    let place: ModelLevel
    let quantity: Quantity
}

/// The status of an item or a location, which decides whether stock can be moved there.
///
/// Most histories create their catalogue once. The status is a constant if every order of events gives the same one
/// at the time of the operation. Otherwise it is looked up in the model.
enum CatalogueLookup<Value: Sendable>: Sendable {
    case certain(Value)
    case lookedUp(Slot)
}

enum ItemStatus: Sendable {
    case absent
    case active
    case archived
}

enum LocationStatus: Sendable {
    case absent
    case active
    case draining
    case closed
}

/// A read whose names are replaced by slots, with its observed result.
enum ModelRead: Sendable {
    case level(ModelLevel, StockLevel?)
    case item(Slot, [NamedLevel], Item?, [LevelView])
    case location(Slot, Location?)
    case reservation(Slot, Reservation?)
    case availability([ModelAvailability])
}

/// A level's slot, with its SKU and location.
struct NamedLevel: Sendable {
    let sku: SKU
    let location: LocationID
    let slot: Slot
}

/// One item of an availability read.
struct ModelAvailability: Sendable {
    let item: Slot
    /// All levels of the item that are named in the history.
    let levels: [NamedLevel]
    /// The locations of the levels.
    let locations: [CatalogueLookup<Location?>]
    /// The location to which the read was restricted, if any.
    let only: LocationID?
    let observed: AvailabilityReport
}
