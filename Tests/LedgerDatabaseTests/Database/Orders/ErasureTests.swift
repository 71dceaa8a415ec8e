import Foundation
import Ledger
import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests erasure by searching the bytes of the database's files.
struct ErasureTests {
    /// With pages of 512 bytes, long recipients overflow into pages of their own.
    @Test(arguments: [(4_096, 1_000), (512, 300)])
    func `random erasures leave no trace in any file or snapshot, and the others stay whole`(
        pageBytes: Int,
        customers: Int
    ) async throws {
        var shop = try OrderShop(pageBytes: pageBytes)
        var random = SplitMix(seed: UInt64(pageBytes))
        var present: [Int] = []
        var erased: [Int] = []
        for customer in 0..<customers {
            try shop.order(customer)
            present.append(customer)
            if customer % 3 == 0 { try shop.fulfill(customer) }
            if Int.random(in: 0..<100, using: &random) < 40 {
                erased.append(present.remove(at: Int.random(in: present.indices, using: &random)))
                try shop.erase(erased.suffix(1))
            }
            switch Int.random(in: 0..<100, using: &random) {
            case 0..<20: try shop.twin.settle()
            case 20: try shop.twin.crash()
            default: break
            }
            guard customer % 100 == 99 else { continue }
            try await shop.runThreads()
            #expect(try shop.customersInFiles().intersection(erased) == [])
        }
        let snapshot = try SnapshotCopier(shop.twin.file, to: shop.directory.path("snapshot"))
        while try !snapshot.step() {}
        #expect(try shop.customersInFiles() == Set(present))
        for customer in present {
            let status = try shop.reader.recipient(of: OrderShop.id(customer))
            #expect(status == .stored(OrderShop.recipient(customer)))
        }
        for customer in erased {
            #expect(try shop.reader.recipient(of: OrderShop.id(customer)) == .erased)
        }
        #expect(try shop.orders(ofContact: present[5]) == [OrderShop.id(present[5])])
        #expect(try shop.orders(ofContact: erased[5]) == [])
        // New recipients have reused the slots of erased ones.
        let slots = try shop.reader.connection.integer("SELECT count(*) FROM recipient_text")
        #expect(slots < present.count + erased.count / 4)
        try shop.verify()
    }

    @Test
    func `after a crash between an erasure and its checkpoint, the next start clears the log`()
        async throws
    {
        var shop = try OrderShop()
        try shop.order(1)
        try shop.twin.settle()
        try shop.erase([1])
        try shop.twin.settle()
        #expect(try shop.customersInFiles() == [1])
        try await shop.runThreads()
        #expect(try shop.customersInFiles() == [])
    }

    @Test
    func `a long read delays the truncation of the log, but no write`() async throws {
        var shop = try OrderShop()
        let file = shop.twin.file
        let progress = DatabaseProgress(try file.prepare())
        let writer = try DatabaseWriter(file, progress: progress) { _ in }
        let checkpointer = try Checkpointer(file, progress: progress) { _ in }
        defer {
            writer.stop()
            checkpointer.stop()
        }
        func store() async throws {
            writer.enqueue(shop.twin.state.seal(term: 1, membership: []))
            try await eventually("the batch is committed") {
                progress.committed == shop.twin.memory.header.position
            }
        }
        try shop.order(1)
        try await store()
        let pinned = try file.openReader()
        _ = try pinned.pin()
        try shop.erase([1])
        for customer in 2...20 {
            try shop.order(customer)
            try await store()
        }
        #expect(progress.logHoldsErasedText)
        #expect(try pinned.recipient(of: OrderShop.id(1)) == .stored(OrderShop.recipient(1)))
        try pinned.unpin()
        try await eventually("the log is truncated") { !progress.logHoldsErasedText }
        #expect(try shop.customersInFiles() == Set(2...20))
    }

    @Test
    func `once an order's rows are dropped, a new snapshot lacks its recipient`() async throws {
        var shop = try OrderShop(volumeDays: 0)
        try shop.send(.setRetention(SetRetention(days: 8)))
        for customer in 1...4 { try shop.order(customer) }
        for customer in 1...3 { try shop.fulfill(customer) }
        try shop.erase([2])
        try shop.pass(days: 7)
        let line = ReturnLine(sku: OrderShop.lamp, soldAt: OrderShop.place, quantity: 1)
        try shop.send(
            .returnGoods(ReturnGoods(origin: .reservation(OrderShop.id(3)), lines: [line]))
        )
        try shop.pass(days: 4, archiving: false)
        try await shop.runThreads(until: { try $0.recipient(of: OrderShop.id(1)) == .unknown })
        let snapshot = try SnapshotCopier(shop.twin.file, to: shop.directory.path("snapshot"))
        while try !snapshot.step() {}
        // The third order has a later return, and the fourth is still open.
        #expect(try shop.customersInFiles() == [3, 4])
        #expect(try shop.reader.recipient(of: OrderShop.id(2)) == .unknown)
        try shop.verify()
    }

    @Test
    func `a new order that reuses a retired id replaces its tombstone or text`() async throws {
        var shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 8)))
        for customer in 1...2 {
            try shop.order(customer)
            try shop.complete(customer)
        }
        try shop.erase([1])
        try shop.pass(days: 10)
        for customer in 1...2 { try shop.order(customer, for: OrderShop.recipient(customer + 10)) }
        try await shop.runThreads()
        #expect(try shop.customersInFiles() == [11, 12])
        #expect(try shop.reader.recipientsDue(closedBy: shop.now, limit: 9) == [])
    }

    @Test(arguments: [
        "UPDATE recipient SET slot = NULL, is_erased = 1",
        "UPDATE recipient SET is_erased = 1",
        "UPDATE recipient_text SET body = zeroblob(64)",
        "DELETE FROM unpaid_order",
        "UPDATE unpaid_order SET pay_by = 1",
    ])
    func `verification finds damage in the tables that the digest leaves out`(damage: String) throws
    {
        var shop = try OrderShop()
        try shop.send(.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 60, recipientDays: 0)))
        try shop.order(1)
        try shop.twin.settle()
        try shop.verify()
        try shop.twin.writer.connection.execute(damage)
        #expect(try shop.reader.verify().violationCount == 1)
    }

    @Test
    func `a slot with random bytes gives a recipient or an error`() {
        var random = SplitMix(seed: 3)
        var failures = 0
        for customer in 0..<500 {
            var slot = OrderShop.recipient(customer).slot
            #expect((try? Recipient(slot: slot)) == OrderShop.recipient(customer))
            slot[Int.random(in: slot.indices, using: &random)] = .random(
                in: 0...255,
                using: &random
            )
            slot.removeLast(Int.random(in: 0..<64, using: &random))
            if (try? Recipient(slot: slot)) == nil { failures += 1 }
        }
        #expect((1..<500).contains(failures))
    }
}
