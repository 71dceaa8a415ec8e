import SQLiteSupport
import Testing

@testable import LedgerDatabase

struct BulkAppendTests {
    private let connection: Connection
    private let append: BulkAppend

    init() throws {
        connection = try Connection(path: ":memory:", mode: .write, busyMilliseconds: 0)
        try connection.execute("CREATE TABLE t (key INTEGER PRIMARY KEY, meant INTEGER) STRICT")
        append = try BulkAppend(connection, to: "t", columns: "meant")
    }

    private func run(_ count: Int, from key: UInt64) throws(DatabaseError) {
        try append.run(key..<key + UInt64(count)) { index, statement, first in
            statement.bind(first, key + UInt64(index))
        }
    }

    @Test(arguments: [0, 1, 2, 32, 33, 34, 100])
    func `bulk-appended rows get the requested keys, in an empty table and after a gap`(
        count: Int
    ) throws {
        try run(count, from: 7)
        try run(count, from: 1_000)
        #expect(try connection.integer("SELECT count(*) FROM t WHERE key = meant") == 2 * count)
    }

    @Test func `a bulk append reports corruption if the table already has a higher key`() throws {
        try run(1, from: 500)
        let error = #expect(throws: DatabaseError.self) { try run(2, from: 7) }
        #expect(error?.code == .corrupt)
    }
}
