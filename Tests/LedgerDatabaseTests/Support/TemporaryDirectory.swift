import LedgerDatabase
import TestSupport

extension TemporaryDirectory {
    /// A store's file inside.
    func database(
        cluster: String = "test",
        limits: DatabaseLimits = DatabaseLimits()
    ) -> DatabaseFile {
        DatabaseFile(path: path("ledger.db"), cluster: cluster, limits: limits)
    }
}
