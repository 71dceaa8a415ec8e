import ChangeFeed
import Ledger
import NIOCore
import Node
import NodeHTTP
import NodeInterface
import NodeRoutes
import TestSupport
import Testing

@Suite struct `the lifecycle of a feed stream` {
    private func shop() -> FakeNode {
        let node = FakeNode()
        node.put("a", levels: [level("x", onHand: 9)])
        node.put("b", levels: [level("x", onHand: 9)])
        return node
    }

    @Test func `a cursor that is too old gets 410 with instructions for starting over`()
        async throws
    {
        let node = shop()
        for units in 0..<40 { node.apply(.stock("a", "x", onHand: Int64(units))) }
        let limits = changed { $0.feed.recordsMax = 8 }
        try await withServer(node, limits: limits) { server in
            try await server.feedReaches(82)
            for target in ["/v1/changes?sku=a&after=50", "/v1/changes:poll?sku=a&after=50"] {
                let response = try await server.get(target)
                #expect(response.status == 410)
                #expect(response.body.contains("urn:estoque:problem:feed-compacted"))
                #expect(response.body.contains("\"oldest\":74"))
                #expect(response.body.contains("\"snapshot\":\"/v1/changes\""))
                #expect(response.body.contains("reconnect without a cursor to get the current"))
            }
            let metrics = try await server.get("/metrics").body
            #expect(metrics.contains("\nestoque_feed_cursors_refused_total 2\n"))
            // These filters get no initial snapshot, so the client must read /v1/items.
            for query in ["after=73", "location=x&after=73", "sku=a&mode=log&after=73"] {
                let body = try await server.get("/v1/changes:poll?\(query)").body
                #expect(body.contains("\"snapshot\":\"/v1/items\""))
                #expect(body.contains("read /v1/items, then resume after the Estoque-Position"))
            }
            let kept = try await server.get("/v1/changes:poll?sku=a&after=74&mode=log")
            #expect(kept.status == 200)
            #expect(kept.body.hasSuffix("\"next\":82}\n"))
        }
    }

    @Test func `the feed serves cursors from shortly before it started`() async throws {
        let node = shop()
        for units in 0..<10 { node.apply(.stock("a", "x", onHand: Int64(units))) }
        let limits = changed { $0.feed.refillPositions = 5 }
        try await withServer(node, limits: limits) { server in
            try await server.feedReaches(52)
            #expect(try await server.get("/v1/changes:poll?sku=a&after=46").status == 410)
            #expect(try await server.get("/v1/changes:poll?sku=a&after=47").status == 200)
        }
    }

    @Test func `a stream whose cursor is ahead of the node waits for the node to catch up`()
        async throws
    {
        let node = shop()
        let limits = changed { $0.feed.bookmarkInterval = .milliseconds(20) }
        try await withServer(node, limits: limits) { server in
            try await server.connect { connection in
                _ = try await connection.follow("?sku=a&after=44")
                let waiting = try await connection.bookmark { $0.position == 42 }
                #expect(waiting.id == nil)
                node.apply(.stock("a", "x", onHand: 1))
                node.apply(.stock("a", "x", onHand: 2))
                let there = try await connection.bookmark { $0.id != nil }
                #expect(there.id == "44")
                node.apply(.stock("a", "x", onHand: 3))
                let events = try await connection.changes(1)
                #expect((events[0].position, events[0].prev) == (45, 44))
            }
        }
    }

    @Test func `a stream whose cursor stays ahead of the node is reset after a timeout`()
        async throws
    {
        let limits = changed {
            $0.feed.bookmarkInterval = .milliseconds(20)
            $0.feed.aheadMax = .milliseconds(50)
        }
        try await withServer(shop(), limits: limits) { server in
            try await server.connect { connection in
                _ = try await connection.follow("?sku=a&after=1000")
                let reset = try await connection.changes(1)[0]
                #expect(reset.event == "reset" && reset.data.contains("AHEAD"))
                #expect(reset.id == "")
                #expect(try await connection.nextEvent() == nil)
            }
        }
    }

    @Test func `watchers beyond the limit get 503 at once`() async throws {
        let limits = changed { $0.feed.watchersMax = 2 }
        try await withServer(shop(), limits: limits) { server in
            try await server.connect { first in
                _ = try await first.follow("?sku=a")
                try await server.connect { second in
                    _ = try await second.follow("")
                    for target in ["/v1/changes?sku=b", "/v1/changes:poll?sku=b"] {
                        let response = try await server.get(target)
                        #expect(response.status == 503)
                        #expect(response.headers["retry-after"] == "1")
                        #expect(response.body.contains("urn:estoque:problem:overloaded"))
                    }
                    // A rejected watcher's connection can still make other requests.
                    try await server.connect { other in
                        _ = try await other.request("/v1/changes")
                        #expect(try await other.request("/v1/items/a").status == 200)
                    }
                }
            }
            try await eventually("those who leave make room") {
                try await server.get("/v1/changes:poll?sku=b").status == 200
            }
            let metrics = try await server.get("/metrics").body
            #expect(metrics.contains("\nestoque_feed_watchers_rejected_total 3\n"))
        }
    }

    @Test func `a stream ends at its maximum lifetime with a cursor to resume from`() async throws {
        let node = shop()
        let limits = changed {
            $0.feed.streamLifetimeMax = .milliseconds(60)
            $0.feed.bookmarkInterval = .milliseconds(20)
        }
        try await withServer(node, limits: limits) { server in
            try await server.connect { connection in
                _ = try await connection.follow("?sku=a")
                var last: StreamEvent?
                while let event = try await connection.nextEvent() { last = event }
                #expect(last?.event == "bookmark" && last?.id == "42")
            }
            #expect(
                try await server.get("/metrics").body
                    .contains("\nestoque_feed_streams_aged_total 1\n")
            )
        }
    }

    @Test func `a shutdown ends streams gracefully and answers waiting polls`() async throws {
        try await withServer(shop()) { server in
            try await server.connect { connection in
                try await connection.send("GET /v1/changes?sku=a HTTP/1.1\r\nHost: t\r\n\r\n")
                _ = try await connection.text(until: "\r\n\r\n")
                try await server.connect { poll in
                    try await poll.send(
                        "GET /v1/changes:poll?sku=a&after=42&wait=60s HTTP/1.1\r\nHost: t\r\n\r\n"
                    )
                    try await eventually("both are there") {
                        try await server.get("/metrics").body.contains("estoque_feed_watchers 2\n")
                    }
                    await server.shutDown()
                    #expect(try await poll.response().body == "{\"events\":[],\"next\":42}\n")
                }
                #expect(try await connection.text(until: "\r\n0\r\n\r\n") != nil)
                #expect(try await connection.isClosedByServer())
            }
        }
    }

    @Test func `watchers are reset when the feed falls too far behind and skips ahead`()
        async throws
    {
        let node = shop()
        let limits = changed { $0.feed.lagMax = 10 }
        try await withServer(node, limits: limits) { server in
            try await server.connect { connection in
                _ = try await connection.follow("?sku=a")
                _ = try await connection.changes(1)
                // Simulates a snapshot install, which moves the position far ahead without any changes.
                node.with { $0.stamp.position = Position(1_000) }
                let reset = try await connection.changes(1)[0]
                #expect(reset.event == "reset" && reset.data.contains("COMPACTED"))
                #expect(reset.id == "" && reset.position == 1_000)
                #expect(try await connection.nextEvent() == nil)
            }
            #expect(try await server.get("/v1/changes:poll?sku=a&after=42").status == 410)
            try await server.connect { connection in
                _ = try await connection.follow("?sku=a")
                #expect(try await connection.changes(1)[0].id == "1000")
            }
        }
    }

    @Test func `a watcher is removed when its client disconnects`() async throws {
        try await withServer(shop()) { server in
            for _ in 0..<3 {
                try await server.connect { connection in
                    _ = try await connection.follow("?sku=a")
                    _ = try await connection.changes(1)
                }
            }
            try await eventually("nobody follows") {
                try await server.get("/metrics").body.contains("\nestoque_feed_watchers 0\n")
            }
        }
    }
}
