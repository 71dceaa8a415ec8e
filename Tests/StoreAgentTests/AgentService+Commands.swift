import AgentCore
import Ledger
import StoreAgent

/// Shorthands that build and submit each kind of till request.
extension AgentService {
    /// Sold at a till.
    ///
    /// - Parameters:
    ///   - lines: What and how many.
    ///   - prices: Where it isn't the price on the shelf.
    ///   - document: A document elsewhere.
    ///   - id: Names the request.
    /// - Returns: The receipt, or why not.
    /// - Throws: That the agent has ended.
    func sell(
        _ lines: [ItemLine],
        prices: [ItemPrice] = [],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let sell = Sell(lines: here(lines), document: document)
        return try await submit(TillRequest(id: id, command: .sell(sell), prices: prices))
    }

    /// Goods arrived.
    func receive(
        _ lines: [ItemLine],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(.receive(Receive(lines: here(lines), document: document)), id)
    }

    /// What was sold came back, here.
    func returnGoods(
        _ command: ReturnGoods,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(.returnGoods(command), id)
    }

    /// A stock-take against the books that were shown; without them, against the agent's own now.
    func count(
        _ lines: [(sku: SKU, counted: Quantity, book: Quantity?)],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let count = Count(
            lines: lines.map {
                CountLine(
                    sku: $0.sku,
                    location: location,
                    counted: $0.counted,
                    book: $0.book ?? 0
                )
            },
            document: document
        )
        return try await submit(
            TillRequest(
                id: id,
                command: .count(count),
                countsAgainstBook: lines.allSatisfy { $0.book == nil }
            )
        )
    }

    /// A correction; below zero goods are gone.
    func adjust(
        _ lines: [ItemLine],
        reason: Reference?,
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let adjust = Adjust(lines: here(lines), reason: reason, document: document)
        return try await submit(.adjust(adjust), id)
    }

    /// Goods are damaged or on hold; below zero: no longer.
    func markUnavailable(
        _ lines: [ItemLine],
        reason: Reference?,
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let watermark = MarkUnavailable(lines: here(lines), reason: reason, document: document)
        return try await submit(.markUnavailable(watermark), id)
    }

    /// Damaged goods are gone for good.
    func writeOff(
        _ lines: [ItemLine],
        reason: Reference?,
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let writeOff = WriteOff(lines: here(lines), reason: reason, document: document)
        return try await submit(.writeOff(writeOff), id)
    }

    /// A reservation is picked up; no lines: all that is open here.
    func fulfill(
        _ reservation: ReservationID,
        _ lines: [ItemLine] = [],
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(.fulfill(Fulfill(reservation: reservation, lines: here(lines))), id)
    }

    /// Goods of a transfer left; no lines: all that hasn't.
    func ship(
        _ transfer: TransferID,
        _ lines: [ItemLine] = [],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let ship = ShipTransfer(transfer: transfer, lines: lines, document: document)
        return try await submit(.shipTransfer(ship), id)
    }

    /// Goods of a transfer arrived; no lines: all that is in transit, fit to be sold.
    func arrive(
        _ transfer: TransferID,
        _ lines: [ArrivalLine] = [],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let arrival = ReceiveTransfer(transfer: transfer, lines: lines, document: document)
        return try await submit(.receiveTransfer(arrival), id)
    }

    /// What an item costs at the store; nil: what it costs everywhere.
    func setPrice(
        _ sku: SKU,
        _ price: Money?,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let offer = SetOffer(sku: sku, location: location, price: price, fields: .price)
        return try await submit(.setOffer(offer), id)
    }

    private func submit(
        _ command: Command,
        _ id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(TillRequest(id: id, command: command))
    }

    private func here(_ lines: [ItemLine]) -> [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: location, quantity: $0.quantity) }
    }
}
