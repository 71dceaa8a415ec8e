import Foundation
import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Tests that a request is found for as long as the journal has it, in the database or in a volume.
struct OldAnswerTests {
    /// The id under which an `OrderShop` receives its stock.
    private let delivery = RequestID(unchecked: "r2")

    /// Returns a shop whose delivery is in a volume, and whose identity entries are all merged into the index.
    private func archivedShop(volumeDays: UInt32? = nil) throws -> OrderShop {
        var shop = try OrderShop(volumeDays: volumeDays) {
            ($0.identitiesPendingMin, $0.identitiesPendingFraction) = (0, .max)
        }
        try shop.send(.setRetention(SetRetention(days: 8)))
        try shop.order(1)
        try shop.pass(days: 12)
        try shop.pass(days: 3)
        try #require(try shop.reader.journalRow(3) == nil)
        return shop
    }

    private func archivedAnswer(_ shop: inout OrderShop) throws -> RememberedAnswer? {
        guard
            case .inVolumes(let rows)? = try shop.twin.state.oldAnswer(
                to: delivery,
                before: shop.now
            )
        else { return nil }
        return try shop.reader.answer(to: delivery, among: rows)
    }

    /// Leaves the file as 0.3.0 would have: without requests in its index, and without the newer tables.
    private func imitateOlderRelease(_ shop: OrderShop) throws {
        let connection = shop.twin.writer.connection
        let leaves = try connection.prepare("SELECT first, entries FROM identity")
        var documents: [(first: UInt64, entries: [IdentityEntry])] = []
        while try leaves.step() {
            let entries = try leaves.bytes(1).withUnsafeBytes {
                try IdentityLeaf.merge($0, [], forgotten: .max)
            }
            documents.append((leaves.unsigned(0), entries))
        }
        leaves.reset()
        let update = try connection.prepare("UPDATE identity SET entries = ?2 WHERE first = ?1")
        for (first, entries) in documents {
            var bytes: [UInt8] = []
            IdentityLeaf.pack(entries, into: &bytes)
            update.bind(1, first)
            update.bind(2, bytes)
            try update.run()
        }
        try connection.execute("DROP TABLE indexed_requests; DROP TABLE order_number")
    }

    @Test func `a request is found in its volume, also after a restart`() throws {
        var shop = try archivedShop()
        let expected = try #require(shop.twin.memory.rememberedAnswer(delivery))
        #expect(try archivedAnswer(&shop) == expected)
        try shop.twin.crash()
        #expect(try archivedAnswer(&shop) == expected)
        #expect(
            try shop.twin.state.oldAnswer(to: RequestID(unchecked: "new"), before: shop.now) == nil
        )
        try shop.verify()
    }

    @Test func `an answer in the database is old only before the given time`() throws {
        var shop = try OrderShop()
        let answer = try #require(shop.twin.memory.rememberedAnswer(delivery))
        #expect(try shop.twin.state.oldAnswer(to: delivery, before: shop.now) == nil)
        try shop.pass(days: 2)
        #expect(try shop.twin.state.oldAnswer(to: delivery, before: shop.now) == .found(answer))
    }

    @Test func `a missing volume fails the search instead of letting the request through`() throws {
        var shop = try archivedShop()
        try FileManager.default.removeItem(atPath: shop.twin.file.archive.directory)
        let error = #expect(throws: DatabaseError.self) { try archivedAnswer(&shop) }
        #expect(error?.code == .volumeMissing)
    }

    @Test func `the requests of dropped volumes are forgotten`() async throws {
        var shop = try archivedShop(volumeDays: 0)
        #expect(try archivedAnswer(&shop) == nil)
        let cut = try shop.reader.rows.cut().sequence
        try await shop.runThreads(until: {
            try IndexedRequests($0.connection).forgottenRows() == cut
        })
        #expect(try shop.twin.state.oldAnswer(to: delivery, before: shop.now) == nil)
        try shop.verify()
    }

    @Test func `the first start indexes the requests and order numbers of an older release`() throws
    {
        var shop = try archivedShop()
        try shop.order(2)
        try shop.pass(days: 2)
        let memory = shop.twin.memory
        try imitateOlderRelease(shop)
        try shop.twin.crash()

        #expect(try archivedAnswer(&shop) == memory.rememberedAnswer(delivery))
        let recent = RequestID(unchecked: "r\(shop.twin.log.count - 3)")
        let answer = try #require(memory.rememberedAnswer(recent))
        #expect(try shop.twin.state.rememberedAnswer(recent) == answer)
        for id in [1, 2].map(OrderShop.id) {
            let number = try #require(memory.reservation(id)?.orderReference)
            #expect(try shop.twin.state.orders(numbered: number) == [id])
        }
        try shop.verify()
    }

    @Test func `a volume that was missing at the first start is indexed at a later one`() throws {
        var shop = try archivedShop()
        let (volumes, aside) = (shop.twin.file.archive.directory, shop.directory.path("aside"))
        try imitateOlderRelease(shop)
        try FileManager.default.moveItem(atPath: volumes, toPath: aside)
        try shop.twin.crash()
        try FileManager.default.moveItem(atPath: aside, toPath: volumes)
        try shop.twin.crash()
        #expect(try archivedAnswer(&shop) == shop.twin.memory.rememberedAnswer(delivery))
    }
}
