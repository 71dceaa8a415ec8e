/// A command of a client, with its identity.
public struct Request: Equatable, Sendable {
    /// The identity that the client chose.
    public var id: RequestID
    public var actor: Actor
    public var command: Command
    /// Added by the node that takes it; no part of what the client has asked.
    package var copies: [DocumentCopy]
    /// Set by that node too: a hold that replaces another has movements for the lines that stay as they were.
    ///
    /// Promises are found by their movements. Entries without it must go on being applied as earlier programs do.
    package var movesKeptLines: Bool
    /// Set by that node once the request has waited long enough for stores to return their allotments.
    package var skipsRecall = false
    public init(id: RequestID, actor: Actor, command: Command) {
        self.init(id: id, actor: actor, command: command, copies: [], movesKeptLines: false)
    }

    init(
        id: RequestID,
        actor: Actor,
        command: Command,
        copies: [DocumentCopy],
        movesKeptLines: Bool
    ) {
        (self.id, self.actor, self.command) = (id, actor, command)
        (self.copies, self.movesKeptLines) = (copies, movesKeptLines)
    }
}

/// Everything that a client can ask the ledger to change.
///
/// Indirect: inline, each of the many hands that a command goes through would copy all fields of the largest.
public indirect enum Command: Equatable, Sendable {
    case upsertItem(UpsertItem)
    case upsertLocation(UpsertLocation)
    case receive(Receive)
    case adjust(Adjust)
    case sell(Sell)
    case reserve(Reserve)
    case extend(Extend)
    case confirm(Confirm)
    case fulfill(Fulfill)
    case release(Release)
    case markUnavailable(MarkUnavailable)
    case writeOff(WriteOff)
    case setStockPolicy(SetStockPolicy)
    case returnGoods(ReturnGoods)
    case count(Count)
    case createTransfer(CreateTransfer)
    case shipTransfer(ShipTransfer)
    case receiveTransfer(ReceiveTransfer)
    case cancelTransfer(CancelTransfer)
    case setOffer(SetOffer)
    case batch(Batch)
    case registerStore(RegisterStore)
    case submitFacts(SubmitFacts)
    case grantAllotment(GrantAllotment)
    case recallAllotment(RecallAllotment)
    case revokeAllotment(RevokeAllotment)
    case resolveConflict(ResolveConflict)
    case replayFact(ReplayFact)
    case setAccess(SetAccess)
    case setRetention(SetRetention)
    /// Submitted by nodes, never by clients.
    case disconnectStore(DisconnectStore)
    /// Only as what a fact tells: nobody asks for it.
    case returnAllotment(ReturnAllotment)
}

/// A quantity of one item at one location.
public struct StockLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    public var quantity: Quantity
    public init(sku: SKU, location: LocationID, quantity: Quantity) {
        self.sku = sku
        self.location = location
        self.quantity = quantity
    }
}
