package import AgentCore
package import Ledger
import SQLiteSupport

/// What the agent shows; none of it asks the cluster.
extension AgentService {
    /// Rows that one answer has at most.
    package static var rowsMax: Int { 500 }

    /// What there is of an item; nil: it isn't in the catalogue, as far as it is known here.
    package func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock? {
        try await query { core throws(DatabaseError) in try core.stock(sku) }
    }

    /// Items by words of their titles, or the beginning of their SKU.
    package func items(matching text: String, limit: Int) async throws(AgentStopped) -> [AgentStock]
    {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await scan(from: []) { core, scan throws(DatabaseError) in
            try core.findItems(matching: text, limit: limit, &scan)
        }
    }

    /// Units that may be sold without asking, of all items.
    package func openUnits() async throws(AgentStopped) -> Quantity {
        try await scan(from: 0) { core, scan throws(DatabaseError) in try core.addOpenUnits(&scan) }
    }

    /// What the receipts of a day, YYMMDD, add up to.
    package func takings(of day: String) async throws(AgentStopped) -> Takings {
        try await scan(from: Takings()) { core, scan throws(DatabaseError) in
            try core.addTakings(of: day, &scan)
        }
    }

    /// Open reservations of the store, by id, after one.
    package func pickUps(
        after name: String?,
        limit: Int
    ) async throws(AgentStopped) -> [Reservation] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.pickUps(after: name, limit: limit)
        }
    }

    /// Open transfers from and to the store, by id, after one.
    package func transfers(after name: String?, limit: Int) async throws(AgentStopped) -> [Transfer]
    {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.transfers(after: name, limit: limit)
        }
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

    package func openCount(
        after name: String?,
        limit: Int
    ) async throws(AgentStopped) -> [OpenCountLine] {
        try await query { core throws(DatabaseError) in
            try core.openCount(after: name, limit: limit)
        }
    }

    /// How it stands with the agent.
    package func status() async throws(AgentStopped) -> AgentStatus {
        var status = try await query { core throws(DatabaseError) in try core.status() }
        status.callFailure = cluster.lastFailure
        return status
    }
}
