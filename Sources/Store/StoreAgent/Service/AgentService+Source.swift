package import AgentCore
package import Ledger
import SQLiteSupport

/// The calls with which the reader of a store's existing database uses the agent.
extension AgentService {
    /// Commits a batch, or returns the reason why none of it was kept.
    package func book(_ batch: SourceBatch) async throws(AgentStopped) -> AgentUnavailability? {
        defer { loop.post(.tick) }
        return try await query { core throws(DatabaseError) in try core.book(batch) }
    }

    package func report(_ health: SourceHealth) async throws(AgentStopped) {
        defer { loop.post(.tick) }
        try await query { core throws(DatabaseError) in core.report(health) }
    }

    package func sourceRecords(
        named names: [String]
    ) async throws(AgentStopped) -> [String: String] {
        try await query { core throws(DatabaseError) in try core.sourceRecords(named: names) }
    }

    package func sourceRecords(
        after name: String,
        limit: Int
    ) async throws(AgentStopped) -> [(name: String, text: String)] {
        try await query { core throws(DatabaseError) in
            try core.sourceRecords(after: name, limit: limit)
        }
    }

    package func stock(after name: String?) async throws(AgentStopped) -> [AgentStock] {
        try await query { core throws(DatabaseError) in
            try core.stock(after: name, limit: Self.rowsMax)
        }
    }

    package func openOrders() async throws(AgentStopped) -> [Reservation] {
        try await query { core throws(DatabaseError) in try core.openOrders() }
    }
}
