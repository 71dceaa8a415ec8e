import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore
import Node
import NodeInterface
import Testing

@testable import LedgerQueries
@testable import NodeHTTP

@Suite struct `the reply cache` {
    private let page = "/v1/availability?" + (0..<20).map { "sku=K\($0)" }.joined(separator: "&")

    private func node() -> FakeNode {
        let node = FakeNode()
        node.with { $0.unchangedSince = Position(1) }
        return node
    }

    @Test func `a repeated reply is reused with a fresh stamp until one of its items changes`()
        async throws
    {
        let node = node()
        try await withServer(node) { server in
            _ = try await server.get(page)
            let first = try await server.get(page)
            node.with { $0.stamp.position = Position(50) }
            let second = try await server.get(page)
            #expect(second.bytes == first.bytes)
            #expect(second.headers["etag"] == first.headers["etag"])
            #expect(second.headers["estoque-position"] == "50")
            for _ in 0..<2 {
                let zipped = try await server.get(page, headers: ["Accept-Encoding: gzip"])
                #expect(zipped.headers["content-encoding"] == "gzip")
                #expect(zipped.bytes == Gzip.compress(first.bytes))
            }
            #expect(node.with { $0.viewReads } == 2)

            let item = Item(blank: SKU(unchecked: "K7"))
            node.with {
                $0.items[item.sku] = ItemView(item: item, levels: [])
                $0.unchangedSince = Position(50)
            }
            #expect(try await server.get(page).body.contains("OUT_OF_STOCK"))
        }
    }

    @Test func `a cached reply is rebuilt when the stores' sales watermark advances`() async throws
    {
        let node = node()
        var shelf = level("x", onHand: 3)
        var agent = StoreAgent(
            location: shelf.place.location,
            epoch: 1,
            instance: Reference(unchecked: "a"),
            settings: StoreSettings(),
            lastSeen: LogTime(microseconds: 1)
        )
        agent.link.isConnected = true
        shelf.place = LocationInfo(place("x"), agent: agent)
        node.put("K0", levels: [shelf])
        try await withServer(node) { server in
            for second in UInt64(1)...3 {
                let time = LogTime(microseconds: second * 1_000_000)
                node.with { $0.stamp.watermark = SalesWatermark(time: time, position: Position(1)) }
                let body = try await server.get(page).body
                #expect(body.contains("\"knownThrough\":\"\(time.rfc3339)\""))
            }
        }
    }

    @Test func `the reply cache still enforces bounded and linearizable consistency`() async throws
    {
        let node = node()
        try await withServer(node) { server in
            let bounded = page + "&consistency=bounded&max_staleness=10s"
            for _ in 0..<2 { #expect(try await server.get(bounded).status == 200) }
            node.with { $0.stamp.staleness = .seconds(11) }
            #expect(try await server.get(bounded).status == 503)
            for _ in 0..<3 { _ = try await server.get(page + "&consistency=linearizable") }
            #expect(node.asked == [.linearizable, .linearizable, .linearizable])
        }
    }

    @Test func `a repeated search is answered from the cache until the catalogue changes`()
        async throws
    {
        let node = node()
        func stock(_ title: String) {
            var item = Item(blank: SKU(unchecked: "K"))
            item.title = title
            let items = Array(repeating: item, count: 200)
            node.with { $0.books.items[nil] = ItemPage(items: items, nextPageToken: nil) }
        }
        stock("Old")
        try await withServer(node) { server in
            for _ in 0..<3 {
                let plain = try await server.get("/v1/items")
                let zipped = try await server.get("/v1/items", headers: ["Accept-Encoding: gzip"])
                #expect(zipped.bytes == Gzip.compress(plain.bytes))
            }
            #expect(node.with { $0.books.searches.count } == 1)
            for query in ["consistency=linearizable", "consistency=session&min_position=1"] {
                for _ in 0..<3 { _ = try await server.get("/v1/items?" + query) }
            }
            #expect(node.with { $0.books.searches.count } == 7)
            stock("New")
            node.with { $0.unchangedSince = Position(1_000) }
            #expect(try await server.get("/v1/items").body.contains("New"))
        }
    }

    @Test func `the reply cache stays within its size limit and matches targets byte for byte`() {
        let pages = ReplyCache(bytesMax: 64 << 10)
        let request = ReadRequest(
            resource: .item(SKU(unchecked: "K")),
            consistency: .stale,
            isCacheable: true
        )
        let reply = Reply(status: 200, contentType: nil, body: ByteBuffer(repeating: 0, count: 999))
        for number in 0..<1_000 {
            let target = "/K\(number / 2)"
            pages.cache(
                .init(target: target, request: request, position: Position(1), reply: reply)
            )
            #expect((1...64 << 10).contains(pages.bytes))
        }
        #expect(pages["/K499"] != nil)
        #expect(pages["/K0"] == nil)
        #expect(pages["/\u{212A}499"] == nil)
    }
}
