import HTTPCommon
import Ledger
import NIOCore
import NIOPosix
import NetSupport
import Node
import NodeInterface
import NodeRoutes
import TestSupport
import Testing

@testable import ChangeFeed
@testable import NodeHTTP

/// A fake connection whose writability the test controls.
private final class FakeClient: FeedClient {
    var canTakeMore = true
    var text = ""
    var hasEnded = false
    var onSend: (() -> Void)?
    var replies: [Reply] = []

    func beginStream(_ freshness: Freshness?, socketBytes: Int) {}
    func send(_ bytes: ByteBuffer) {
        text += String(buffer: bytes)
        onSend?()
    }
    func endStream() { hasEnded = true }
    func answer(_ reply: Reply) { replies.append(reply) }

    var events: [StreamEvent] {
        text.split(separator: "\n\n").compactMap { StreamEvent(String($0)) }
            .filter { $0.event != "bookmark" }
    }
}

/// A hub with its own ring, on one event loop.
private struct HubFixture {
    let ring = FeedRing(recordsMax: 10_000)
    let metrics = FeedMetrics()
    let hub: FeedHub
    var position: UInt64 = 0

    init(_ limits: FeedLimits, on eventLoop: any EventLoop) {
        let node = FakeNode()
        node.with { $0.stamp.position = Position(0) }
        for number in 0..<10 { node.put("s\(number)", levels: [level("x", onHand: 1)]) }
        hub = FeedHub(
            eventLoop: eventLoop,
            // The budget never runs out, so `run` has flushed every watcher when it returns.
            group: SchedulingGroup(on: eventLoop, budget: .hours(1)),
            node: node,
            limits: limits,
            ring: ring,
            metrics: metrics,
            wakeSource: {}
        )
    }

    /// Appends a stock change at the next position, or with `together` at the same position as the last change.
    mutating func change(_ sku: String, together: Bool = false) {
        if !together { position += 1 }
        let item = Item(
            sku: SKU(unchecked: sku),
            title: "T",
            attributes: [],
            price: 1,
            currency: "EUR",
            state: .active,
            version: position
        )
        let view = ItemView(item: item, levels: [level("x", onHand: Int64(position))])
        let facts = StockChange(item.sku, view, overall: true, at: "x")
        ring.append(
            [FeedRecord(.stock(facts), at: Position(position))],
            through: Position(position)
        )
    }

    func follow(_ query: String, _ client: FakeClient) throws -> Watcher {
        let request = try FeedRequest(
            isPoll: false,
            query: Array(query.utf8)[...],
            lastEventID: nil,
            limits: hub.limits
        )
        let watcher = Watcher(request, client: client)
        try hub.open(watcher)
        return watcher
    }
}

@Suite struct `slow watchers` {
    /// Runs a test on an event loop, which hubs require.
    private func onLoop(_ body: @escaping @Sendable (any EventLoop) throws -> Void) async throws {
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        try await eventLoop.submit { try body(eventLoop) }.get()
    }

    @Test func `a slow watcher gets the latest change of each key, with an unbroken prev chain`()
        async throws
    {
        try await onLoop { eventLoop in
            var limits = FeedLimits()
            limits.pendingMax = 10
            var fixture = HubFixture(limits, on: eventLoop)
            let (slow, quick) = (FakeClient(), FakeClient())
            let watcher = try fixture.follow("after=0", slow)
            _ = try fixture.follow("after=0&mode=log", quick)
            slow.canTakeMore = false
            for number in 0..<100 {
                fixture.change("s\(number % 3)")
                fixture.hub.run()
            }
            #expect(watcher.pending.count <= 10)
            #expect(quick.events.count == 100)
            #expect(slow.events.isEmpty)
            slow.canTakeMore = true
            fixture.hub.flush(watcher)
            // The queue is conflated only when it grows long, so it may still hold some superseded events.
            let events = slow.events
            #expect(events.suffix(3).map(\.position) == [98, 99, 100])
            #expect(events.last?.id == "100")
            #expect(zip(events, events.dropFirst()).allSatisfy { $0.position == $1.prev })
            #expect(events.first?.prev == 0)
            #expect(fixture.metrics.snapshot.resets.allSatisfy { $0 == 0 })
            #expect(fixture.metrics.snapshot.conflatedSlow > 50)
            fixture.hub.remove(watcher)
        }
    }

    @Test func `a restart of the feed resets only the watchers that joined before it`() async throws
    {
        try await onLoop { eventLoop in
            var fixture = HubFixture(FeedLimits(), on: eventLoop)
            let (early, late) = (FakeClient(), FakeClient())
            _ = try fixture.follow("after=0", early)
            fixture.position = 42
            fixture.ring.clear(at: Position(42))
            // The hub has not been woken yet when the second watcher joins.
            let watcher = try fixture.follow("after=42", late)
            fixture.change("s1")
            fixture.hub.run()
            #expect(early.events.map(\.event) == ["reset"] && early.hasEnded)
            #expect(late.events.map(\.id) == ["43"] && !late.hasEnded)
            fixture.hub.remove(watcher)
        }
    }

    @Test func `a flush that is re-entered during a write sends no event twice`() async throws {
        try await onLoop { eventLoop in
            var limits = FeedLimits()
            limits.writeBytes = 200
            var fixture = HubFixture(limits, on: eventLoop)
            let client = FakeClient()
            let watcher = try fixture.follow("after=0&mode=log", client)
            client.canTakeMore = false
            for _ in 0..<20 {
                fixture.change("s1")
                fixture.hub.run()
            }
            client.canTakeMore = true
            // Simulates a channel that reports writability in the middle of a write.
            let hub = fixture.hub
            client.onSend = { hub.flush(watcher) }
            hub.flush(watcher)
            client.onSend = nil
            #expect(client.events.map(\.position) == Array(1...20))
            #expect(client.events.map(\.prev) == Array(0...19))
        }
    }

    /// Waits until a client has received a position or a reset, and returns all of its events.
    private func sent(
        through position: Int,
        _ begin: @escaping @Sendable (inout HubFixture, FakeClient) throws -> Watcher
    ) async throws -> [StreamEvent] {
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let bound = try await eventLoop.submit {
            var limits = FeedLimits()
            limits.pendingMax = 8
            var fixture = HubFixture(limits, on: eventLoop)
            let client = FakeClient()
            let watcher = try begin(&fixture, client)
            client.canTakeMore = true
            fixture.hub.flush(watcher)
            // Another change arrives while the watcher is catching up.
            fixture.change("last")
            fixture.hub.run()
            return NIOLoopBound(
                (hub: fixture.hub, client: client, watcher: watcher),
                eventLoop: eventLoop
            )
        }.get()
        try await eventually("the last event is sent") {
            try await eventLoop.submit {
                bound.value.client.hasEnded || bound.value.client.events.last?.position == position
            }.get()
        }
        return try await eventLoop.submit {
            bound.value.hub.remove(bound.value.watcher)
            return bound.value.client.events
        }.get()
    }

    /// Uses random positions with up to twelve changes, which the watcher misses by connecting late or being slow.
    @Test(arguments: 0..<12, ["", "&location=x", "&sku=s1&sku=last"])
    func `a watcher catches up on more events than its queue can hold`(
        seed: UInt64,
        filter: String
    ) async throws {
        var random = SplitMix(seed: seed)
        let counts = (0..<40).map { _ in Int.random(in: 0...3, using: &random) == 0 ? 12 : 1 }
        let away = Int.random(in: 0..<counts.count, using: &random)
        let events = try await sent(through: 41) {
            fixture,
            client in
            func change(_ counts: ArraySlice<Int>, then: () -> Void = {}) {
                for count in counts {
                    for index in 0..<count { fixture.change("s1", together: index > 0) }
                    fixture.hub.run()
                    then()
                }
            }
            change(counts[..<away])
            client.canTakeMore = false
            let watcher = try fixture.follow("after=0&mode=log" + filter, client)
            change(counts[away...]) { #expect(watcher.pending.count <= 13) }
            return watcher
        }
        let positions = counts.enumerated().flatMap { repeatElement($0 + 1, count: $1) } + [41]
        #expect(events.map(\.position) == positions)
        #expect(events.map(\.prev) == [0] + positions.dropLast())
        #expect(events.compactMap(\.id) == (1...41).map(String.init))
    }

    @Test func `a slow watcher is reset when the changes it needs have left the ring`() async throws
    {
        let events = try await sent(through: 10_011) { fixture, client in
            let watcher = try fixture.follow("after=0&mode=log", client)
            client.canTakeMore = false
            for _ in 0..<10_010 {
                fixture.change("s1")
                fixture.hub.run()
            }
            return watcher
        }
        #expect(events.dropLast().map(\.position) == [1, 2])
        #expect(events.last?.data.contains("COMPACTED") == true)
    }

    @Test func `a stalled watcher is reset without affecting other watchers`() async throws {
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let bound = try await eventLoop.submit {
            var limits = FeedLimits()
            limits.pendingMax = 8
            limits.stallMax = .milliseconds(20)
            limits.bookmarkInterval = .milliseconds(20)
            var fixture = HubFixture(limits, on: eventLoop)
            let (slow, quick) = (FakeClient(), FakeClient())
            let watcher = try fixture.follow("after=0&mode=log", slow)
            let other = try fixture.follow("after=0&mode=log", quick)
            slow.canTakeMore = false
            for _ in 0..<20 {
                fixture.change("s1")
                fixture.hub.run()
            }
            return NIOLoopBound(
                (fixture.hub, slow: slow, quick, watcher, other),
                eventLoop: eventLoop
            )
        }.get()
        try await eventually("it is sent away") {
            try await eventLoop.submit { bound.value.slow.hasEnded }.get()
        }
        try await eventLoop.submit {
            let (hub, slow, quick, watcher, other) = bound.value
            #expect(watcher.state == .closed && watcher.pending.isEmpty && watcher.client == nil)
            #expect(slow.events.map(\.event) == ["reset"])
            #expect(slow.events.map { $0.data.contains("SLOW") } == [true])
            #expect(quick.events.count == 20)
            #expect(hub.metrics.watchers == 1)
            hub.remove(other)
        }.get()
    }

    @Test func `a watcher that is behind gets no bookmark`() async throws {
        try await onLoop { eventLoop in
            var limits = FeedLimits()
            limits.pendingMax = 8
            var fixture = HubFixture(limits, on: eventLoop)
            for _ in 0..<20 { fixture.change("s1") }
            fixture.hub.run()
            let client = FakeClient()
            fixture.hub.end(try fixture.follow("after=0&mode=log", client))
            #expect(client.hasEnded && client.events.last?.id == "2")
            #expect(!client.text.contains("bookmark"))
        }
    }

    @Test func `a lagging hub skips superseded events, except for watchers in log mode`()
        async throws
    {
        try await onLoop { eventLoop in
            var fixture = HubFixture(FeedLimits(), on: eventLoop)
            let (latest, log) = (FakeClient(), FakeClient())
            _ = try fixture.follow("sku=s1&sku=s2&after=0", latest)
            _ = try fixture.follow("sku=s1&sku=s2&after=0&mode=log", log)
            for number in 0..<50 { fixture.change("s\(number % 5)") }
            fixture.hub.run()
            #expect(latest.events.map(\.position) == [47, 48])
            #expect(log.events.count == 20)
            #expect(latest.events.map(\.prev) == [0, 47])
        }
    }

    @Test func `a hub that has missed records of the ring resets its watchers`() async throws {
        try await onLoop { eventLoop in
            let fixture = HubFixture(FeedLimits(), on: eventLoop)
            let client = FakeClient()
            _ = try fixture.follow("sku=s1&after=0", client)
            fixture.ring.clear(at: Position(500))
            fixture.hub.run()
            #expect(client.events.map(\.event) == ["reset"])
            #expect(client.hasEnded)
        }
    }

    @Test func `a change goes only to matching watchers, and is encoded once`() async throws {
        try await onLoop { eventLoop in
            var fixture = HubFixture(FeedLimits(), on: eventLoop)
            let clients = (0..<10).map { _ in FakeClient() }
            for (number, client) in clients.enumerated() {
                _ = try fixture.follow("sku=s\(number)&after=0", client)
            }
            fixture.change("s4")
            fixture.hub.run()
            #expect(clients.map(\.events.count) == [0, 0, 0, 0, 1, 0, 0, 0, 0, 0])
            // All watchers share the event's bytes.
            let updates = fixture.ring.updates(from: 1).items
            let once = updates[0].record.encoded(.overall).bytes
            let again = updates[0].record.encoded(.overall).bytes
            #expect(once.storageCapacity == again.storageCapacity)
            let locations = [once, again].map { bytes in
                bytes.withUnsafeReadableBytes { UInt(bitPattern: $0.baseAddress) }
            }
            #expect(locations[0] == locations[1])
        }
    }
}
