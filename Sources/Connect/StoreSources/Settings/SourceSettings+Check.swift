import ConnectSupport
import Ledger
import LedgerClient
import ODBC

extension SourceSettings {
    /// Checks that the ledger has the store, and that the store's queries work and fit together.
    package func check() async throws {
        try await checkDatabase()
        let client = cluster.client()
        do {
            _ = try await client.location(location)
            try checkCurrency(against: try await client.settingsIfServed(.linearizable))
        } catch {
            await client.close()
            throw error
        }
        await client.close()
    }

    /// Checks all that needs no cluster.
    func checkDatabase() async throws {
        let database = ODBCDatabase(connection)
        if !usesDebezium { try await SourceSample(self, in: database).check() }
        try await checkStatements(in: database)
    }

    func checkStatements(in database: ODBCDatabase) async throws {
        try await orderStatement?.check("writeOrders", in: database)
        try await priceStatement?.check("writePrices", in: database)
    }

    func checkCurrency(against ledger: LedgerSettings) throws(SourceError) {
        guard let currency, !hasForeignCurrency, ![currency, ""].contains(ledger.currency) else {
            return
        }
        throw SourceError(
            """
            the store's currency is \(currency), but the ledger's is \(ledger.currency). Correct currency, or if the \
            store does sell in \(currency), add: foreignCurrency = true
            """
        )
    }

    /// The problem of a store that has no rows, if it is one of several locations in its database.
    var unknownLocation: SourceError? {
        sourceLocation.map {
            SourceError(
                "no row has the location \"\($0)\": correct the value of \(location) in locations"
            )
        }
    }
}
