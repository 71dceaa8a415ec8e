import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests `DatabaseReader`, which reads on its own connection.
struct ReaderTests {
    private func filled(_ directory: TemporaryDirectory) throws -> (Twin, RandomHistory) {
        var twin = try Twin(directory.database())
        var history = RandomHistory(seed: 21)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<200 { try twin.apply(history.next()) }
        try twin.settle()
        return (twin, history)
    }

    @Test func `a pinned reader keeps seeing the same state while the writer commits`() throws {
        let directory = try TemporaryDirectory()
        var (twin, history) = try filled(directory)
        let before = twin.memory
        let reader = try twin.file.openReader()
        #expect(try reader.pin().ledger == before.header)
        for _ in 0..<5 {
            for _ in 0..<40 { try twin.apply(history.next()) }
            try twin.settle()
            #expect(try reader.digest() == before.digest())
            let again = try reader.snapshot { reader throws(DatabaseError) in
                try reader.header().ledger
            }
            #expect(again == before.header)
        }
        try reader.unpin()
        #expect(try reader.digest() == twin.memory.digest())
    }

    @Test func `a reader finds items, locations and levels by identifier and by key`() throws {
        let directory = try TemporaryDirectory()
        let (twin, history) = try filled(directory)
        let memory = twin.memory
        let reader = try twin.file.openReader()
        var levelCount = 0
        for sku in history.skus {
            let found = try reader.item(sku)
            #expect(found?.key == memory.itemKey(sku))
            #expect(found?.item == found.flatMap { memory.item($0.key) })
            guard let key = found?.key else { continue }
            let levels = try reader.levels(ofItem: key)
            levelCount += levels.count
            for (levelKey, level) in levels {
                #expect(level == memory.level(levelKey))
                #expect(try reader.level(levelKey) == level)
            }
        }
        #expect(levelCount >= (history.skus.count - 1) * (history.locations.count - 1))
        for id in history.locations {
            let found = try reader.location(id)
            #expect(found?.key == memory.locationKey(id))
            #expect(found?.location == found.flatMap { memory.location($0.key) })
        }
        #expect(try reader.locations().map(\.key.rawValue) == [1, 2, 3])
        #expect(try reader.item(SKU(unchecked: "no-such")) == nil)
        #expect(try reader.level(LevelKey(rawValue: 99)) == StockLevel())
    }

    @Test func `paging through items and journal rows returns each exactly once`() throws {
        let directory = try TemporaryDirectory()
        let (twin, _) = try filled(directory)
        let reader = try twin.file.openReader()
        var keys: [UInt32] = []
        while true {
            let page = try reader.items(after: ItemKey(keys.last ?? 0), limit: 2)
            guard !page.isEmpty else { break }
            #expect(page.count <= 2)
            keys += page.map(\.key.rawValue)
        }
        #expect(keys == Array(1...twin.memory.header.lastItemKey))
        var rows: [JournalRow] = []
        while true {
            let page = try reader.journal(UInt64(rows.count) + 1...UInt64.max, limit: 37)
            guard !page.isEmpty else { break }
            rows += page
        }
        #expect(rows == twin.memory.journal)
        #expect(try reader.journal(5...7, limit: 100).map(\.sequence) == [5, 6, 7])
        var digester = LedgerDigester()
        try reader.visit(&digester)
        #expect(try reader.digest() == digester.finalize())
    }

    @Test func `the SQL views show the stock, the catalogue and the history correctly`() throws {
        let directory = try TemporaryDirectory()
        let (twin, history) = try filled(directory)
        let connection = try twin.file.openForReading(cacheBytes: 1 << 20)
        let stock = try connection.prepare("SELECT sku, location, available FROM stock")
        var count = 0
        while try stock.step() {
            guard let item = twin.memory.itemKey(SKU(unchecked: stock.text(0))),
                let location = twin.memory.locationKey(LocationID(unchecked: stock.text(1)))
            else {
                Issue.record("an unknown name")
                continue
            }
            let level = twin.memory.level(LevelKey(location: location, item: item))
            #expect(stock.integer(2) == level.available)
            count += 1
        }
        #expect(count >= (history.skus.count - 1) * (history.locations.count - 1))
        let catalogue = try connection.prepare(
            "SELECT count(*), sum(json_valid(attributes)) FROM catalogue"
        )
        #expect(try catalogue.step())
        #expect(catalogue.integer(0) == catalogue.integer(1))
        let history2 = try connection.prepare(
            "SELECT count(*) FROM history WHERE kind = 'RESERVE' AND time LIKE '2023-%Z'"
        )
        #expect(try history2.step())
        let reserves = twin.memory.journal.count { $0.kind == .reserve }
        #expect(history2.integer(0) == Int64(reserves))
    }

    @Test func `the SQL view of the history names every kind of row`() throws {
        let connection = try Connection(path: ":memory:", mode: .write, busyMilliseconds: 0)
        try connection.execute("CREATE TABLE journal (sequence, position, log_time, kind, body)")
        try connection.execute(Schema.views)
        for kind in JournalRow.Kind.allCases {
            try connection.execute("INSERT INTO journal VALUES (1, 1, 1, \(kind.rawValue), x'')")
        }
        let names = try connection.prepare("SELECT kind FROM history").all { $0.text(0) }
        #expect(names == JournalRow.Kind.allCases.map(\.word))
        #expect(names.contains("CREATE_PURCHASE_ORDER"))
    }
}
