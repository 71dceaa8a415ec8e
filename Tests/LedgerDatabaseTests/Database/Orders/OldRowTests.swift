import Foundation
import Ledger
import TestSupport
import Testing

@testable import LedgerDatabase
@testable import SQLiteSupport

/// Tests the migration and redaction of rows from before feature version 9, which contain their recipients.
struct OldRowTests {
    private static let customers = 0..<120

    /// Returns a shop with 12 days of orders and sales; with `archiving`, the first days are in volumes.
    ///
    /// Every tenth order stays open. The others close on the day on which they were placed, which is a tenth of their
    /// number.
    private func oldShop(archiving: Bool = true, archive: VolumeArchive? = nil) throws -> OrderShop
    {
        var shop = try OrderShop(featureVersion: .first, archive: archive)
        if archiving { try shop.send(.setRetention(SetRetention(days: 8))) }
        for customer in Self.customers {
            try shop.order(customer)
            if customer % 10 != 0 { try shop.fulfill(customer) }
            guard customer % 10 == 9 else { continue }
            try shop.sell(receipt: "north-\(shop.day)")
            try shop.pass(days: 1)
            // The later days stand for the log entries that a node applies after its migration.
            if customer == 99 {
                try shop.forgetMigration()
                try shop.twin.crash()
            }
        }
        return shop
    }

    private func expectWhole(_ shop: OrderShop, erased: Set<Int> = []) throws {
        try shop.verify()
        let found = try shop.reader.orders { _ in true }
        #expect(Set(found) == Set(Self.customers.filter { !erased.contains($0) }.map(OrderShop.id)))
        let rows = try shop.reader.snapshot { (reader) throws(DatabaseError) in
            var rows: [JournalRow] = []
            for row in shop.twin.memory.journal { rows.append(try reader.anyRow(row.sequence)) }
            return rows
        }
        #expect(rows.map(\.redacted) == shop.twin.memory.journal.map(\.redacted))
        for order in rows.flatMap(\.ordersWithRecipient) {
            let customer = try #require(Int(order.id.text.dropFirst("order-".count)))
            let recipient = OrderShop.recipient(customer)
            let shown = try shop.reader.currentRecipient(of: order)
            #expect(shown == (erased.contains(customer) ? recipient.redacted : recipient))
        }
        for day in [0, 11] {
            let sales = try shop.reader.rows(
                withReceipt: .init(unchecked: "north-\(day)"),
                limit: 9
            )
            #expect(sales.map(\.sale?.text) == ["sale-north-\(day)"])
        }
    }

    @Test
    func `below feature version 9 nothing is rewritten, and everything is found`() throws {
        let shop = try oldShop()
        let volumes = try shop.reader.sealedVolumes()
        #expect(volumes.count >= 3)
        #expect(try shop.upgrade(steps: 0))
        #expect(try shop.reader.sealedVolumes() == volumes)
        #expect(try !shop.reader.isMovingRecipients())
        try expectWhole(shop)
    }

    @Test(arguments: [false, true])
    func `the upgrade survives a crash after each step, and erasures before it leave no trace`(
        archiving: Bool
    ) async throws {
        var shop = try oldShop(archiving: archiving)
        try shop.adoptStoreLinks()
        var erased = Set(Self.customers.filter { $0 % 4 == 0 })
        try shop.erase(erased.sorted())
        // The rules redact these open orders, one of them erased, before the upgrade reaches them.
        for customer in [10, 20] { try shop.fulfill(customer) }
        try shop.twin.settle()
        var steps = 0
        while try shop.reader.isMovingRecipients() {
            if steps % 3 == 0 { try expectWhole(shop, erased: erased) }
            try shop.upgrade(steps: 1 + steps % 3)
            steps += 1
            try #require(steps < 60)
            try shop.twin.crash()
            try shop.send(.sell(Sell(lines: OrderShop.lines)))
            try shop.twin.settle()
        }
        #expect(steps >= 5)
        let later = Self.customers.filter { $0 % 4 == 1 }
        try shop.erase(later)
        erased.formUnion(later)
        try await shop.runThreads()
        #expect(try shop.customersInFiles() == Set(Self.customers).subtracting(erased))
        try expectWhole(shop, erased: erased)
        let due = try shop.reader.recipientsDue(
            closedBy: shop.now.earlier(by: .days(10)),
            limit: 99
        )
        #expect(due == [2, 3, 6, 7, 11, 14, 15, 18, 19].map(OrderShop.id))
    }

    @Test
    func `recipients of rows that an older release dropped are cleared from its pages`()
        async throws
    {
        var shop = try OrderShop(featureVersion: .first, volumeDays: 0)
        try shop.send(.setRetention(SetRetention(days: 8)))
        for customer in Self.customers {
            try shop.order(customer)
            try shop.fulfill(customer)
        }
        try shop.pass(days: 10)
        #expect(try Checkpoint(shop.twin.file).copy(holding: .writer).isComplete)
        let file = try #require(FileManager.default.contents(atPath: shop.twin.file.path))
        #expect(!OrderShop.marks(in: [UInt8](file)).isEmpty)
        try shop.forgetMigration()
        try shop.adoptStoreLinks()
        try await shop.runThreads(until: { try !$0.isMovingRecipients() })
        #expect(try shop.customersInFiles() == [])
        try shop.verify()
    }

    @Test
    func `nodes get the same volumes, whether they seal them before, during or after the upgrade`()
        throws
    {
        var volumes: [[Volume]] = []
        for steps in [nil, 2, .max] as [Int?] {
            var shop = try OrderShop(featureVersion: .first)
            try shop.send(.setRetention(SetRetention(days: 8)))
            for customer in Self.customers {
                try shop.order(customer)
                try shop.fulfill(customer)
            }
            try shop.pass(days: 11, archiving: steps == nil)
            try shop.adoptStoreLinks()
            try shop.upgrade(steps: steps ?? 0)
            try shop.pass(days: 0)
            try shop.upgrade()
            volumes.append(try shop.reader.sealedVolumes())
            #expect(try shop.volumeFiles() == volumes[0].map(\.name))
            #expect(try shop.reader.orders { _ in true }.count == Self.customers.count)
        }
        #expect(volumes[0].count > 1 && volumes[0] == volumes[1] && volumes[0] == volumes[2])
    }

    @Test
    func `in a shared directory, volumes keep their recipients until every node is migrated`()
        throws
    {
        let shared = try TemporaryDirectory()
        var shops = try ["n1", "n2"].map { name in
            var archive = VolumeArchive(directory: shared.path(""))
            archive.owner = name
            return try oldShop(archive: archive)
        }
        try shops[1].forgetMigration()
        try shops[0].adoptStoreLinks()
        let error = #expect(throws: DatabaseError.self) {
            try shops[0].upgrade(areAllMigrated: false)
        }
        #expect(error?.message.contains("start every member with this release") == true)
        try shops[1].adoptStoreLinks()
        #expect(try shops[1].upgrade())
        // The first node's database still has the old names.
        try expectWhole(shops[0])
        #expect(try shops[0].reader.retentionReport().report.missing == [])
        #expect(try shops[0].upgrade())
        for shop in shops {
            try expectWhole(shop)
            #expect(try shop.volumeFiles() == shop.reader.sealedVolumes().map(\.name))
        }
    }

    @Test
    func `a node that lacks an old volume fetches the redacted one`() async throws {
        var (shop, peer) = (try oldShop(), try oldShop())
        try peer.adoptStoreLinks()
        try peer.upgrade()
        try shop.adoptStoreLinks()
        try FileManager.default.removeItem(
            atPath: shop.twin.file.archive.path(try shop.reader.sealedVolumes()[0])
        )
        let archive = peer.twin.file.archive
        try await shop.runThreads { volume, node, offset, answer in
            guard node == 0 else { return answer(.nobody) }
            answer(
                archive.chunk(of: volume, at: offset, count: 1 << 20).map { .bytes($0) } ?? .lacking
            )
        } until: {
            try !$0.isMovingRecipients()
        }
        #expect(try shop.reader.sealedVolumes() == peer.reader.sealedVolumes())
        #expect(try shop.reader.rows(withReceipt: .init(unchecked: "north-0"), limit: 9).count == 1)
    }

    @Test
    func
        `a volume that the migration missed keeps its recipients, and is searched after a restart`()
        throws
    {
        var shop = try oldShop()
        let path = shop.twin.file.archive.path(try shop.reader.sealedVolumes()[1])
        try shop.forgetMigration()
        try FileManager.default.moveItem(atPath: path, toPath: path + ".aside")
        try shop.adoptStoreLinks()
        try FileManager.default.moveItem(atPath: path + ".aside", toPath: path)
        try shop.upgrade()
        #expect(try shop.reader.isMovingRecipients())
        let contact = #expect(throws: DatabaseError.self) { try shop.orders(ofContact: 1) }
        let receipt = #expect(throws: DatabaseError.self) {
            try shop.reader.rows(withReceipt: .init(unchecked: "north-0"), limit: 9)
        }
        #expect(contact?.code == .volumeMissing && receipt == contact)
        try shop.twin.crash()
        try shop.upgrade()
        #expect(try !shop.reader.isMovingRecipients())
        try expectWhole(shop)
    }

    @Test
    func `a page that compaction has cut off is not reported as damaged`() throws {
        var shop = try oldShop()
        let file = shop.twin.file
        try shop.twin.writer.connection.execute(
            "CREATE TABLE filler AS SELECT zeroblob(400000); DROP TABLE filler"
        )
        #expect(try Checkpoint(file).copy(holding: .writer).isComplete)
        let before = try shop.reader.connection.databaseBytes()
        try shop.adoptStoreLinks()
        try shop.upgrade()
        #expect(try Checkpoint(file).copy(holding: .writer).isComplete)
        #expect(try shop.reader.connection.databaseBytes() < before)
        // A scrubber that began its pass earlier reads zeros there.
        let zeros = [UInt8](repeating: 0, count: 4_096)
        let checksums = try #require(file.checksumVFS?.checksums)
        #expect(zeros.withUnsafeBytes { checksums.isValid($0, at: before - 4_096) {} })
        try file.quickCheck(file.openForReading(cacheBytes: 1 << 16))
        #expect(file.damage == nil)
    }

    @Test
    func `without space for the compaction, the upgrade says so and the database stays usable`()
        throws
    {
        var shop = try oldShop(archiving: false)
        try shop.adoptStoreLinks()
        var limits = shop.twin.file.limits
        limits.snapshotCopyReserveBytes = 1 << 60
        let file = shop.twin.file
        shop.twin.writer = try DatabaseFile(
            path: file.path,
            cluster: file.cluster,
            limits: limits,
            checksumVFS: file.checksumVFS
        ).openWriter()
        let error = #expect(throws: DatabaseError.self) { try shop.upgrade() }
        #expect(error?.code == .full)
        #expect(try shop.reader.isMovingRecipients())
        try expectWhole(shop)
        try shop.twin.crash()
        #expect(try shop.upgrade())
        #expect(try !shop.reader.isMovingRecipients())
    }
}
