import Ledger
import LedgerDatabase
import LedgerQueries
import TestSupport
import Testing

/// Tests how the change feed is read from the database.
struct ChangesTests {
    @Test func `a page of changes is shorter when rows are large, but never splits a log entry`()
        throws
    {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        let shop = LocationID(unchecked: "shop")
        let skus = (0..<1_000).map { SKU(unchecked: "good-\($0)") }
        try twin.run(.upsertLocation(UpsertLocation(id: shop, name: "Shop")))
        for sku in skus { try twin.run(.upsertItem(UpsertItem(sku: sku, title: "Good"))) }
        let start = twin.memory.header.journalSequence
        let lines = skus.map { StockLine(sku: $0, location: shop, quantity: 1) }
        let delivery = Command.receive(Receive(lines: lines))
        for _ in 0..<6 { try twin.run(delivery) }
        try twin.run(.batch(Batch(commands: Array(repeating: delivery, count: 6))))
        try twin.run(delivery)
        try twin.settle()
        let reader = try twin.file.openReader()
        func lengths(after sequence: UInt64) throws -> [Int] {
            try ChangeReader(reader).changes(after: sequence, limit: 500).map(\.movements.count)
                .filter { $0 > 0 }
        }
        #expect(try ChangeReader(reader).changes(after: 0, limit: 500).count == 500)
        #expect(try lengths(after: start) == Array(repeating: 1_000, count: 5))
        #expect(try lengths(after: start + 5) == Array(repeating: 1_000, count: 7))
    }
}
