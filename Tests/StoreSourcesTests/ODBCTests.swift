import CODBC
import TestSupport
import Testing

@testable import ODBC
@testable import StoreSources
@Suite struct ODBCTests {
    private static let hasDriver = (try? ODBCConnection("Driver=SQLite3;Database=:memory:")) != nil

    @Test(arguments: [
        (SQL_SMALLINT, 5, 0, 32_767), (SQL_INTEGER, 10, 0, 2_147_483_647),
        (SQL_NUMERIC, 9, 2, 21_474_836), (SQL_BIGINT, 19, 0, Int64.max - 1),
    ])
    func `a bound is lowered to its column's type`(
        type: Int32,
        precision: Int,
        scale: Int,
        limit: Int64
    ) throws {
        let bound = Parameter.bound(.max - 1)
        #expect(try bound.fitted(toType: type, precision: precision, scale: scale) == .bound(limit))
    }

    @Test func `a value that would wrap is refused`() {
        #expect(throws: ODBCError.self) {
            try Parameter.integer(1 << 31).fitted(toType: SQL_INTEGER, precision: 10, scale: 0)
        }
    }

    @Test(.enabled(if: hasDriver))
    func `a statement returns the number of rows that it affected`() async throws {
        let directory = try TemporaryDirectory()
        defer { extendLifetime(directory) }
        let database = ODBCDatabase("Driver=SQLite3;Database=\(directory.path("till.db"))")
        _ = try await database.query("CREATE TABLE t (id INTEGER PRIMARY KEY)", [])
        func insert(_ id: Int64) async throws -> Int {
            try await database.execute("INSERT INTO t VALUES (?)", [.integer(id)])
        }
        #expect(try await insert(1) + insert(2) == 2)
        #expect(try await database.execute("DELETE FROM t WHERE id > 2", []) == 0)
        #expect(try await database.execute("DELETE FROM t", []) == 2)
    }

    @Test(.enabled(if: hasDriver))
    func `only a column with text that isn't UTF-8 is refused`() throws {
        let long = "a" + String(repeating: "€", count: 2_000)
        let table = try ODBCConnection("Driver=SQLite3;Database=:memory:")
            .query("SELECT CAST(x'50E36F' AS TEXT) AS latin, ? AS long", [.text(long)])
        #expect(throws: ODBCError.self) { try table.index(of: "latin") }
        #expect(try table.index(of: "LONG") == 1)
        #expect(table.rows[0][1].map { $0.count > 1_000 && long.hasPrefix($0) } == true)
    }

    @Test(
        .enabled(if: hasDriver),
        arguments: [
            ("t VALUES (?, ?)", nil), ("t VALUES (1, 2 + ? + ? + ?)", "has 3 ?"),
            ("typo VALUES (?, ?)", "no such table"),
        ] as [(String, String?)]
    )
    func `a statement is checked without running it`(target: String, words: String?) async throws {
        let directory = try TemporaryDirectory()
        defer { extendLifetime(directory) }
        let database = ODBCDatabase("Driver=SQLite3;Database=\(directory.path("till.db"))")
        _ = try await database.query("CREATE TABLE t (a, b)", [])
        let store = try settings(
            """
            connection = 'x'
            balances = { query = 'q' }
            writeOrders = { statement = 'INSERT INTO \(target)', parameters = ['order', 'sku'] }
            """
        )
        do {
            try await store.checkStatements(in: database)
            #expect(words == nil)
        } catch {
            #expect("\(error)".contains(words ?? "no error"))
        }
        #expect(try await database.query("SELECT * FROM t", []).rows.isEmpty)
    }
}
