import LedgerDatabase
import NIOHTTP1
import NodeRoutes
import TestSupport
import Testing

@testable import Access
@testable import HTTPCommon
@testable import LedgerQueries
@testable import Node
@testable import NodeHTTP

/// Tests how a request's client address is determined, with and without proxies.
@Suite struct ClientAddressTests {
    @Test(
        arguments: [
            ("192.0.2.1", "192.0.2.1"), ("::ffff:192.0.2.1", "192.0.2.1"),
            ("::ffff:c000:201", "192.0.2.1"), ("0.0.0.0", "0.0.0.0"),
            ("255.255.255.255", "255.255.255.255"), ("::1", "0:0:0:0::/64"),
            ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::/64"), ("2001:DB8:1:2::", "2001:db8:1:2::/64"),
            ("::192.0.2.1", "0:0:0:0::/64"),
        ]
    )
    func `a client is identified by its IPv4 address or its IPv6 network`(
        text: String,
        client: String
    )
        throws
    {
        let address = try #require(IPAddress(text))
        #expect(address.client == client)
    }

    @Test(arguments: [
        "", " ", "unknown", "_hidden", "192.0.2", "192.0.2.256", "192.0.2.1.1", "192.0.2.1 ", "1:2",
        "::1::", "12345::", "localhost", "192.0.2.1/32", "[::1]", "fe80::1%lo", "127.0.0.1%lo",
    ])
    func `malformed IP addresses are rejected`(text: String) { #expect(IPAddress(text) == nil) }

    @Test(
        arguments: [
            ("127.0.0.1", "127.0.0.1", true), ("127.0.0.1", "127.0.0.2", false),
            ("10.0.0.0/8", "10.255.3.4", true), ("10.0.0.0/8", "11.0.0.0", false),
            ("10.1.2.3/8", "10.9.9.9", true), ("0.0.0.0/0", "203.0.113.9", true),
            ("0.0.0.0/0", "2001:db8::1", false), ("::/0", "2001:db8::1", true),
            ("::/0", "203.0.113.9", false), ("::ffff:10.0.0.0/104", "10.7.7.7", true),
            ("10.0.0.0/8", "::ffff:10.7.7.7", true), ("2001:db8::/33", "2001:db8:7fff::1", true),
            ("2001:db8::/33", "2001:db8:8000::1", false), ("::1,10.0.0.0/30", "10.0.0.3", true),
            ("::1,10.0.0.0/30", "::1", true), ("::1,10.0.0.0/30", "10.0.0.4", false),
        ]
    )
    func `a list of trusted proxies contains exactly the addresses of its networks`(
        list: String,
        address: String,
        isTrusted: Bool
    ) throws {
        let proxies = try TrustedProxies(list)
        let address = try #require(IPAddress(address))
        #expect(proxies.contains(address) == isTrusted)
        #expect("\(proxies)" == list)
    }

    @Test(
        arguments: [
            ("", ""), ("10.0.0.0/33", "10.0.0.0/33"), ("10.0.0.0/", "10.0.0.0/"),
            ("10.0.0.0/-1", "10.0.0.0/-1"), ("10.0.0.0/+8", "10.0.0.0/+8"), ("::/129", "::/129"),
            ("10.0.0.0/8/8", "10.0.0.0/8/8"), ("::ffff:10.0.0.0/8", "::ffff:10.0.0.0/8"),
            ("10.0.0.0/99999999999999999999", "10.0.0.0/99999999999999999999"),
            ("10.0.0.0/9223372036854775807", "10.0.0.0/9223372036854775807"),
            ("::1,", ""), ("::1,proxy", "proxy"), ("::1, ::2", " ::2"),
        ]
    )
    func `the error for a malformed proxy list names the invalid part`(list: String, part: String) {
        let error = #expect(throws: TrustedProxies.Unreadable.self) { try TrustedProxies(list) }
        #expect(error?.part == part)
    }

    @Test(
        arguments: [
            // The proxy appends the address that it saw, after any that the client claims.
            (["203.0.113.9"], "203.0.113.9"), (["1.1.1.1, 203.0.113.9"], "203.0.113.9"),
            (["1.1.1.1", "203.0.113.9"], "203.0.113.9"), (["x, , 203.0.113.9"], "203.0.113.9"),
            // The request passed through a second trusted proxy.
            (["1.1.1.1, 203.0.113.9, 10.0.0.2"], "203.0.113.9"),
            (["10.0.0.3, 10.0.0.2"], "10.0.0.3"),
            // An invalid entry hides every entry to its left.
            ([], "10.0.0.1"), ([""], "10.0.0.1"), (["unknown"], "10.0.0.1"),
            (["203.0.113.9, unknown, 10.0.0.2"], "10.0.0.2"), (["203.0.113.9, ,"], "203.0.113.9"),
            // Some proxies include a port.
            (["203.0.113.9:4711"], "203.0.113.9"), (["[2001:db8::1]:4711"], "2001:db8:0:0::/64"),
            (["[2001:db8::1]"], "2001:db8:0:0::/64"), (["2001:db8::1"], "2001:db8:0:0::/64"),
            (["::ffff:203.0.113.9"], "203.0.113.9"),
        ] as [([String], String)]
    )
    func `the client is the rightmost X-Forwarded-For address that isn't a trusted proxy`(
        fields: [String],
        client: String
    ) throws {
        let proxies = try TrustedProxies("10.0.0.0/8")
        let headers = HTTPHeaders(fields.map { ("X-Forwarded-For", $0) })
        let proxy = try #require(IPAddress("10.0.0.1"))
        #expect(proxies.client(behind: proxy, headers).client == client)
    }

    /// Uses random lists with invalid entries, split into several headers at random points.
    @Test func `forwarded addresses to the left of the client or of an invalid entry are ignored`()
        throws
    {
        var random = SplitMix(seed: 7)
        let proxies = try TrustedProxies("10.0.0.0/8")
        let garbage = ["!", "[", "[]:", "::!", ":", "é", "1.2.3", "%00", "10.0.0.0/8", "/", "\""]
        for _ in 0..<2_000 {
            var expected = "10.0.0.1"
            var isOver = false
            var fields: [String] = []
            // Builds the list from the right, the direction in which it is read.
            for number in 0..<Int.random(in: 0...6, using: &random) {
                let kind = Int.random(in: 0...3, using: &random)
                let text =
                    switch kind {
                    case 0: random.pick(garbage)
                    case 1: "203.0.113.\(number)"
                    default: "10.7.0.\(number)"
                    }
                if !isOver, kind > 0 { expected = text }
                isOver = isOver || kind < 2
                if fields.isEmpty || random.once(in: 2) {
                    fields.insert(text, at: 0)
                } else {
                    fields[0] = text + random.pick([",", ", ", ", ,"]) + fields[0]
                }
            }
            let headers = HTTPHeaders(fields.map { ("x-forwarded-for", $0) })
            let proxy = try #require(IPAddress("10.0.0.1"))
            #expect(proxies.client(behind: proxy, headers).client == expected, "\(fields)")
        }
    }

    @Test func `each client behind a trusted proxy has its own limit on queries`() async throws {
        let node = FakeNode()
        node.with {
            $0.books.items[nil] = ItemPage(items: [], nextPageToken: nil)
            $0.books.isHeld = true
        }
        let limits = changed { ($0.queriesPerClientMax, $0.queuedQueriesPerClientMax) = (1, 0) }
        let proxies = try TrustedProxies("127.0.0.1")
        try await withServer(node, limits: limits, proxies: proxies) {
            server in
            try await withThrowingTaskGroup { group in
                for client in ["203.0.113.1", "203.0.113.2"] {
                    group.addTask {
                        let header = "X-Forwarded-For: \(client)"
                        return try await server.get("/v1/items", headers: [header]).status
                    }
                }
                try await eventually("both reads wait") { node.with { $0.held.count } == 2 }
                let again = try await server.get(
                    "/v1/items",
                    headers: ["X-Forwarded-For: 203.0.113.3, 203.0.113.1"]
                )
                #expect(again.status == 429)
                node.with { $0.books.isHeld = false }
                node.releaseHeld()
                for try await status in group { #expect(status == 200) }
            }
        }
    }
}
