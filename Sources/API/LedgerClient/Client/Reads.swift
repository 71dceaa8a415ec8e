public import Ledger

/// The consistency that a read requires.
public enum ReadConsistency: Equatable, Sendable {
    /// Reads whatever the node has applied, and reports the staleness bound.
    case stale
    /// Fails unless the node's state is at most `maxStaleness` out of date.
    case bounded(maxStaleness: Duration)
    /// Includes everything up to a position that the caller has seen.
    case session(minPosition: Position)
    /// Includes everything acknowledged before the read began.
    case linearizable
}

/// The value that a read returned, with its log position and staleness bound.
public struct ReadResult<Value: Sendable>: Sendable {
    /// The value that was read.
    public var value: Value
    /// The value reflects every log entry up to this position, and no later one.
    public var position: Position
    /// The most by which the value can be out of date, or nil if that is unknown.
    public var staleness: Duration?
    /// The node that answered.
    public var node: String
    /// The Raft role of the node that answered.
    public var role: Role
    /// The measured items whose quantities or offers the value has.
    public var measures = Measures()

    /// A node's Raft role.
    public enum Role: Sendable {
        case leader
        case follower
        case candidate
        case learner
        /// A role that this client doesn't know.
        case other
    }
}

extension ReadResult: Equatable where Value: Equatable {}

extension ReadResult {
    /// Returns the same read with its value converted.
    package func map<Other>(_ convert: (Value) -> Other) -> ReadResult<Other> {
        let role: ReadResult<Other>.Role =
            switch role {
            case .leader: .leader
            case .follower: .follower
            case .candidate: .candidate
            case .learner: .learner
            case .other: .other
            }
        return ReadResult<Other>(
            value: convert(value),
            position: position,
            staleness: staleness,
            node: node,
            role: role,
            measures: measures
        )
    }
}

/// An item with its stock at every location.
public struct StockedItem: Equatable, Sendable {
    /// The item.
    public var item: Item
    /// One level for each location that has ever stocked the item.
    public var levels: [LevelView]

    /// Pairs an item with its levels, which must have been read at the same position.
    public init(item: Item, levels: [LevelView]) {
        self.item = item
        self.levels = levels
    }
}

/// One item's availability for online sale.
public struct ItemAvailability: Equatable, Sendable {
    /// A summary of an item's availability.
    public enum Status: Sendable {
        case inStock
        case lowStock
        case outOfStock
        case backorder
        /// There is no such item.
        case unknownItem
    }

    /// The item.
    public var sku: SKU
    /// A summary of the availability, such as in stock or low stock.
    public var status: Status
    /// The units on the shelf as the ledger last knew it, including those allotted to stores; at most 100.
    public var available: Quantity
    /// The part of ``available`` that the cluster can reserve without contacting any store.
    public var guaranteed: Quantity = 0
    /// False if a store with some of the units is offline.
    ///
    /// Then only ``guaranteed`` units are sure to be reservable.
    public var isConnected = true
    /// The time up to which the stores' sales are included.
    ///
    /// It is nil if no store with an agent is involved, or if one of the agents has never reported.
    public var knownThrough: LogTime?
    /// The price, in minor units of `currency`.
    public var price: Int64
    /// The ISO 4217 currency code, or empty if the item has no price.
    public var currency: String
    /// The version of the item's catalogue record.
    public var version: UInt64
}
