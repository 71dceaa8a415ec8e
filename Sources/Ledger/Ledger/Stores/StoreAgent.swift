/// The ledger's record of the agent that runs at a store.
public struct StoreAgent: Equatable, Sendable {
    /// Whether the ledger accepts the agent's facts.
    public enum State: UInt8, Sendable {
        case active = 1
        /// A clone or an outdated copy of the agent's database forked its chain, and an operator must intervene.
        case frozen = 2
    }

    public var location: LocationID
    /// The epoch, which starts at 1 and increases whenever allotments are revoked or another agent takes over.
    public var epoch: UInt32
    /// The unique id that was generated when the registered agent's database was created.
    public var instance: Reference
    public var state: State
    public var settings: StoreSettings
    /// The sequence number of the last accepted fact, or 0 if there is none yet.
    public var lastSequence: UInt64 = 0
    /// The chain hash of the last accepted fact.
    public var lastHash = FactHash.start
    /// The log time of the agent's last registration or submission of facts.
    public var lastSeen: LogTime
    /// The time up to which the ledger has all of the store's facts.
    public var knownThrough = LogTime(microseconds: 0)
    /// Whether the cluster can reach the agent.
    package var link = StoreLink()
    /// The time of the last count at the store that found a difference and did not come from the agent.
    package var lastCountTime = LogTime(microseconds: 0)
    /// The total number of units allotted to the store, including the frozen units of earlier epochs.
    ///
    /// The ledger stores the sum of all steps, to check the allotments. Lists of stores give whole units instead.
    public var allottedUnits: Quantity = 0
    /// The number of accepted facts.
    public var factCount: UInt64 = 0
    /// The number of accepted facts that caused a conflict.
    public var conflictCount: UInt64 = 0
    /// The number of facts that were quarantined.
    public var quarantineCount: UInt64 = 0
    /// The state of the store's own database, if the connector is its agent.
    public var sourceHealth = SourceHealth()
    /// The version, which starts at 1 and increases with each change.
    public var version: UInt64 = 1

    /// Creates the record of an active agent that has no facts yet.
    public init(
        location: LocationID,
        epoch: UInt32,
        instance: Reference,
        settings: StoreSettings,
        lastSeen: LogTime
    ) {
        self.location = location
        self.epoch = epoch
        self.instance = instance
        state = .active
        self.settings = settings
        self.lastSeen = lastSeen
    }
}

extension StoreAgent: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [.init(1, \.sourceHealth, default: SourceHealth())]
}

/// The settings that an admin chooses for a store with an agent.
public struct StoreSettings: Equatable, Sendable {
    /// The percentage of on-hand stock that is kept out of allotments for the digital channel.
    ///
    /// With 0, the store's agent may be allotted the whole shelf.
    public var onlineShare: UInt8
    /// Whether the ledger releases holds automatically when a late fact uses up their stock.
    public var releasesHolds: Bool

    public init(onlineShare: UInt8 = 0, releasesHolds: Bool = true) {
        self.onlineShare = onlineShare
        self.releasesHolds = releasesHolds
    }

    /// Returns the largest allotment of a level that leaves the online share free.
    package func allotmentMax(onHand: Quantity) -> Quantity {
        let percent = Quantity(100 - min(onlineShare, 100))
        return onHand / 100 * percent + onHand % 100 * percent / 100
    }
}

/// The last fact of an ended epoch, which is retained permanently so that facts from an old disk can be salvaged.
public struct ClosedEpoch: Equatable, Sendable {
    /// The id of the database of the agent that was registered during the epoch.
    public var instance: Reference
    /// The sequence number of the epoch's last accepted or salvaged fact.
    public var lastSequence: UInt64
    /// The chain hash of the epoch's last accepted or salvaged fact.
    public var lastHash: FactHash

    public init(instance: Reference, lastSequence: UInt64, lastHash: FactHash) {
        self.instance = instance
        self.lastSequence = lastSequence
        self.lastHash = lastHash
    }
}

/// The units of one item that a store's agent may sell without contacting the cluster.
///
/// Both sides keep running totals of the units granted and used, instead of setting a balance. So a repeated or late
/// message changes nothing, and a lost one only leaves units unused until the next message.
public struct Allotment: Equatable, Sendable {
    /// The epoch to which `granted` and `used` belong.
    public var epoch: UInt32
    /// The total number of units granted in this epoch.
    public var granted: Quantity = 0
    /// The total number of units that facts used or returned, which is negative if more goods came in than went out.
    public var used: Quantity = 0
    /// The number of units that the cluster has asked the agent to return.
    public var recalled: Quantity = 0
    /// The units allotted in earlier epochs, which nobody can use until a count or an admin frees them.
    public var frozen: Quantity = 0

    public init(epoch: UInt32) { self.epoch = epoch }

    /// The number of units that the agent may still sell.
    public var open: Quantity { granted - used }
    /// The number of units that are withheld from everybody else: the open and the frozen ones.
    public var allotted: Quantity { open + frozen }

    /// Returns the open units that a level counts as allotted, which a dry run that assumes recalls has taken out.
    func open(in level: StockLevel) -> Quantity { max(0, min(open, level.allotted - frozen)) }

    /// Returns the allotment as of `epoch`; if that is a new epoch, all units that were open become frozen.
    public func rolled(to epoch: UInt32) -> Allotment {
        guard epoch != self.epoch else { return self }
        var rolled = Allotment(epoch: epoch)
        rolled.frozen = allotted
        return rolled
    }
}

/// An allotment together with its item's SKU, as it appears in answers.
public struct AllotmentView: Equatable, Sendable {
    public var sku: SKU
    public var allotment: Allotment
    public init(sku: SKU, allotment: Allotment) {
        self.sku = sku
        self.allotment = allotment
    }
}

/// The answer to a submission of facts.
public struct FactsReceipt: Equatable, Sendable {
    public var location: LocationID
    public var epoch: UInt32
    /// The sequence number of the store's last accepted fact, from this submission or an earlier one.
    public var lastSequence: UInt64
    /// The chain hash of the store's last accepted fact.
    public var lastHash: FactHash
    /// The fate of each submitted fact; a duplicate reports the fate from its first submission.
    public var fates: [FactFate]

    public init(
        location: LocationID,
        epoch: UInt32,
        lastSequence: UInt64,
        lastHash: FactHash,
        fates: [FactFate]
    ) {
        self.location = location
        self.epoch = epoch
        self.lastSequence = lastSequence
        self.lastHash = lastHash
        self.fates = fates
    }
}
