/// What has happened to an order that could not simply be served where it was placed.
public struct OrderRouting: Equatable, Sendable {
    /// A step in the life of such an order.
    public enum Step: UInt8, Sendable {
        /// The order was accepted as a request to a store that is offline.
        case requested = 1
        /// The store that was asked has the goods.
        case accepted = 2
        /// The store lacked goods or stayed offline, so the order took the units of its backing.
        case servedFromBacking = 3
        /// The store lacked goods or stayed offline, and the request had no backing.
        case declined = 4
        /// A move or a cancellation waits for a store.
        case waiting = 5
        case moved = 6
        case cancelled = 7
        /// Staff couldn't find some of the goods, and no other location has taken them on.
        case notFound = 8
        /// A move or a cancellation was dropped, because the order was handed over or paid first.
        case unchanged = 9
    }

    public var lastStep: Step
    /// The change that waits for stores, if there is one.
    public var wait: OrderWait?
    /// The store at which the customer collects the order, while some of its goods have yet to be sent there.
    public var pickUp: LocationID?
    /// The time by which the customer gets the goods even if they come from the backing.
    public var promisedBy: LogTime?
    /// The locations that lacked the goods, to which the order never moves by itself.
    public var notFoundAt: [LocationID] = []
    /// The locations at which the order no longer has a line, whose agents must learn that.
    public var formerLocations: [LocationID] = []
    /// The number of times that the order has moved by itself.
    public var automaticMoves: Int32 = 0

    /// The maximum number of times that a delivery moves by itself.
    public static let automaticMovesMax: Int32 = 3

    public init(lastStep: Step) { self.lastStep = lastStep }
}

/// A change of an order that can't take effect until stores have seen it and reported all their sales.
///
/// An offline till may have sold the units that a request wants, or handed over those that a move or a cancellation
/// takes away. Only the store's agent knows, so the ledger decides when the agent names the order in a submission.
public struct OrderWait: Equatable, Sendable {
    public enum Kind: UInt8, Sendable {
        /// The order wants its waiting units from the stores.
        case request = 1
        case move = 2
        case cancellation = 3
    }

    public var kind: Kind
    /// The stores that have not answered yet.
    public var stores: [LocationID]
    /// The position of the entry that began the wait, which an agent's mirror must include.
    public var since: Position
    /// The time from which a request is decided without its stores; a move or a cancellation has none.
    public var decideBy: LogTime?
    /// The units to move or to cancel, which no till may hand over.
    public var lines: [StockLine] = []
    /// The location to which a move goes.
    public var destination: LocationID?
    /// The units that are reserved for the order at other locations, and that no till may hand over yet.
    public var backing: [StockLine] = []
    /// Whether a move takes the goods along; see ``MoveOrder/bringsGoods``.
    public var bringsGoods = false
    /// The reason code of a cancellation.
    public var reason: Reference?
    /// Whether a cancellation is dropped unless the order is still overdue for payment.
    public var ifOverdue = false
    /// The time for paying a request, which starts when it is confirmed, or 0 if there is no limit.
    public var unpaidMinutes: Int32 = 0

    public init(kind: Kind, stores: [LocationID], since: Position) {
        self.kind = kind
        self.stores = stores
        self.since = since
    }
}

extension Reservation {
    /// The order's requests, moves and missing goods, or nil if it has had none.
    public var routing: OrderRouting? {
        get { box == nil ? nil : details.routing }
        set { details.routing = newValue }
    }

    /// The change that waits for stores, if there is one.
    public var wait: OrderWait? { routing?.wait }

    /// Whether the customer can rely on getting the goods: the order is confirmed, or is a request with a backing.
    public var isPromised: Bool {
        state == .confirmed || state == .requested && wait?.backing.isEmpty == false
    }

    /// Whether the customer collects the order; an order without a recipient is neither a pick-up nor a delivery.
    public var isPickUp: Bool { recipient?.isDelivery == false }

    /// Whether the order has lines or routing that the hand-written encoders of holds leave out.
    package var isRouted: Bool { routing != nil || lines.contains { $0.waiting != 0 } }

    /// The units that the reservation keeps from everybody else while it is open: its open lines and its backing.
    package var reservedUnits: [StockLine] {
        lines.filter { $0.open > 0 }.map { $0.units($0.open) } + (wait?.backing ?? [])
    }

    /// The units that a request wants from stores that have not answered yet.
    package var requestedUnits: [StockLine] {
        guard let wait, wait.kind == .request else { return [] }
        return lines.filter { $0.waiting > 0 && wait.stores.contains($0.location) }
            .map { $0.units($0.waiting) }
    }

    /// The units that staff couldn't find, and for which no other location has been asked.
    package var missingUnits: [StockLine] {
        guard state == .confirmed else { return [] }
        let asked = wait?.kind == .request ? wait?.stores ?? [] : []
        return lines.filter { $0.waiting > 0 && !asked.contains($0.location) }
            .map { $0.units($0.waiting) }
    }

    /// Whether a location's agent must see the reservation's changes.
    package func concerns(_ location: LocationID) -> Bool {
        lines.contains { $0.location == location }
            || routing?.formerLocations.contains(location) == true
    }

    /// The time from which the leader must cancel the order as unpaid or decide its request, unless it changes.
    package var dueTime: LogTime? {
        if let wait { return wait.decideBy }
        return terms?.payBy.flatMap { isOverdue(at: $0) ? $0 : nil }
    }
}

extension ReservationLine {
    func units(_ quantity: Quantity) -> StockLine {
        StockLine(sku: sku, location: location, quantity: quantity)
    }
}

extension OrderRouting: NumberedRecord {
    init() { self.init(lastStep: .requested) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.lastStep, default: .requested), .init(2, \.wait), .init(3, \.pickUp),
        .init(4, \.promisedBy), .init(5, \.notFoundAt, default: []),
        .init(6, \.formerLocations, default: []), .init(7, \.automaticMoves, default: 0),
    ]
}

extension OrderWait: NumberedRecord {
    init() { self.init(kind: .request, stores: [], since: Position(0)) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.kind, default: .request), .init(2, \.stores, default: []),
        .init(3, \.since, default: Position(0)), .init(4, \.decideBy),
        .init(5, \.lines, default: []), .init(6, \.destination), .init(7, \.backing, default: []),
        .init(8, flag: \.bringsGoods), .init(9, \.reason), .init(10, flag: \.ifOverdue),
        .init(11, \.unpaidMinutes, default: 0),
    ]
}

extension OrderRouting.Step: FieldValue {}
extension OrderWait.Kind: FieldValue {}
