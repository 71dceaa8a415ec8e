public import Ledger
import LedgerAPI

/// The commands about returns, counts, transfers and offers.
extension CommandSender {
    /// Marks units as unavailable for sale, such as damaged ones, or makes them available again.
    public func markUnavailable(
        _ command: MarkUnavailable,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.markUnavailable(command), id)
    }

    /// Removes unavailable units from stock permanently.
    public func writeOff(
        _ command: WriteOff,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.writeOff(command), id)
    }

    /// Sets the safety stock and the backorder limit of an item at a location.
    public func setStockPolicy(
        _ command: SetStockPolicy,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[LevelView]> {
        try await levels(.setStockPolicy(command), id)
    }

    /// Records the return of goods from a sale or an order.
    public func returnGoods(
        _ command: ReturnGoods,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Outcome> {
        try await outcome(.returnGoods(command), id)
    }

    /// Records a physical stock count.
    public func count(
        _ command: Count,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Outcome> {
        try await outcome(.count(command), id)
    }

    /// Creates a planned transfer of goods between two locations.
    public func createTransfer(
        _ command: CreateTransfer,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Transfer> {
        try await transfer(.createTransfer(command), id)
    }

    /// Records that a transfer's goods have left the source.
    public func shipTransfer(
        _ command: ShipTransfer,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Transfer> {
        try await transfer(.shipTransfer(command), id)
    }

    /// Records that a transfer's goods have arrived at the destination.
    public func receiveTransfer(
        _ command: ReceiveTransfer,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Transfer> {
        try await transfer(.receiveTransfer(command), id)
    }

    /// Cancels a transfer, returning any goods in transit to the source.
    public func cancelTransfer(
        _ command: CancelTransfer,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Transfer> {
        try await transfer(.cancelTransfer(command), id)
    }

    /// Submits a store's price change, which is based on a price that may be outdated.
    ///
    /// The value is nil if the price has since been changed elsewhere. The ledger's price then stays, and if the two
    /// differ, a conflict records both.
    public func proposeOffer(
        _ command: SetOffer,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Offer?> {
        let answer = try await send(.setOffer(command), id: id)
        switch answer.outcome {
        case .offer(let offer): return Applied(offer, answer)
        case .done: return Applied(nil, answer)
        default: throw .unreadable(id)
        }
    }

    /// Sets an item's price and attributes at one location.
    ///
    /// For a command with a base price, use ``proposeOffer(_:id:)``.
    public func setOffer(
        _ command: SetOffer,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Offer> {
        let answer = try await send(.setOffer(command), id: id)
        guard case .offer(let offer) = answer.outcome else { throw .unreadable(id) }
        return Applied(offer, answer)
    }

    /// Applies several commands atomically, and returns the outcome of each.
    public func together(
        _ commands: [Command],
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<[Outcome]> {
        let answer = try await send(.batch(Batch(commands: commands)), id: id)
        guard case .batch(let outcomes) = answer.outcome else { throw .unreadable(id) }
        return Applied(outcomes, answer)
    }

    private func outcome(
        _ command: Command,
        _ id: RequestID
    ) async throws(EstoqueError) -> Applied<Outcome> {
        let answer = try await send(command, id: id)
        return Applied(answer.outcome, answer)
    }

    private func transfer(
        _ command: Command,
        _ id: RequestID
    ) async throws(EstoqueError) -> Applied<Transfer> {
        let answer = try await send(command, id: id)
        guard case .transfer(let transfer) = answer.outcome else { throw .unreadable(id) }
        return Applied(transfer, answer)
    }
}
