import Access
import AgentCore
import Ledger
import LedgerAPI
import Logging
import Node
import NodeRoutes
import Testing
import TillHTTP

@testable import NodeHTTP

/// Tests access control at a store's agent.
@Suite struct TillAccessTests {
    private static let shops: Set<AccessRole> = [.admin, .store]
    private static let books: Set<AccessRole> = [.admin, .operator, .store]

    /// Every protected route, with the roles that may use it.
    static let routes: [(method: String, path: String, roles: Set<AccessRole>)] =
        [
            "sales", "receipts", "returns", "counts", "damage", "write-offs", "adjustments",
            "prices", "pickups/r-1/fulfill", "transfers/t-1/ship", "transfers/t-1/arrive",
            "purchase-orders/PO1/receive", "pickups/r-1/report-missing", "transfer-requests",
        ].map { ("POST", "/v1/\($0)", shops) } + [
            ("GET", "/v1/items", Set(AccessRole.allCases)),
            ("GET", "/v1/items/TEA-250", Set(AccessRole.allCases)),
            ("GET", "/v1/pickups", books), ("GET", "/v1/transfers", books),
            ("GET", "/v1/purchase-orders", books), ("GET", "/v1/days/2026-12-25/receipts", books),
            ("GET", "/v1/items/TEA-250/locations", Set(AccessRole.allCases)),
            ("GET", "/v1/status", books), ("HEAD", "/v1/changes", books),
            ("GET", "/metrics", [.admin, .operator]),
        ]

    private static func token(_ name: String) -> String { "a-token-of-\(name)" }

    private static func bearer(_ name: String) -> String { "Authorization: Bearer \(token(name))" }

    /// Returns a grant table with one token holder for each role.
    private static func book() -> GrantTable {
        let book = GrantTable()
        book.take(all: AccessRole.allCases.map { grant("\($0)", $0) })
        return book
    }

    private static func grant(_ name: String, _ role: AccessRole) -> AccessGrant {
        AccessGrant(
            name: Ledger.Actor(unchecked: name),
            role: role,
            locations: role == .store ? [FakeTillService.store] : [],
            tokens: [TokenDigest(authorization: "Bearer \(token(name))")]
        )
    }

    private static func authorizer(_ book: GrantTable, unready why: String? = nil) -> Authorizer {
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        return Authorizer(book, logger: logger) {
            why
        } certificateName: { _ in
            nil
        }
    }

    @Test func `each till route admits exactly the expected roles`() async throws {
        try await withTill(authorizer: Self.authorizer(Self.book())) { server in
            for route in Self.routes {
                let nobody = try await server.get(route.path, method: route.method)
                #expect(nobody.status == 401, "\(route.path) by nobody")
                #expect(nobody.headers["www-authenticate"] == "Bearer")
                for role in AccessRole.allCases {
                    let answer = try await server.get(
                        route.path,
                        method: route.method,
                        headers: [Self.bearer("\(role)")]
                    )
                    let isLetIn = answer.status != 401 && answer.status != 403
                    #expect(isLetIn == route.roles.contains(role), "\(route.path) by \(role)")
                    guard !isLetIn, route.method != "HEAD" else { continue }
                    #expect(answer.body.contains("\"reason\":\"ROLE\""))
                }
            }
            for path in ["/", "/assets/till/main.js", "/livez"] {
                #expect(try await server.get(path).status == 200, "\(path) is for everybody")
            }
        }
    }

    @Test func `a till can sell with its token until the token is revoked`()
        async throws
    {
        let agent = FakeTillService()
        let book = Self.book()
        try await withTill(agent, authorizer: Self.authorizer(book)) { server in
            let headers = TillTests.headers() + [Self.bearer("store")]
            func sell() async throws -> TestResponse {
                try await server.get(
                    "/v1/sales",
                    method: "POST",
                    headers: headers,
                    body: TillTests.sale
                )
            }
            #expect(try await sell().status == 200)
            book.take(all: [])
            let refused = try await sell()
            #expect(refused.status == 401)
            #expect(refused.body.contains("\"reason\":\"UNAUTHENTICATED\""))
            #expect(try await agent.stock(FakeTillService.tea)?.onHand == 8)
        }
    }

    @Test func `the till page can sign in with a cookie, even without TLS, and sign out`()
        async throws
    {
        try await withTill(authorizer: Self.authorizer(Self.book())) { server in
            func signIn(_ token: String, _ more: String...) async throws -> TestResponse {
                try await server.get(
                    "/v1/session",
                    method: "POST",
                    headers: ["Content-Type: application/json"] + more,
                    body: "{\"token\":\"\(token)\"}"
                )
            }
            #expect(try await signIn("a-token-of-a-stranger").status == 401)
            #expect(try await signIn(Self.token("store"), "Origin: http://a.org").status == 403)
            let answer = try await signIn(Self.token("store"))
            #expect(answer.body == "{\"name\":\"store\",\"role\":\"store\"}\n")
            let fields = try #require(answer.headers["set-cookie"]).split(separator: "; ")
            #expect(fields.contains("HttpOnly") && !fields.contains("Secure"))
            let cookie = "Cookie: other=1; \(fields[0])"
            #expect(try await server.get("/v1/status", headers: [cookie]).status == 200)
            let gone = try await signIn("")
            #expect(gone.headers["set-cookie"]?.contains("Max-Age=0") == true)
        }
    }

    @Test func `until the agent has the cluster's grants, only the local token is accepted`()
        async throws
    {
        let book = GrantTable()
        let local = try #require(Self.grant("machine", .admin).tokens.first)
        book.admit(local, as: Ledger.Actor(unchecked: "admin"))
        let why = "nobody has said who may"
        try await withTill(authorizer: Self.authorizer(book, unready: why)) { server in
            for headers in [[], [Self.bearer("store")]] {
                let refused = try await server.get("/v1/status", headers: headers)
                #expect(refused.status == 503)
                #expect(refused.headers["retry-after"] != nil)
                #expect(refused.body.contains(why))
            }
            let known = try await server.get("/v1/status", headers: [Self.bearer("machine")])
            #expect(known.status == 200)
        }
    }

    @Test func `a status stream ends when its caller's access is revoked`()
        async throws
    {
        var limits = TillLimits()
        limits.followEvery = .milliseconds(1)
        let book = Self.book()
        try await withTill(limits: limits, authorizer: Self.authorizer(book)) { server in
            try await server.connect { connection in
                let head = ["GET /v1/changes HTTP/1.1", "Host: localhost", Self.bearer("operator")]
                try await connection.send(head.joined(separator: "\r\n") + "\r\n\r\n")
                #expect(try await connection.text(until: "event: status") != nil)
                book.take(all: [])
                #expect(try await connection.text(until: "\r\n0\r\n\r\n") != nil)
            }
        }
    }
}
