/// A discrepancy for people to review, usually caused by a fact that a store reported late.
public struct Conflict: Equatable, Sendable {
    public enum Kind: UInt8, CaseIterable, Sendable {
        /// More units are promised than exist; the conflict closes by itself when that ends.
        case oversold = 1
        /// On-hand stock is negative; the conflict closes by itself when that ends.
        case negativeOnHand = 2
        /// A fact names an item that is not in the catalogue, so its units remain unbooked in this conflict.
        case unknownItem = 3
        /// A fact doesn't match the document that it names, so its movement was booked as an adjustment.
        ///
        /// If `mismatch` is `countOutdated`, the conflict instead warns that a count may already include a booked
        /// movement. If it is `alreadyPaid` or `exceedsPayment`, the fact was booked, but a till took or refunded too
        /// much money. If the conflict has `wanted`, a delivery was booked without its costs in another currency.
        case unmatched = 4
        /// Both the store and the cluster changed the same price, and the ledger kept the cluster's.
        case edit = 5
        /// A clone or an outdated copy of the agent's database has reported facts, so the store is frozen.
        case fork = 6
    }

    public var kind: Kind
    public var location: LocationID
    /// The item concerned, or nil if the conflict concerns the whole store.
    public var sku: SKU?
    /// The position of the log entry that opened the conflict.
    public var openedAt: Position
    /// The log time at which the conflict was opened.
    public var openedTime: LogTime
    /// The fact that opened the conflict, or nil if an ordinary command did.
    public var cause: FactMark?
    /// The number of missing units, or the pending change of on-hand stock, which may be negative.
    public var quantity: Quantity = 0
    /// The units that the fact reported as damaged or set aside, or a negative number if it removed such units.
    public var damaged: Quantity = 0
    /// The first few reservations at risk: holds and then confirmed orders, each newest first.
    ///
    /// A hand-over that doesn't match names its order here.
    public var promises: [ReservationID] = []
    /// The reason why the fact didn't match its document, or nil if the kind is not `unmatched`.
    public var mismatch: Refusal.Reason?
    /// The price that the store tried to set, if the kind is `edit`, or else a cost in another currency.
    public var wanted: Money?
    /// The total cost of the pending units, if an unknown item was delivered with one.
    package var cost: Money?
    /// The time, price and document of the pending units, if an unknown item was sold or has a cost.
    package var trade: FactTrace?

    public init(
        kind: Kind,
        location: LocationID,
        sku: SKU?,
        openedAt: Position,
        openedTime: LogTime,
        cause: FactMark? = nil,
        quantity: Quantity = 0
    ) {
        self.kind = kind
        self.location = location
        self.sku = sku
        self.openedAt = openedAt
        self.openedTime = openedTime
        self.cause = cause
        self.quantity = quantity
    }
}

/// A fact that could not be booked, and is stored until an admin replays or discards it.
public struct QuarantinedFact: Equatable, Sendable {
    public var mark: FactMark
    public var fact: SubmittedFact
    /// The log time at which the fact was quarantined.
    public var since: LogTime

    public init(mark: FactMark, fact: SubmittedFact, since: LogTime) {
        self.mark = mark
        self.fact = fact
        self.since = since
    }
}

extension Conflict: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.damaged, default: 0), .init(2, \.cost), .init(3, \.trade),
    ]
}
