/// What the ledger says to a request, at a place in the log.
public struct Answer: Equatable, Sendable {
    /// Where the request was applied; a replay carries the position of the first time.
    public var position: Position
    /// The time of that entry.
    public var logTime: LogTime
    /// Done, or why not.
    public var outcome: Outcome
    /// True when the same request had been applied before.
    public var replayed: Bool
    /// True when nothing was done: this is what the answer would have been at the position.
    public var validated: Bool
    /// The levels whose allotments the request needs, as they were when it was applied.
    ///
    /// If there are any, the refusal is provisional: it is neither journaled nor remembered. The node recalls
    /// these allotments and submits the request again.
    package var levelsToRecall: [LevelView] = []
    public init(
        position: Position,
        logTime: LogTime,
        outcome: Outcome,
        replayed: Bool = false,
        validated: Bool = false
    ) {
        self.position = position
        self.logTime = logTime
        self.outcome = outcome
        self.replayed = replayed
        self.validated = validated
    }
}

/// Done, or refused by a rule of the business; both are applied, journaled and remembered.
///
/// What is larger than a word is indirect, since an outcome changes hands often on its way out.
public enum Outcome: Equatable, Sendable {
    /// An item or a location now has this version.
    case version(UInt64)
    /// The levels that a movement of stock left behind, one per (sku, location) it named.
    case levels([LevelView])
    /// The reservation as it now is.
    indirect case reservation(Reservation)
    /// The levels that a count corrected, and those that it left alone, since they had changed.
    indirect case counted(applied: [LevelView], outdated: [LevelView])
    /// The sale as it now is, after something came back.
    indirect case sale(Sale)
    indirect case transfer(Transfer)
    indirect case offer(Offer)
    /// A store's agent as it is now.
    indirect case store(StoreAgent)
    /// What became of facts.
    indirect case facts(FactsReceipt)
    /// Rights as they are now, in this epoch of the store.
    indirect case allotments(epoch: UInt32, [AllotmentView])
    /// Done, with nothing to show.
    case done
    /// What each command of a batch gave; none is a refusal.
    case batch([Outcome])
    indirect case refused(Refusal)
}

/// The buckets of one (sku, location), named by text.
public struct LevelView: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    public var level: StockLevel
    public init(sku: SKU, location: LocationID, level: StockLevel) {
        self.sku = sku
        self.location = location
        self.level = level
    }
}

/// A line that could not be had in full.
public struct Shortage: Equatable, Sendable {
    public var sku: SKU
    /// Where; nil: wherever the ledger would have placed it.
    public var location: LocationID?
    /// How many were asked for.
    public var requested: Quantity
    /// How many could be had.
    public var available: Quantity
    /// Further units that are allotted to a store that can't be reached.
    public var unreachable: Quantity = 0
    public init(sku: SKU, location: LocationID?, requested: Quantity, available: Quantity) {
        self.sku = sku
        self.location = location
        self.requested = requested
        self.available = available
    }
}
