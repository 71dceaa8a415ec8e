package import AgentCore
package import Ledger
import SQLiteSupport

/// Adapts an ``AgentService`` to the `TillService` protocol of the HTTP and gRPC servers.
package struct AgentTillService<Codec: FactCodec>: TillService {
    private let service: AgentService<Codec>
    /// How the agent behaves.
    package let settings: AgentSettings

    /// The desk of an agent.
    ///
    /// - Parameters:
    ///   - service: The agent.
    ///   - settings: Those that it was made with.
    package init(of service: AgentService<Codec>, settings: AgentSettings) {
        self.service = service
        self.settings = settings
    }

    package var location: LocationID { service.location }

    package func submit(
        _ request: TillRequest,
        reply: @escaping @Sendable (Result<TillAnswer, AgentStopped>) -> Void
    ) {
        service.submit(request) { reply($0.mapError { _ in AgentStopped() }) }
    }

    /// What there is of an item.
    package func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock? {
        do { return try await service.stock(sku) } catch { throw AgentStopped() }
    }

    /// Items by words of their titles, or the beginning of their SKU.
    package func items(
        matching text: String,
        limit: Int
    ) async throws(AgentStopped) -> [AgentStock] {
        do {
            return try await service.items(matching: text, limit: limit)
        } catch { throw AgentStopped() }
    }

    /// Open reservations of the store.
    package func pickUps(
        after name: String?,
        limit: Int
    ) async throws(AgentStopped) -> [Reservation] {
        do {
            return try await service.pickUps(
                after: name.map(ReservationID.init(unchecked:)),
                limit: limit
            )
        } catch { throw AgentStopped() }
    }

    /// Open transfers from and to the store.
    package func transfers(
        after name: String?,
        limit: Int
    ) async throws(AgentStopped) -> [Transfer] {
        do {
            return try await service.transfers(
                after: name.map(TransferID.init(unchecked:)),
                limit: limit
            )
        } catch { throw AgentStopped() }
    }

    /// How it stands with the agent.
    package func status() async throws(AgentStopped) -> AgentStatus {
        do { return try await service.status() } catch { throw AgentStopped() }
    }

    /// Units that may be sold without asking.
    package func openUnits() async throws(AgentStopped) -> Quantity {
        do { return try await service.openUnits() } catch { throw AgentStopped() }
    }

    /// A sale that was made here.
    package func sale(_ id: SaleID) async throws(AgentStopped) -> Sale? {
        try await query { core throws(DatabaseError) in try core.sale(id) }
    }

    /// An open reservation of the store.
    package func pickUp(_ id: ReservationID) async throws(AgentStopped) -> Reservation? {
        try await query { core throws(DatabaseError) in try core.pickUp(id) }
    }

    /// An open transfer from or to the store.
    package func transfer(_ id: TransferID) async throws(AgentStopped) -> Transfer? {
        try await query { core throws(DatabaseError) in try core.movedTransfer(id) }
    }

    /// What is different about an item at the store.
    package func offer(_ sku: SKU) async throws(AgentStopped) -> Offer? {
        try await query { core throws(DatabaseError) in try core.ownOffer(sku) }
    }

    package func receipt(named name: SaleID) async throws(AgentStopped) -> TillReceipt? {
        try await query { core throws(DatabaseError) in try core.receipt(named: name) }
    }

    package func takings(of day: String) async throws(AgentStopped) -> Takings {
        do { return try await service.takings(of: day) } catch { throw AgentStopped() }
    }

    package func openCount(
        after name: String?,
        limit: Int
    ) async throws(AgentStopped) -> [OpenCountLine] {
        try await query { core throws(DatabaseError) in
            try core.openCount(after: name, limit: limit)
        }
    }

    private func query<Value: Sendable>(
        _ body: @escaping @Sendable (inout AgentService<Codec>.Core) throws(DatabaseError) -> Value
    ) async throws(AgentStopped) -> Value {
        do { return try await service.query(body) } catch { throw AgentStopped() }
    }
}
