/// An item's property, as a name with a value.
public struct Attribute: Equatable, Sendable {
    public var name: String
    public var value: String
    public init(name: String, value: String) {
        self.name = name
        self.value = value
    }
}

/// The stock of one item at one location, divided into quantities called buckets.
public struct StockLevel: Equatable, Sendable {
    /// The units that are physically present; a fact that arrives late can make this negative.
    public var onHand: Quantity = 0
    /// The units that are promised to customers by open reservations.
    public var reserved: Quantity = 0
    /// The units that the store's agent may sell without contacting the cluster.
    public var allotted: Quantity = 0
    /// The part of `onHand` that can't be sold, for example because it is damaged.
    public var unavailable: Quantity = 0
    /// The units that are in transit to this location.
    public var incoming: Quantity = 0
    /// The units that are withheld from the digital channel.
    public var safetyStock: Quantity = 0
    /// The number of units that may be promised beyond the available stock.
    public var backorderLimit: Quantity = 0
    /// The version, which increases with each change.
    public var version: UInt64 = 0

    public init() {}

    /// The units that may still be promised.
    public var available: Quantity { onHand - reserved - allotted - unavailable }
    /// The units that the digital channel may sell.
    public var availableOnline: Quantity { available - safetyStock }

    /// This level, or nil if it can't supply an online order, even by a backorder or after a recall.
    package var ifPlaceable: StockLevel? {
        capacity(backorders: true) > 0 || allotted > 0 ? self : nil
    }

    /// Returns the level as it would be after a store's agent has returned this many allotted units.
    package func returning(_ units: Quantity) -> StockLevel {
        var level = self
        level.allotted -= units
        return level
    }

    /// Returns the number of units that an online order may take from this level.
    package func capacity(backorders: Bool) -> Quantity {
        max(0, availableOnline + (backorders ? backorderLimit : 0))
    }
}

/// The customer, store or order that a reservation belongs to.
public struct Owner: Equatable, Hashable, Sendable {
    public enum Kind: UInt8, Sendable {
        case customer = 1
        case store = 2
        case order = 3
    }
    public var kind: Kind
    /// The identifier of the customer, store or order.
    public var reference: Reference
    public init(kind: Kind, reference: Reference) {
        self.kind = kind
        self.reference = reference
    }
}

/// The quantities of one item at one location within a reservation.
public struct ReservationLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The number of units that were ordered from this location, less those that have moved to another.
    public var requested: Quantity
    /// The number of units that were handed over.
    public var fulfilled: Quantity = 0
    /// The number of units that were released without being handed over.
    public var released: Quantity = 0
    /// The number of fulfilled units that the customer has returned.
    public var returned: Quantity = 0
    /// The number of outstanding units that are not reserved: a store has yet to promise them, or they were not found.
    public var waiting: Quantity = 0

    /// The number of units that the customer is still to get: neither fulfilled nor released.
    public var outstanding: Quantity { requested - fulfilled - released }
    /// The number of outstanding units that are reserved.
    public var open: Quantity { outstanding - waiting }

    public init(sku: SKU, location: LocationID, requested: Quantity) {
        self.sku = sku
        self.location = location
        self.requested = requested
    }
}

/// Stock that is set aside for an owner, first as a hold that expires and then as a confirmed order.
public struct Reservation: Equatable, Sendable {
    public enum State: UInt8, Sendable {
        case held = 1
        case confirmed = 2
        case fulfilled = 3
        case released = 4
        case expired = 5
        /// An order that is not confirmed yet, because it wants units from a store that is offline.
        case requested = 6
    }

    /// The identifier that the client chose.
    public var id: ReservationID
    public var owner: Owner
    public var state: State
    /// Whether the order may not be filled, which a node adds when it is looked up, and the ledger doesn't store.
    public var isAtRisk = false
    /// One line per SKU and location, in the order of their first appearance in the request.
    public var lines: [ReservationLine]
    /// The time at which the reservation expires, which matters only while it is HELD.
    public var expireTime: LogTime
    /// The latest time to which the hold can be extended, fixed at its creation.
    public var maxExpireTime: LogTime
    /// The reference of the order that the reservation was confirmed for.
    public var orderReference: Reference?
    /// The order's recipient, which clients see only in the journal and in lists, not in answers or lookups by id.
    public var recipient: Recipient?
    var box: OrderDetails.Box?
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64

    public init(
        id: ReservationID,
        owner: Owner,
        state: State,
        lines: [ReservationLine],
        expireTime: LogTime,
        maxExpireTime: LogTime,
        orderReference: Reference?,
        version: UInt64
    ) {
        self.id = id
        self.owner = owner
        self.state = state
        self.lines = lines
        self.expireTime = expireTime
        self.maxExpireTime = maxExpireTime
        self.orderReference = orderReference
        self.version = version
    }
}
