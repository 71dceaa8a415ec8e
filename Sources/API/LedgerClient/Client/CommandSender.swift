public import Ledger
import LedgerAPI

/// Sends commands to the ledger: `EstoqueClient` makes one call for each, and `Session` batches them.
public protocol CommandSender: Sendable {
    /// The name that the journal records as the sender of the commands.
    var actor: Ledger.Actor { get }

    /// Sends a request, and retries with the same id until it is answered or the timeout expires.
    /// - Parameters:
    ///   - request: The command, with its request id and actor.
    ///   - timeout: The timeout for all attempts together, or nil for the client's default.
    /// - Returns: The ledger's answer, which is never a refusal.
    /// - Throws: The ledger's refusal, or the failure that prevented an answer.
    func send(_ request: Request, timeout: Duration?) async throws(EstoqueError) -> Answer
}

extension CommandSender {
    /// Sends a command as this sender's actor, with a new request id unless one is given.
    public func send(
        _ command: Command,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try await send(Request(id: id, actor: actor, command: command), timeout: timeout)
    }

    /// Creates or updates an item, and returns its new version.
    public func upsert(
        _ item: UpsertItem,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<UInt64> {
        try await version(.upsertItem(item), id)
    }

    /// Gives an item another SKU, and returns its new version.
    public func renameItem(
        _ command: RenameItem,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<UInt64> {
        try await version(.renameItem(command), id)
    }

    /// Changes the unit of an item that has only opening stock, and returns its new version.
    public func changeUnit(
        _ command: ChangeUnit,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<UInt64> {
        try await version(.changeUnit(command), id)
    }

    /// Creates or updates a location, and returns its new version.
    public func upsert(
        _ location: UpsertLocation,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<UInt64> {
        try await version(.upsertLocation(location), id)
    }

    /// Records the arrival of goods.
    public func receive(
        _ receive: Receive,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.receive(receive), id)
    }

    /// Corrects the stock on hand, which requires a reason.
    public func adjust(
        _ adjust: Adjust,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.adjust(adjust), id)
    }

    /// Records a sale, which succeeds for all of its lines or for none.
    public func sell(
        _ sell: Sell,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.sell(sell), id)
    }

    /// Places a hold on stock, for all of the lines or for none.
    public func reserve(
        _ reserve: Reserve,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.reserve(reserve), id)
    }

    /// Extends the expiry time of a hold.
    public func extend(
        _ extend: Extend,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.extend(extend), id)
    }

    /// Confirms a hold, turning it into an order that doesn't expire.
    public func confirm(
        _ confirm: Confirm,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.confirm(confirm), id)
    }

    /// Records that an order has been paid.
    public func markPaid(
        _ command: MarkPaid,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.markPaid(command), id)
    }

    /// Records money that went back to an order's customer without goods.
    public func refundOrder(
        _ command: RefundOrder,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.refundOrder(command), id)
    }

    /// Settles what is due or owed on an order without money.
    public func waiveBalance(
        _ command: WaiveBalance,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.waiveBalance(command), id)
    }

    /// Takes back a payment, a refund or a waiver that was recorded by mistake.
    public func takeBackPayment(
        _ command: TakeBackPayment,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.takeBackPayment(command), id)
    }

    /// Moves an order, or some of its units, to another location.
    public func moveOrder(
        _ command: MoveOrder,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.moveOrder(command), id)
    }

    /// Records that staff can't find goods of an order.
    public func reportMissing(
        _ command: ReportMissing,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.reportMissing(command), id)
    }

    /// Records that reserved goods have been handed over or shipped.
    public func fulfill(
        _ fulfill: Fulfill,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.fulfill(fulfill), id)
    }

    /// Releases reserved stock, making it available again.
    public func release(
        _ release: Release,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.release(release), id)
    }
}

extension CommandSender {
    private func version(
        _ command: Command,
        _ id: RequestID
    ) async throws(EstoqueError) -> Applied<UInt64> {
        let answer = try await send(command, id: id)
        guard case .version(let version) = answer.outcome else { throw .unreadable(id) }
        return Applied(version, answer)
    }

    func levels(
        _ command: Command,
        _ id: RequestID
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        let answer = try await send(command, id: id)
        guard case .levels(let levels) = answer.outcome else { throw .unreadable(id) }
        return Applied(levels, answer)
    }

    func reservation(
        _ command: Command,
        _ id: RequestID
    ) async throws(EstoqueError) -> Applied<Reservation> {
        let answer = try await send(command, id: id)
        guard case .reservation(let reservation) = answer.outcome else { throw .unreadable(id) }
        return Applied(reservation, answer)
    }
}

extension EstoqueError {
    /// The error for an answer whose type doesn't match the command; the command may have been applied.
    static func unreadable(_ id: RequestID) -> EstoqueError {
        EstoqueError(.unreadableAnswer, isOutcomeUnknown: true, requestID: id)
    }
}
