import ConnectSupport
import Ledger
import ODBC
import Synchronization
import Testing

@testable import StoreSources

@Suite struct CheckTests {
    @Test func `a location without any row fails the check, and the comparison`() async throws {
        let text = """
            [[store]]
            locations = { shop = '22' }
            connection = 'x'
            refresh = '1ms'
            movements = { query = '? :location ?' }
            balances = { query = ':location' }
            """
        let table = try SettingsTable(text: text, directory: "/")
        let store = try SourceSettings.all(
            in: table,
            cluster: ClusterSettings(nodes: []),
            data: "/"
        )[0]
        let error = await #expect(throws: SourceError.self) {
            try await SourceSample(store, in: FakeDatabase()).check()
        }
        #expect(error == store.unknownLocation)
        let booked = Booked()
        var reader = SQLReader(store, database: FakeDatabase(), destination: booked.destination())
        func results() -> [BalanceComparison.Result] {
            booked.findings.withLock { $0.compactMap(\.comparison) }
        }
        while results().isEmpty { _ = try await reader.read() }
        #expect(results()[0].failure == error?.description)
    }

    @Test(arguments: [
        ("", "", true), ("EUR", "", true), ("BRL", "", false),
        ("BRL", "foreignCurrency = true", true),
    ])
    func `another currency than the ledger's must be meant`(
        ledger: String,
        key: String,
        passes: Bool
    ) throws {
        let store = try settings(
            "connection = 'x'\ncurrency = 'EUR'\n\(key)\nbalances = { query = 'q' }"
        )
        #expect(
            ((try? store.checkCurrency(against: LedgerSettings(currency: ledger))) != nil) == passes
        )
    }

    @Test func `a cursor that the database can't compare with a number gets a remedy`() async throws
    {
        struct Refusing: SQLDatabase {
            func query(_ sql: String, _ parameters: [Parameter]) throws -> Table {
                throw ODBCError("operator does not exist: timestamp >= bigint", state: "42883")
            }
            func beginSnapshot() {}
            func finish() {}
        }
        let store = try settings("connection = 'x'\nmovements = { query = '??', cursor = 'at' }")
        let error = await #expect(throws: SourceError.self) {
            try await SourceSample(store, in: Refusing())
        }
        #expect(error?.description.contains("add the setting key") == true)
    }
}
