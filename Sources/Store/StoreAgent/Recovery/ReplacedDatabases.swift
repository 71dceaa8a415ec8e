import AgentCore
package import Ledger
import RaftLog
import SQLiteSupport

extension AgentDirectory {
    /// Deletes the mirrored orders of the databases that were replaced, which no later erasure would reach.
    ///
    /// Their facts stay for `store salvage`. The caller must hold this directory's lock.
    /// - Returns: The directories that may still hold recipients, because they are damaged or in use.
    package func eraseRecipientsOfReplacedDatabases(of location: LocationID) -> [String] {
        let names = ((try? PosixFileSystem().list(path)) ?? []).filter { $0.hasPrefix("old-") }
        return names.sorted().map { AgentDirectory("\(path)/\($0)") }
            .filter { (try? $0.deleteOrders(of: location)) == nil }.map(\.path)
    }

    private func deleteOrders(of location: LocationID) throws(DatabaseError) {
        guard try exists(database) else { return }
        let held = try takeExisting()
        defer { held.release() }
        var writes = AgentWrites()
        writes.cleared = [.reservation, .nextReservation]
        let rows = try held.open(location)
        try rows.commit(writes)
        guard try rows.connection.integer("PRAGMA user_version") == AgentFile.schemaVersion else {
            throw DatabaseError(.full, "\(database) can't be migrated, because its disk is full")
        }
    }
}
