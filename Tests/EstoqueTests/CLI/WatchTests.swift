import ArgumentParser
import CLIOutput
import Ledger
import LedgerAPI
import Synchronization
import Testing

@testable import CLI
@testable import LedgerClient

private struct Broken: Error {}

/// Returns a journal row at `position` that sold two units of an item.
private func row(
    _ position: UInt64,
    _ sku: String = "TEA",
    at location: String = "store-7"
) throws -> JournalEntry {
    var proto = ProtoJournalEntry()
    proto.sequence = position
    proto.position = position
    proto.logTimeUs = 1_000_000
    proto.kind = "SELL"
    var movement = ProtoMovement()
    movement.sku = sku
    movement.locationID = location
    movement.change.onHand = -2
    movement.balance.onHand = 8
    movement.balance.reserved = 3
    proto.movements = [movement]
    proto.answer.position = position
    proto.answer.version = 1
    return try #require(JournalEntry(proto))
}

private func edit(_ kind: String, _ document: String) throws -> JournalEntry {
    var proto = ProtoJournalEntry()
    proto.position = 1
    proto.kind = kind
    proto.document = document
    proto.answer.version = 1
    return try #require(JournalEntry(proto))
}

@Suite struct `estoque watch` {
    private let nodes = ["a:1", "b:2"].compactMap { NodeAddress($0) }

    @Test
    func `watch resumes at the next node from the position where the first node's stream broke`()
        async throws
    {
        let received = Mutex<[String]>([])
        let shown = Mutex<[UInt64]>([])
        let rows = try (1...6).map { try row($0) }
        let follower = WatchFollower(after: Position(1), limit: 4) { entries in
            shown.withLock { $0 += entries.map(\.position.rawValue) }
        } counts: { _ in
            true
        } notes: { _ in
        }
        try await follower.follow(nodes, timeout: .seconds(5)) { node, position, take in
            received.withLock { $0.append("\(node) \(position?.rawValue ?? 0)") }
            let end: UInt64 = node.host == "a" ? 3 : 6
            for row in rows where row.position > (position ?? Position(0)) {
                guard row.position.rawValue <= end else { break }
                if !take([row], row.position) { return }
            }
            throw Broken()
        }
        #expect(shown.withLock { $0 } == [2, 3, 4, 5])
        #expect(received.withLock { $0 } == ["a:1 1", "b:2 3"])
    }

    @Test func `watch misses no change when the first node fails before it has sent anything`()
        async throws
    {
        let received = Mutex<[Position?]>([])
        let only = try row(8)
        var follower = impatientFollower(limit: 1)
        follower.idleTimeout = .seconds(60)
        follower.positionNow = { Position($0.host == "a" ? 7 : 8) }
        try await follower.follow(nodes, timeout: .seconds(60)) { node, position, take in
            received.withLock { $0.append(position) }
            if node.host == "a" { throw Broken() }
            _ = take([only], only.position)
        }
        #expect(received.withLock { $0 } == [Position(7), Position(7)])
    }

    private func impatientFollower(limit: Int?) -> WatchFollower {
        var follower = WatchFollower(after: nil, limit: limit) { _ in
        } counts: { _ in
            true
        } notes: { _ in
        }
        follower.idleTimeout = .milliseconds(30)
        return follower
    }

    /// The short timeout equals the idle timeout, as it does with the command's defaults.
    @Test(arguments: [Duration.seconds(60), .milliseconds(30)])
    func `watch moves to the next node when a node sends nothing`(timeout: Duration) async throws {
        let received = Mutex<[String]>([])
        let only = try row(1)
        let follower = impatientFollower(limit: 1)
        try await follower.follow(nodes, timeout: timeout) { node, _, take in
            received.withLock { $0.append(node.host) }
            if node.host == "a" { try await Task.sleep(for: .seconds(3_600)) }
            _ = take([only], only.position)
        }
        #expect(received.withLock { $0 } == ["a", "b"])
    }

    @Test func `watch keeps waiting for a node while bytes of its message are still arriving`()
        async throws
    {
        let received = Mutex<[String]>([])
        let only = try row(1)
        var follower = impatientFollower(limit: 1)
        follower.linkIdleTime = { _ in .milliseconds(1) }
        try await follower.follow(nodes, timeout: .seconds(60)) { node, _, take in
            received.withLock { $0.append(node.host) }
            if node.host == "a" { try await Task.sleep(for: .milliseconds(200)) }
            _ = take([only], only.position)
        }
        #expect(received.withLock { $0 } == ["a"])
    }

    @Test func `watch returns to a stale node when no other node works`()
        async throws
    {
        let received = Mutex<[String]>([])
        let only = try row(1)
        var follower = impatientFollower(limit: 1)
        follower.linkIdleTime = { _ in .zero }
        try await follower.follow(nodes, timeout: .zero) { node, _, take in
            received.withLock { $0.append(node.host) }
            if node.host == "b" {
                try await Task.sleep(for: .milliseconds(40))
                throw Broken()
            }
            if received.withLock({ $0.count }) == 1 {
                _ = take([], Position(0))
                throw EstoqueError(.stale(age: nil, retryDelay: Milliseconds(0)))
            }
            _ = take([only], only.position)
        }
        #expect(received.withLock { $0 } == ["a", "b", "a"])
    }

    @Test func `watch fails with the last error when no node has sent anything for the timeout`()
        async throws
    {
        let follower = impatientFollower(limit: nil)
        await #expect(throws: Broken.self) {
            try await follower.follow(nodes, timeout: .milliseconds(50)) { _, _, _ in
                throw Broken()
            }
        }
    }

    @Test func `the watch filter keeps only matching rows, and only their matching movements`()
        throws
    {
        let filter = WatchFilter(
            skus: [SKU(unchecked: "TEA")],
            locations: [LocationID(unchecked: "store-7")]
        )
        #expect(filter.part(of: try row(1)) != nil)
        #expect(filter.part(of: try row(1, "MUG")) == nil)
        #expect(filter.part(of: try row(1, at: "store-8")) == nil)
        var both = try row(1)
        both.movements += try row(1, "MUG").movements
        #expect(filter.part(of: both)?.movements.count == 1)
        #expect(filter.part(of: try edit("UPSERT_ITEM", "TEA")) != nil)
        #expect(filter.part(of: try edit("UPSERT_ITEM", "MUG")) == nil)
        #expect(filter.part(of: try edit("UPSERT_LOCATION", "store-7")) != nil)
        #expect(filter.part(of: try edit("SELL", "TEA")) == nil)
        let all = WatchFilter(skus: [], locations: [])
        #expect(all.part(of: try edit("SET_OFFER", "")) != nil)
    }

    @Test func `watch prints one table line for each movement, or one JSON line for each row`()
        throws
    {
        let table = WatchPrinter(output: .table, colour: false)
        let line = table.text(try row(17))
        #expect(line.hasPrefix("       17  1970-01-01T00:00:01.000Z  SELL"))
        #expect(
            line.hasSuffix(
                "TEA@store-7                                      -2          8          3          0"
            )
        )
        #expect(table.header?.hasPrefix(" POSITION  TIME") == true)
        let json = WatchPrinter(output: .json, colour: false)
        #expect(json.header == nil)
        let text = json.text(try row(17))
        #expect(text.hasPrefix("{\"sequence\":17,\"position\":17,") && !text.contains("\n"))
    }

    @Test func `watch refuses invalid option values`() {
        #expect(throws: (any Error).self) { try WatchCommand.parse(["--after", "soon"]) }
        #expect(throws: (any Error).self) { try WatchCommand.parse(["--limit", "0"]) }
        #expect(throws: (any Error).self) { try WatchCommand.parse(["--sku", "a\u{7F}b"]) }
        #expect(throws: Never.self) {
            try WatchCommand.parse([
                "--sku", "a", "--sku", "b", "--after", "7", "--node", "a:1,b:2",
            ])
        }
    }
}
