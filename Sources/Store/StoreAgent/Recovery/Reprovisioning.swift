import AgentCore
package import Ledger
package import LedgerClient
import RaftLog
import SQLiteSupport

/// Gives a store a new database, which takes the store over in the next epoch.
///
/// The old database is kept in a subdirectory and never deleted, so that any readable facts can be salvaged. An
/// interrupted run can be repeated: the new database is created first and keeps its instance id, so the ledger starts
/// only one new epoch.
package struct Reprovisioning: Sendable {
    package struct Report: Equatable, Sendable {
        /// The ledger's record of the store's agent after the takeover.
        package var agent: StoreAgent
        /// The directory that holds the old database, or nil if there was none.
        package var oldDirectory: String?
    }

    private let directory: AgentDirectory
    private let location: LocationID

    package init(_ directory: AgentDirectory, of location: LocationID) {
        self.directory = directory
        self.location = location
    }

    /// Creates the new database and registers it with the ledger, using the operator's client.
    ///
    /// Throws if the old database is in use, if the disk fails, or if the ledger refuses.
    package func run(_ client: EstoqueClient) async throws -> Report {
        try await run { instance in
            let takeover = RegisterStore(location: location, instance: instance, takeover: true)
            return try await client.registerStore(takeover).value
        }
    }

    /// Reprovisions the store, calling `takeOver` to register the new instance with the ledger.
    func run(takeOver: (Reference) async throws -> StoreAgent) async throws -> Report {
        let held = try directory.lock()
        defer { held.release() }
        let swap = DatabaseSwap(in: directory)
        if try translated(swap.hasBegun) {
            try translated { () throws(FileSystemError) in try swap.finish() }
            // The ledger has this instance already, so it only returns the store's record.
            let instance = try held.open(location).head().instance
            return Report(
                agent: try await takeOver(instance),
                oldDirectory: try translated(swap.lastOldDirectory)
            )
        }
        let agent = try await takeOver(try prepareDatabase(for: swap))
        do throws(FileSystemError) {
            try swap.begin()
            return Report(agent: agent, oldDirectory: try swap.finish())
        } catch {
            throw DatabaseError(
                .io,
                "\(error). The ledger has started epoch \(agent.epoch) for the new database; "
                    + "fix the cause, and run the same command again"
            )
        }
    }

    /// Makes the new database, and checks everything that can be checked before the takeover.
    ///
    /// - Returns: The instance name of the new database.
    private func prepareDatabase(for swap: DatabaseSwap) throws(DatabaseError) -> Reference {
        let next = try swap.next.lock()
        defer { next.release() }
        try translated(swap.checkPermissions)
        return try next.open(location).head().instance
    }
}
