import ChangeFeed
import Ledger
import NodeHTTP
import NodeRoutes
import Testing

/// Tests a feed that starts after the changes, as it does after a restart, so that it reads every item too late.
@Suite struct `the stock of past positions in a feed` {
    private func shop() -> FakeNode {
        let node = FakeNode()
        node.put("a", levels: [level("x", onHand: 5), level("y", onHand: 0)])
        node.put("b", levels: [level("z", onHand: 9)])
        return node
    }

    /// Returns `available` of each event that a poll gets.
    private func available(_ query: String, at server: TestServer) async throws -> [Int] {
        let response = try await server.get("/v1/changes:poll?\(query)")
        try #require(response.status == 200, "\(response.body)")
        return response.body.matches(of: /"available":(\d+)/).compactMap { Int($0.1) }
    }

    @Test(arguments: [2, 1_000])
    func `mode=log gives the stock of each position`(rowsPerRead: Int) async throws {
        let node = shop()
        for units: Int64 in [4, 3, 2, 1, 0, 5] { node.apply(.stock("a", "x", onHand: units)) }
        node.apply(.price("a", 100))
        node.apply(.stock("a", "y", onHand: 2))
        try await withServer(node, limits: changed { $0.feed.rowsPerRead = rowsPerRead }) {
            server in
            // A poll returns at its first event, so let the feed read everything first.
            #expect(try await available("mode=log&sku=a&after=49", at: server) == [7])
            let total = try await available("mode=log&sku=a&after=42", at: server)
            #expect(total == [4, 3, 2, 1, 0, 5, 5, 7])
            #expect(
                try await available("mode=log&sku=a&location=y&after=42", at: server) == [0, 2]
            )
        }
    }

    @Test func `mode=log refuses a cursor whose stock a later edit of a location hides`()
        async throws
    {
        let node = shop()
        node.apply(.stock("a", "x", onHand: 4))
        node.apply(.stock("b", "z", onHand: 8))
        node.apply(.location("y", sellsOnline: false))
        node.apply(.stock("a", "x", onHand: 3))
        node.apply(.stock("a", "x", onHand: 2))
        try await withServer(node) { server in
            #expect(try await available("mode=log&sku=a&after=46", at: server) == [2])
            let refused = try await server.get("/v1/changes:poll?mode=log&sku=a&after=42")
            #expect(refused.status == 410 && refused.body.contains("\"oldest\":43"))
            #expect(try await available("mode=log&sku=a&after=45", at: server) == [3, 2])
            #expect(try await available("mode=log&sku=b&after=42", at: server) == [8])
            #expect(try await available("mode=latest&sku=a&after=42", at: server) == [2])
        }
    }
}
