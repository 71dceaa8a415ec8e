/// One item of a transfer.
///
/// Invariant: `requested ≥ shipped = received + rejected + lost + inTransit`, each ≥ 0.
public struct TransferLine: Equatable, Sendable {
    public var sku: SKU
    /// The number of units to transfer.
    public var requested: Quantity
    /// The number of units that left the source, excluding any that a cancellation brought back.
    public var shipped: Quantity = 0
    /// The number of units that arrived in sellable condition.
    public var received: Quantity = 0
    /// The number of units that arrived damaged.
    public var rejected: Quantity = 0
    /// The number of units that were lost in transit.
    public var lost: Quantity = 0

    /// The number of units that were shipped, and have neither arrived nor been lost.
    public var inTransit: Quantity { shipped - received - rejected - lost }
    /// The number of units that remain to be shipped.
    public var unshipped: Quantity { requested - shipped }

    public init(sku: SKU, requested: Quantity) {
        self.sku = sku
        self.requested = requested
    }
}

/// Goods that move from one location to another.
///
/// ```
///            ship             all shipped, nothing in transit
///  DRAFT ───────────▶ IN_TRANSIT ───────────▶ CLOSED
///    │ cancel              │ cancel
///    ▼                     ▼
///  CANCELLED          CANCELLED, or CLOSED when something had arrived or was lost
/// ```
public struct Transfer: Equatable, Sendable {
    public enum State: UInt8, Sendable {
        /// Nothing has been shipped yet.
        case draft = 1
        case inTransit = 2
        /// The final state of a transfer of which some goods arrived or were lost.
        case closed = 3
        /// The final state of a transfer that was cancelled before any goods arrived or were lost.
        case cancelled = 4
    }

    /// The identifier that the client chose.
    public var id: TransferID
    /// The source location.
    public var from: LocationID
    /// The destination location.
    public var to: LocationID
    /// One line per item, in the order of their first appearance in the request.
    public var lines: [TransferLine]
    public var state: State
    /// The external document reference that was given when the transfer was created.
    public var document: Reference?
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64

    public init(
        id: TransferID,
        from: LocationID,
        to: LocationID,
        lines: [TransferLine],
        state: State,
        document: Reference?,
        version: UInt64
    ) {
        self.id = id
        self.from = from
        self.to = to
        self.lines = lines
        self.state = state
        self.document = document
        self.version = version
    }

    /// Whether goods may still be shipped or received: DRAFT or IN_TRANSIT.
    public var isOpen: Bool { state == .draft || state == .inTransit }
}
