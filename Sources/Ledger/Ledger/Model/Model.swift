/// One named property of an item.
public struct Attribute: Equatable, Sendable {
    public var name: String
    public var value: String
    public init(name: String, value: String) {
        self.name = name
        self.value = value
    }
}

/// The buckets of one item at one location.
public struct StockLevel: Equatable, Sendable {
    /// Signed: a late fact may take it below zero.
    public var onHand: Quantity = 0
    /// Promised to customers.
    public var reserved: Quantity = 0
    /// Granted to store agents.
    public var allotted: Quantity = 0
    /// Damaged or on hold; a part of what is on hand.
    public var unavailable: Quantity = 0
    /// On its way.
    public var incoming: Quantity = 0
    /// Kept back from the digital channel.
    public var safetyStock: Quantity = 0
    /// How far below zero promises may take what is available.
    public var backorderLimit: Quantity = 0
    /// One more with each change.
    public var version: UInt64 = 0

    /// All zeros.
    public init() {}

    /// What may still be promised; the one place where it is computed.
    public var available: Quantity { onHand - reserved - allotted - unavailable }
    /// What the digital channel may sell.
    public var availableOnline: Quantity { available - safetyStock }

    /// Nil where no line can be placed, not even after a recall.
    package var ifPlaceable: StockLevel? {
        capacity(backorders: true) > 0 || allotted > 0 ? self : nil
    }

    /// The level as it would be after a store's agent has returned this many allotted units.
    package func returning(_ units: Quantity) -> StockLevel {
        var level = self
        level.allotted -= units
        return level
    }

    /// Units that the ledger may place here.
    package func capacity(backorders: Bool) -> Quantity {
        max(0, availableOnline + (backorders ? backorderLimit : 0))
    }
}

/// Who holds a reservation.
public struct Owner: Equatable, Hashable, Sendable {
    public enum Kind: UInt8, Sendable {
        case customer = 1
        case store = 2
        case order = 3
    }
    public var kind: Kind
    /// Which one of that kind.
    public var reference: Reference
    public init(kind: Kind, reference: Reference) {
        self.kind = kind
        self.reference = reference
    }
}

/// One (item, location) of a reservation.
public struct ReservationLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// How many were asked for.
    public var requested: Quantity
    /// How many were handed over.
    public var fulfilled: Quantity = 0
    /// How many were given back.
    public var released: Quantity = 0
    /// How many of those handed over came back.
    public var returned: Quantity = 0

    /// `requested = open + fulfilled + released`.
    public var open: Quantity { requested - fulfilled - released }

    public init(sku: SKU, location: LocationID, requested: Quantity) {
        self.sku = sku
        self.location = location
        self.requested = requested
    }
}

/// The record that an order was paid; the ledger itself takes no money.
public struct OrderPayment: Equatable, Sendable {
    /// The payment's identifier in the system that took the money.
    public var reference: Reference
    /// When the order was marked as paid.
    public var time: LogTime
    public init(reference: Reference, time: LogTime) {
        self.reference = reference
        self.time = time
    }
}

/// A promise of stock.
public struct Reservation: Equatable, Sendable {
    public enum State: UInt8, Sendable {
        case held = 1
        case confirmed = 2
        case fulfilled = 3
        case released = 4
        case expired = 5
    }

    /// The identity that the client chose.
    public var id: ReservationID
    public var owner: Owner
    public var state: State
    /// One per (sku, location), in the order first asked for.
    public var lines: [ReservationLine]
    /// When a HELD one expires; meaningless in other states.
    public var expireTime: LogTime
    /// No extension goes beyond it; fixed at creation.
    public var maxExpireTime: LogTime
    /// The order it was confirmed for.
    public var orderReference: Reference?
    /// Clients get it in the journal and in lists, not in answers or by the reservation's id.
    public var recipient: Recipient?
    /// Nil until the order is marked as paid.
    public var payment: OrderPayment?
    /// 1 at creation, one more with each change.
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
