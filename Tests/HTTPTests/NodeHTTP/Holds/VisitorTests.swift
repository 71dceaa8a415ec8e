import Access
import Carts
import Ledger
import Logging
import NIOCore
import NodeInterface
import NodeRoutes
import Synchronization
import TestSupport
import Testing

@testable import Node
@testable import NodeHTTP

/// Tests the limits on anonymous visitors' holds over HTTP.
@Suite struct VisitorTests {
    /// Requests a hold on `units` of item `a`; the same `number` gives the same request id.
    private static func take(
        _ number: Int,
        _ server: TestServer,
        units: Int = 1,
        replaces: Int? = nil,
        headers: [String] = []
    ) async throws -> TestResponse {
        let old = replaces.map { ",\"replaces\":\"\(id($0))\"" } ?? ""
        return try await server.get(
            "/v1/holds",
            method: "POST",
            headers: HoldTests.json + headers,
            body: "{\"requestId\":\"\(id(number))\",\"cart\":\"\(HoldTests.secret)\"\(old),"
                + "\"lines\":[{\"sku\":\"a\",\"quantity\":\(units)}]}"
        )
    }

    private static func id(_ number: Int) -> String {
        "00000000-0000-4000-8000-\(String(100_000_000_000 + number))"
    }

    /// Returns a node whose ledger accepts every hold.
    private static func willing() -> FakeNode {
        let node = FakeNode()
        node.with {
            $0.submitResult = .answered(HoldTests.answer(.reservation(HoldTests.held())))
        }
        return node
    }

    private static func limits(_ visitors: VisitorLimits) -> HTTPLimits {
        changed { $0.visitors = visitors }
    }

    private static func told(_ server: TestServer, _ sample: String) async throws -> Bool {
        try await server.get("/metrics").body.contains("\n\(sample)\n")
    }

    @Test func `an address that exceeds its limit on holds gets 429 with advice`() async throws {
        let node = Self.willing()
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 2))
        try await withServer(node, limits: limits) { server in
            for number in [1, 2, 2, 1] {
                #expect(try await Self.take(number, server).status == 201)
            }
            let refused = try await Self.take(3, server)
            #expect(refused.status == 429)
            #expect(refused.headers["retry-after"] == "60")
            #expect(refused.body.contains("\"reason\":\"TOO_MANY_HOLDS\""))
            #expect(
                refused.body.contains(
                    "this address has 2 holds or unpaid orders; release or pay one"
                )
            )
            #expect(node.with { $0.submitted.count } == 4)
            #expect(try await Self.take(3, server, replaces: 2).status == 201)
            #expect(try await Self.take(4, server).status == 429)
            #expect(try await Self.told(server, "estoque_visitor_holds 2"))
            let sample = "estoque_visitor_holds_refused_total{limit=\"client\"} 2"
            #expect(try await Self.told(server, sample))
        }
    }

    @Test func `a hold that another node has accepted can be retried beyond this node's limit`()
        async throws
    {
        let node = Self.willing()
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 1))
        try await withServer(node, limits: limits) { server in
            #expect(try await Self.take(1, server).status == 201)
            #expect(try await Self.take(2, server).status == 429)
            var earlier = HoldTests.answer(.reservation(HoldTests.held()))
            earlier.replayed = true
            node.with { [earlier] in $0.dryRun = .success(earlier) }
            let retry = try await Self.take(2, server)
            #expect(retry.status == 201 && retry.body.contains("\"replayed\":true"))
            // Without a majority, the node can't know whether the hold exists.
            node.with { $0.dryRun = .failure(.noQuorum) }
            #expect(try await Self.take(2, server).status == 503)
        }
        #expect(node.with { $0.submitted.count } == 1)
    }

    @Test func `concurrent hold requests can't exceed an address's limit`() async throws {
        let node = Self.willing()
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 5))
        try await withServer(node, limits: limits) { server in
            let taken = try await withThrowingTaskGroup(of: Bool.self) { group in
                for number in 0..<40 {
                    group.addTask { try await Self.take(number, server).status == 201 }
                }
                return try await group.reduce(0) { $1 ? $0 + 1 : $0 }
            }
            #expect(taken == 5)
        }
        #expect(node.with { $0.submitted.count } == 5)
    }

    @Test func `visitors together can hold only their share of an item's online stock`()
        async throws
    {
        let node = Self.willing()
        node.put("a", levels: [level("l", onHand: 10), level("m", onHand: 90, online: false)])
        let limits = Self.limits(VisitorLimits(sharePercentMax: 50))
        for servesView in [true, false] {
            node.with { $0.servesView = servesView }
            try await withServer(node, limits: limits) { server in
                #expect(try await Self.take(1, server, units: 4).status == 201)
                let refused = try await Self.take(2, server, units: 2)
                #expect(refused.status == 429)
                #expect(
                    refused.body.contains("too much of a is in carts")
                        && refused.body.contains("so only 1 more may be held")
                )
                #expect(refused.body.contains("\"sku\":\"a\""))
                #expect(try await Self.take(2, server).status == 201)
                #expect(try await Self.take(3, server).status == 429)
                let sample = "estoque_visitor_holds_refused_total{limit=\"item\"} 2"
                #expect(try await Self.told(server, sample))
            }
        }
    }

    @Test func `a visitor's hold is refused if the node can't read the item's stock`() async throws
    {
        let node = Self.willing()
        node.with {
            $0.servesView = false
            $0.behaviour = .fails(.notReady)
        }
        let limits = Self.limits(VisitorLimits(sharePercentMax: 50))
        try await withServer(node, limits: limits) { server in
            let refused = try await Self.take(1, server)
            #expect(refused.status == 503)
            #expect(refused.body.contains("NOT_READY"))
        }
        #expect(node.with { $0.submitted.isEmpty })
    }

    @Test func `a node limits the total of visitors' holds over all addresses`() async throws {
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 2, holdsMax: 3))
        let proxies = try TrustedProxies("127.0.0.1")
        try await withServer(
            Self.willing(),
            limits: limits,
            proxies: proxies
        ) { server in
            func take(_ number: Int, _ client: String) async throws -> TestResponse {
                try await Self.take(number, server, headers: ["X-Forwarded-For: \(client)"])
            }
            #expect(try await take(1, "203.0.113.1").status == 201)
            #expect(try await take(2, "203.0.113.1").status == 201)
            // An address that the client prepends to the header is ignored.
            let disguised = try await take(3, "203.0.113.2, 203.0.113.1")
            #expect(disguised.body.contains("this address has 2 holds or unpaid orders"))
            #expect(try await take(3, "203.0.113.2").status == 201)
            let refused = try await take(4, "203.0.113.2")
            #expect(refused.status == 429)
            #expect(refused.body.contains("3 holds and unpaid orders are open at this node"))
        }
    }

    @Test(arguments: [
        "X-Forwarded-For: 203.0.113.9", "Estoque-Client: 203.0.113.9", "Estoque-Caller: till",
    ])
    func `a visitor can't evade the limit by forging address or caller headers`(
        header: String
    ) async throws {
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 1))
        try await withServer(Self.willing(), limits: limits) { server in
            let first = try await Self.take(1, server)
            let second = try await Self.take(2, server, headers: [header])
            #expect(first.status == 201 && second.status == 429)
        }
    }

    @Test func `authenticated callers are exempt from the visitors' limits`() async throws {
        let book = GrantTable()
        let grants = [AccessGrant.of("till", .channel), .of(.anonymous, .channel)]
        book.take(.access(grants), of: 0)
        let isNamed = Mutex(true)
        let authorizer = Authorizer(book, logger: Logger(label: "test")) {
            nil
        } certificateName: { _ in
            isNamed.withLock { $0 } ? "till" : nil
        }
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 1))
        try await withServer(
            Self.willing(),
            limits: limits,
            authorizer: authorizer
        ) { server in
            func answers(_ numbers: ClosedRange<Int>) async throws -> [Int] {
                var codes: [Int] = []
                for number in numbers { codes.append(try await Self.take(number, server).status) }
                return codes
            }
            let named = try await answers(1...3)
            #expect(named == [201, 201, 201])
            isNamed.withLock { $0 = false }
            #expect(try await answers(4...5) == [201, 429])
            isNamed.withLock { $0 = true }
            #expect(try await answers(5...5) == [201])
        }
    }

    @Test(arguments: ["release", "confirm"])
    func `a released hold stops counting against the visitor's limit, but a confirmed one doesn't`(
        action: String
    ) async throws {
        let node = Self.willing()
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 1))
        try await withServer(node, limits: limits) { server in
            func post(_ path: String, _ members: String) async throws -> Int {
                try await server.get(
                    path,
                    method: "POST",
                    headers: HoldTests.json,
                    body: HoldTests.body(members)
                ).status
            }
            let named = ",\"reservation\":\"\(HoldTests.reservation)\"" + HoldTests.lines
            let held = try await post("/v1/holds", named)
            #expect(held == 201)
            node.with { $0.books.reservation = HoldTests.held() }
            #expect(try await post("/v1/holds/\(HoldTests.reservation):extend", "") == 200)
            #expect(try await Self.take(1, server).status == 429)
            var ended = HoldTests.held()
            ended.state = action == "release" ? .released : .confirmed
            node.with { [ended] in
                $0.submitResult = .answered(HoldTests.answer(.reservation(ended)))
            }
            #expect(try await post("/v1/holds/\(HoldTests.reservation):\(action)", "") == 200)
            node.with {
                $0.submitResult = .answered(HoldTests.answer(.reservation(HoldTests.held())))
            }
            #expect(try await Self.take(1, server).status == (action == "release" ? 201 : 429))
        }
    }

    @Test func `a hold that ended on another node stops counting when the limit is reached`()
        async throws
    {
        let node = Self.willing()
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 1))
        try await withServer(node, limits: limits) { server in
            let first = try await Self.take(1, server)
            #expect(first.status == 201)
            var ended = HoldTests.held()
            ended.id = ReservationID(unchecked: Self.id(1))
            ended.state = .released
            node.with { [ended] in $0.books.reservation = ended }
            #expect(try await Self.take(2, server).status == 201)
            #expect(try await Self.take(3, server).status == 429)
        }
    }

    @Test(arguments: [
        SubmitResult.noLeader, .overloaded,
        .answered(HoldTests.answer(.refused(.itemNotFound("a")))),
    ])
    func `a failed hold doesn't count against the limit, but one with an unknown outcome does`(
        result: SubmitResult
    ) async throws {
        let node = FakeNode()
        let limits = Self.limits(VisitorLimits(holdsPerClientMax: 1))
        try await withServer(node, limits: limits) { server in
            node.with { $0.submitResult = result }
            for number in 0..<3 {
                let refused = try await Self.take(number, server)
                #expect(refused.status != 201 && refused.status != 429)
            }
            node.with { $0.submitResult = .unknown }
            #expect(try await Self.take(4, server).status == 504)
            #expect(try await Self.take(5, server).status == 429)
            // The request with the unknown outcome can still be retried.
            #expect(try await Self.take(4, server).status == 504)
        }
    }

    @Test func `visitors' holds aren't tracked if no limit is set`() async throws {
        try await withServer(Self.willing()) { server in
            for number in 0..<30 { #expect(try await Self.take(number, server).status == 201) }
            let metrics = try await server.get("/metrics").body
            #expect(!metrics.contains("estoque_visitor"))
        }
    }
}

extension AccessGrant {
    fileprivate static func of(_ name: Ledger.Actor, _ role: AccessRole) -> AccessGrant {
        AccessGrant(name: name, role: role, locations: [], tokens: [])
    }
}
