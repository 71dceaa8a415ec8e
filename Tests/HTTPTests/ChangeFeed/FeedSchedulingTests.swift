import HTTPCommon
import Ledger
import Logging
import NIOCore
import NIOPosix
import NetSupport
import Node
import NodeRoutes
import TestSupport
import Testing

@testable import ChangeFeed
@testable import NodeHTTP

/// Runs the source and the hub on one event loop, so that the order of their steps is deterministic.
@Suite(.timeLimit(.minutes(5))) struct `scheduling of long feed work` {
    /// An event, and whether the loop had polled its sockets since the first event.
    private typealias Sent = (event: StreamEvent, isAfterPoll: Bool)

    /// A fake connection that records the events of all watchers.
    private final class Recorder: FeedClient {
        let canTakeMore = true
        let queue: RunQueue
        var sent: [Sent] = []
        private var hasPolled = false

        init(on loop: any EventLoop) { queue = RunQueue.of(loop) }

        func send(_ bytes: ByteBuffer) {
            for block in String(buffer: bytes).split(separator: "\n\n") {
                guard let event = StreamEvent(String(block)), event.event != "bookmark" else {
                    continue
                }
                if sent.isEmpty { queue.afterNextPoll { [self] in hasPolled = true } }
                sent.append((event, hasPolled))
            }
        }

        func beginStream(_ freshness: Freshness?, socketBytes: Int) {}
        func endStream() {}
        func answer(_ reply: Reply) {}
    }

    private static let skus = (0..<40).map { SKU(unchecked: "item-\($0)") }

    /// Returns the events that watchers receive for one batch of changes to 40 items at 100 stores.
    private func sent(
        to queries: [String],
        count: Int,
        _ changes: @escaping @Sendable (FakeNode) -> Void
    ) async throws -> [Sent] {
        let node = FakeNode()
        let levels = (100..<200).map { level("s\($0)", onHand: 9) }
        for sku in Self.skus { node.put(sku.text, levels: levels) }
        let limits = changed { $0.feed.recordsMax = 600 }.feed
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        // Without a budget, the loop polls its sockets after every step.
        let feed = Feed(node: node, limits: limits, logger: Logger(label: "test"), budget: .zero)
        feed.start(on: loop)
        defer { feed.stop(on: loop) }
        let bound = try await loop.submit { NIOLoopBound(Recorder(on: loop), eventLoop: loop) }
            .get()
        try await loop.submit {
            for query in queries {
                let request = try FeedRequest(
                    isPoll: false,
                    query: Array(query.utf8)[...],
                    lastEventID: "42",
                    limits: limits
                )
                try feed.hub(on: loop).open(Watcher(request, client: bound.value))
            }
        }.get()
        try await eventually("the feed has begun") { feed.ring.progress.position == Position(42) }
        loop.execute { changes(node) }
        try await eventually("all is sent") {
            try await loop.submit {
                bound.value.sent.count >= count || bound.value.sent.last?.event.event == "reset"
            }.get()
        }
        return try await loop.submit {
            let hub = feed.hub(on: loop)
            for watcher in hub.buckets.joined() { hub.remove(watcher) }
            return bound.value.sent
        }.get()
    }

    @Test
    func `the feed delivers a batch larger than its ring, yielding to socket reads in between`()
        async throws
    {
        let sent = try await sent(to: ["location=s150"], count: Self.skus.count) { node in
            for sku in Self.skus { node.apply(.price(sku, 500)) }
        }
        #expect(sent.allSatisfy { $0.event.event == "availability" })
        #expect(sent.map(\.event.position) == Array(43..<83))
        #expect(sent.last?.isAfterPoll == true)
    }

    @Test func `the feed publishes all changes of one position together`() async throws {
        let skus = Self.skus
        let sent = try await sent(to: ["location=s150"], count: 5) { node in
            node.apply(
                .price(skus[0], 1),
                .price(skus[1], 1),
                .price(skus[2], 1),
                .price(skus[3], 1)
            )
            node.apply(.price(skus[4], 1))
        }
        #expect(sent.map(\.event.id) == [nil, nil, nil, "43", "44"])
    }

    @Test func `a hub yields to socket reads while it serves many watchers`() async throws {
        let queries = [String](repeating: "sku=item-0", count: 8)
        let sent = try await sent(to: queries, count: queries.count) { node in
            node.apply(.stock("item-0", "s100", onHand: 1))
        }
        #expect(sent.map(\.event.position) == queries.map { _ in 43 })
        #expect(sent.last?.isAfterPoll == true)
    }
}
