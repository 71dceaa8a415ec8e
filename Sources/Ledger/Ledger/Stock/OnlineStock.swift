/// What a sales channel may show of one item at one location.
///
/// Availability reads, webhooks, feeds, web shops and comparisons all take their number from here, so that they agree.
public struct OnlineStock: Equatable, Sendable {
    public var level: StockLevel
    /// The part of `level.allotted` that the store's agent can return, or nil if the location has no agent.
    public var allotment: Quantity?
    /// Whether the item is active, and the location is active and sells online.
    public var isOffered: Bool
    /// False if the store has an agent, and that agent is offline.
    public var isConnected: Bool

    public init(
        _ level: StockLevel,
        allotment: Quantity? = nil,
        isOffered: Bool = true,
        isConnected: Bool = true
    ) {
        self.level = level
        self.allotment = allotment
        self.isOffered = isOffered
        self.isConnected = isConnected
    }

    /// The last known units for sale, including the agent's allotment, since those units are on the shelf.
    public var available: Quantity {
        isOffered ? max(0, level.returning(allotment ?? 0).availableOnline) : 0
    }

    /// The part of ``available`` that the cluster can promise without contacting the store.
    public var guaranteed: Quantity { isOffered ? max(0, level.availableOnline) : 0 }

    /// The units that an order can get now, which leaves out the allotment of an offline store.
    public var promisable: Quantity { isConnected ? available : guaranteed }

    /// The allotted units that are not for sale, because tills hold them or a lost agent may have sold them.
    package var withheld: Quantity { level.allotted - (allotment ?? 0) }

    /// Returns the stock with another state of its level, such as a past one.
    ///
    /// A level doesn't say how much of `allotted` is the agent's, so the same units count as withheld.
    package func with(_ other: StockLevel) -> OnlineStock {
        var stock = self
        stock.level = other
        if allotment != nil { stock.allotment = max(0, other.allotted - withheld) }
        return stock
    }
}

extension Location {
    /// Whether the location's stock counts for the digital channel.
    package var isOnline: Bool { sellsOnline && state == .active }
}

extension Reference {
    /// The reason code of the journal row of an edit after which an item or a location counts for the digital channel.
    package static let offered = Reference(unchecked: "OFFERED")
    /// The reason code of the journal row of an edit after which an item or a location no longer counts for it.
    package static let withdrawn = Reference(unchecked: "WITHDRAWN")

    /// Returns the reason code for an edit, whose row has no other trace of the change; `before` is nil for a new record.
    static func offering(from before: Bool?, to after: Bool, _ origin: CommandOrigin) -> Reference?
    {
        guard origin.featureVersion >= .fourthRelease, before == !after else { return nil }
        return after ? .offered : .withdrawn
    }
}
