/// The ledger's result for a request, with the log position at which the request was applied.
public struct Answer: Equatable, Sendable {
    /// The position at which the request was applied; a repeated request gets the original position.
    public var position: Position
    /// The log time at which the request was applied.
    public var logTime: LogTime
    /// The command's result, or the reason why it was refused.
    public var outcome: Outcome
    /// Whether this is the stored answer to a request that was applied earlier.
    public var replayed: Bool
    /// Whether this answer comes from a dry run, which changed nothing.
    public var validated: Bool
    /// The levels whose allotments the request needs, in their state when the request was applied.
    ///
    /// If there are any, the refusal is provisional: it is neither journaled nor remembered. The node recalls these
    /// allotments and submits the request again.
    package var levelsToRecall: [LevelView] = []
    /// The measures of the items that the outcome names, which the service adds and the ledger doesn't store.
    public var measures = Measures()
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

/// The result of a command, or its refusal by a business rule; both are journaled and remembered.
///
/// Large cases are indirect, because an outcome is copied many times on its way to the client.
public enum Outcome: Equatable, Sendable {
    /// The new version of the item or location that was edited.
    case version(UInt64)
    /// The stock levels after the command, one for each SKU and location that it named.
    case levels([LevelView])
    /// The reservation after the command.
    indirect case reservation(Reservation)
    /// The levels that a count corrected, and the levels that it skipped because they changed after counting began.
    indirect case counted(applied: [LevelView], outdated: [LevelView])
    /// The sale after a return of goods.
    indirect case sale(Sale)
    indirect case transfer(Transfer)
    indirect case offer(Offer)
    /// The record of the store's agent after the command.
    indirect case store(StoreAgent)
    /// The result of submitting or replaying facts.
    indirect case facts(FactsReceipt)
    /// The store's allotments after the command, with its current epoch.
    indirect case allotments(epoch: UInt32, [AllotmentView])
    /// The orders whose recipients were erased.
    case erased([ReservationID])
    /// The supplier after the command, without its items.
    indirect case supplier(Supplier)
    /// The purchase order after the command.
    indirect case purchaseOrder(PurchaseOrder)
    /// The command succeeded and returns no data.
    case done
    /// The outcome of each command of an accepted batch, none of which is a refusal.
    case batch([Outcome])
    indirect case refused(Refusal)
}

/// A stock level together with its SKU and location id.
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

/// A line of a request whose full quantity was not available.
public struct Shortage: Equatable, Sendable {
    public var sku: SKU
    /// The location, or nil if the ledger was to choose one.
    public var location: LocationID?
    /// The number of units requested.
    public var requested: Quantity
    /// The number of units that were available.
    public var available: Quantity
    /// The number of additional units that are allotted to stores that can't be reached.
    public var unreachable: Quantity = 0
    /// The measure of the quantities, which the answering node adds and the ledger doesn't store.
    public var measure = Measure.piece
    public init(sku: SKU, location: LocationID?, requested: Quantity, available: Quantity) {
        self.sku = sku
        self.location = location
        self.requested = requested
        self.available = available
    }
}
