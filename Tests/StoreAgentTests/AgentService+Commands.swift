import AgentCore
import Ledger
import StoreAgent

/// Shorthands that build and submit each kind of till request.
extension AgentService {
    /// Submits a sale, where `prices` override the shelf prices.
    func sell(
        _ lines: [ItemLine],
        prices: [ItemPrice] = [],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let sell = Sell(lines: here(lines), document: document)
        return try await submit(TillRequest(id: id, command: .sell(sell), prices: prices))
    }

    /// Submits a delivery of goods.
    func receive(
        _ lines: [ItemLine],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(.receive(Receive(lines: here(lines), document: document)), id)
    }

    /// Submits a return of sold goods to this store.
    func returnGoods(
        _ command: ReturnGoods,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(.returnGoods(command), id)
    }

    /// Submits a stock count against the given book quantities, or against the agent's current stock if all are nil.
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

    /// Submits a stock correction, where a negative quantity removes goods.
    func adjust(
        _ lines: [ItemLine],
        reason: Reference?,
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let adjust = Adjust(lines: here(lines), reason: reason, document: document)
        return try await submit(.adjust(adjust), id)
    }

    /// Marks goods as damaged or set aside, or with a negative quantity makes them available again.
    func markUnavailable(
        _ lines: [ItemLine],
        reason: Reference?,
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let watermark = MarkUnavailable(lines: here(lines), reason: reason, document: document)
        return try await submit(.markUnavailable(watermark), id)
    }

    /// Writes off damaged goods.
    func writeOff(
        _ lines: [ItemLine],
        reason: Reference?,
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let writeOff = WriteOff(lines: here(lines), reason: reason, document: document)
        return try await submit(.writeOff(writeOff), id)
    }

    /// Submits the pick-up of a reservation, where no lines means all its open units at this store.
    func fulfill(
        _ reservation: ReservationID,
        _ lines: [ItemLine] = [],
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        try await submit(.fulfill(Fulfill(reservation: reservation, lines: here(lines))), id)
    }

    /// Ships goods of a transfer, where no lines means everything not yet shipped.
    func ship(
        _ transfer: TransferID,
        _ lines: [ItemLine] = [],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let ship = ShipTransfer(transfer: transfer, lines: lines, document: document)
        return try await submit(.shipTransfer(ship), id)
    }

    /// Receives goods of a transfer, where no lines means everything in transit, undamaged.
    func arrive(
        _ transfer: TransferID,
        _ lines: [ArrivalLine] = [],
        document: Reference? = nil,
        id: RequestID
    ) async throws(AgentStopped) -> TillAnswer {
        let arrival = ReceiveTransfer(transfer: transfer, lines: lines, document: document)
        return try await submit(.receiveTransfer(arrival), id)
    }

    /// Sets an item's price at this store, or with nil returns to the catalogue's price.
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
