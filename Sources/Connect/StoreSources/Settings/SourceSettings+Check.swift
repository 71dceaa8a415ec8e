import ConnectSupport
import Ledger
import LedgerClient
import ODBC

extension SourceSettings {
    /// Checks that the ledger has the store, and that the store's queries work and fit together.
    package func check() async throws {
        if !usesDebezium {
            try await SourceSample(self, in: ODBCDatabase(connection)).check()
        }
        let client = cluster.client()
        do {
            _ = try await client.location(location)
        } catch {
            await client.close()
            throw error
        }
        await client.close()
    }
}
