import LedgerDatabase
import TestSupport

extension TemporaryDirectory {
    /// Returns a database file in this directory.
    func database(
        cluster: String = "test",
        limits: DatabaseLimits = DatabaseLimits()
    ) -> DatabaseFile {
        DatabaseFile(path: path("ledger.db"), cluster: cluster, limits: limits)
    }
}
