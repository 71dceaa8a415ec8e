package import AgentCore
package import Ledger
import SQLiteSupport

/// What the agent shows; none of it asks the cluster.
extension AgentService {
    /// Rows that one answer has at most.
    package static var rowsMax: Int { 500 }

    /// What there is of an item; nil: it isn't in the catalogue, as far as it is known here.
    package func stock(_ sku: SKU) async throws(AgentExit) -> AgentStock? {
        try await query { core throws(DatabaseError) in try core.stock(sku) }
    }

    /// Items by words of their titles, or the beginning of their SKU.
    package func items(
        matching text: String,
        limit: Int = 50
    ) async throws(AgentExit) -> [AgentStock] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await scan(from: []) { core, scan throws(DatabaseError) in
            try core.findItems(matching: text, limit: limit, &scan)
        }
    }

    /// Units that may be sold without asking, of all items.
    package func openUnits() async throws(AgentExit) -> Quantity {
        try await scan(from: 0) { core, scan throws(DatabaseError) in try core.addOpenUnits(&scan) }
    }

    /// What the receipts of a day, YYMMDD, add up to.
    package func takings(of day: String) async throws(AgentExit) -> Takings {
        try await scan(from: Takings()) { core, scan throws(DatabaseError) in
            try core.addTakings(of: day, &scan)
        }
    }

    /// Open reservations of the store, by id, after one.
    package func pickUps(
        after id: ReservationID? = nil,
        limit: Int = 100
    ) async throws(AgentExit) -> [Reservation] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.pickUps(after: id?.text, limit: limit)
        }
    }

    /// Open transfers from and to the store, by id, after one.
    package func transfers(
        after id: TransferID? = nil,
        limit: Int = 100
    ) async throws(AgentExit) -> [Transfer] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.transfers(after: id?.text, limit: limit)
        }
    }

    /// How it stands with the agent.
    package func status() async throws(AgentExit) -> AgentStatus {
        var status = try await query { core throws(DatabaseError) in try core.status() }
        status.callFailure = cluster.lastFailure
        return status
    }
}
