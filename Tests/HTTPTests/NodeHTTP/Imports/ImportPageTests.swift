import Access
import Ledger
import LedgerAPI
import Logging
import NIOCore
import NIOPosix
import NodeInterface
import Testing

@testable import Node
@testable import NodeHTTP
@testable import StaffHTTP

/// Tests the staff's import server, with and without access control.
@Suite struct ImportPageTests {
    /// Accepts every file, and replies with the name of the caller.
    private struct FakeImportService: ImportService {
        struct Upload: ImportUpload {
            let told: String

            func write(_ chunk: ByteBuffer) {}
            func finish() -> String { told }
            func abandon() {}
        }

        private func told(_ caller: ImportCaller?) -> String {
            guard let caller else { return "anybody" }
            return "\(caller.name) \(caller.isAdmin) \(caller.token.text)"
        }

        func take(
            _ name: String,
            kind: String,
            timeZone: String?,
            key: String?,
            by caller: ImportCaller?
        ) -> any ImportUpload {
            Upload(told: told(caller))
        }
        func list(for caller: ImportCaller?) -> String { told(caller) }
        func state(of id: String, for caller: ImportCaller?) -> String { told(caller) }
        func check(
            _ id: String,
            _ options: [String: String],
            key: String?,
            by caller: ImportCaller?
        ) -> String {
            told(caller)
        }
        func preview(of id: String, for caller: ImportCaller?) -> String { told(caller) }
        func refusals(of id: String, for caller: ImportCaller?) -> String { told(caller) }
        func run(_ id: String, key: String?, by caller: ImportCaller?) -> String { told(caller) }
        func refusedRows(of id: String, for caller: ImportCaller?) -> ByteBuffer {
            ByteBuffer(string: told(caller))
        }
    }

    private static let file = "/v1/imports?name=a.csv&kind=stock"
    /// The method and path of every import API route.
    private static let asked = [
        ("GET", "/v1/imports"), ("POST", file), ("GET", "/v1/imports/1"),
        ("POST", "/v1/imports/1/check"), ("POST", "/v1/imports/1/run"),
        ("GET", "/v1/imports/1/refused.csv"), ("GET", "/v1/imports/1/preview"),
        ("GET", "/v1/imports/1/refusals"),
    ]

    private let staff = Staff()

    @Test
    func
        `the staff address serves orders and customers to anybody without roles, and by role with them`()
        async throws
    {
        try await withPage(nil, node: .withOrders()) { server async throws in
            for call in OrderEndpointTests.calls {
                #expect(
                    try await call.send(to: server, staff.headers(nil)).status == 200,
                    "\(call.target)"
                )
            }
        }
        try await withPage(staff.authorizer, node: .withOrders()) { server in
            for call in OrderEndpointTests.calls {
                #expect(try await call.send(to: server, staff.headers(nil)).status == 401)
                for role in AccessRole.allCases {
                    let response = try await call.send(to: server, staff.headers(role))
                    #expect(
                        response.status == (call.roles.contains(role) ? 200 : 403),
                        "\(call.target) \(role)"
                    )
                }
            }
        }
    }

    private func withPage(
        _ authorizer: Authorizer?,
        node: FakeNode = FakeNode(),
        _ body: (TestServer) async throws -> Void
    ) async throws {
        var services = StaffServices()
        services.imports = FakeImportService()
        try await withBothAddresses(node, authorizer: authorizer, services: services) { _, staff in
            try await body(staff)
        }
    }

    @Test(arguments: ["", "Expect: 100-continue\r\n"])
    func `an upload that announces too much is refused before its body`(expect: String) async throws
    {
        let lines =
            ["POST \(Self.file) HTTP/1.1", "Host: localhost", "Content-Length: \(2 << 30)"]
            + staff.headers(.admin)
        var services = StaffServices()
        services.imports = FakeImportService()
        try await withBothAddresses(FakeNode(), authorizer: staff.authorizer, services: services) {
            for server in [$0, $1] {
                try await server.connect { connection in
                    try await connection.send(lines.joined(separator: "\r\n") + "\r\n\(expect)\r\n")
                    #expect(try await connection.response().status == 413)
                }
            }
        }
    }

    @Test
    func `the back office is served at the staff address, and at the HTTP address only with roles`()
        async throws
    {
        func expectOffice(_ server: TestServer) async throws {
            for path in ["/office", "/office/products/tea?tab=stock"] {
                let page = try await server.get(path)
                #expect(
                    page.status == 200 && page.headers["content-type"] == "text/html; charset=utf-8"
                )
            }
            #expect(try await server.get("/offices").status == 404)
        }
        try await withPage(nil, expectOffice)
        try await withPage(staff.authorizer, expectOffice)
        try await withServer(FakeNode(), authorizer: staff.authorizer, expectOffice)
        try await withServer(FakeNode()) { server in
            for path in ["/office", "/v1/caller", "/v1/imports", "/v1/access", "/v1/audit"] {
                let answer = try await server.get(path)
                #expect(answer.status == 403 && answer.body.contains("STAFF_ONLY"), "\(path)")
            }
            #expect(try await server.get("/assets/office/index.html").status == 404)
        }
    }

    @Test
    func `the staff address serves reads by role, with their staleness bound and without caching`()
        async throws
    {
        try await withPage(staff.authorizer, node: .stocked()) { server in
            let item = try await server.get("/v1/items/tea", headers: staff.headers(.reader))
            #expect(item.status == 200 && item.body.contains(#""sku":"tea""#))
            #expect(
                item.headers["estoque-position"] != nil
                    && item.headers["estoque-staleness-ms"] != nil
            )
            #expect(item.headers["cache-control"] == "private, no-store")
            #expect(item.headers["access-control-allow-origin"] == nil)
            #expect(try await server.get("/v1/items/tea").status == 401)
            #expect(
                try await server.get("/v1/movements", headers: staff.headers(.reader)).status == 403
            )
            #expect(
                try await server.get(
                    "/v1/items/tea",
                    method: "POST",
                    headers: staff.headers(.admin)
                ).status == 405
            )
        }
    }

    @Test func `without access control the import API needs no credentials`() async throws {
        try await withPage(nil) { server in
            for (method, path) in Self.asked {
                let answer = try await server.get(path, method: method)
                #expect(answer.body == "anybody", "\(method) \(path)")
            }
        }
    }

    private func sell(
        _ server: TestServer,
        at place: String,
        by role: AccessRole?,
        _ more: [String] = []
    ) async throws -> Int {
        try await server.get(
            "/v1/sales",
            method: "POST",
            headers: staff.headers(role) + more,
            body: "{\"location\":\"\(place)\",\"lines\":[{\"sku\":\"a\",\"quantity\":1}]}"
        ).status
    }

    @Test func `the staff address accepts stores' writes from authorized callers only`()
        async throws
    {
        for authorizer in [nil, staff.authorizer] {
            let node = FakeNode()
            node.with { $0.submitResult = .answered(HoldTests.answer(.levels([]))) }
            try await withPage(authorizer, node: node) { server in
                let own = try await sell(server, at: "s1", by: .store)
                #expect(own == 200)
                let isOpen = authorizer == nil
                let name: Ledger.Actor = isOpen ? "staff" : "the-store"
                #expect(node.with { $0.submitted.map(\.actor) } == [name])
                #expect(try await sell(server, at: "s2", by: .store) == (isOpen ? 200 : 403))
                #expect(try await sell(server, at: "s1", by: .channel) == (isOpen ? 200 : 403))
                // A forged caller header is ignored.
                let claim = ["Estoque-Caller: the-admin"]
                #expect(try await sell(server, at: "s1", by: nil, claim) == (isOpen ? 200 : 401))
                let page = ["Origin: https://elsewhere.example"]
                #expect(try await sell(server, at: "s1", by: .admin, page) == 403)
            }
        }
    }

    @Test func `with access control only the admin and store roles can use the import API`()
        async throws
    {
        try await withPage(staff.authorizer) { server in
            for (method, path) in Self.asked {
                for (role, token) in staff.tokens {
                    let answer = try await server.get(
                        path,
                        method: method,
                        headers: ["Authorization: Bearer \(token.text)"]
                    )
                    if role == .admin || role == .store {
                        #expect(answer.body == "the-\(role) \(role == .admin) \(token.text)")
                    } else {
                        #expect(answer.status == 403, "\(method) \(path) \(role)")
                        #expect(answer.body.contains("\"reason\":\"ROLE\""))
                    }
                }
                for headers in [[], ["Authorization: Bearer \(BearerToken().text)"]] {
                    let answer = try await server.get(path, method: method, headers: headers)
                    #expect(answer.status == 401, "\(method) \(path)")
                    #expect(answer.headers["www-authenticate"] == "Bearer")
                    #expect(answer.body.contains("\"reason\":\"UNAUTHENTICATED\""))
                }
            }
            // The page itself contains no data, so it needs no credentials.
            #expect(try await server.get("/").status == 200)
            #expect(try await server.get("/assets/shared/signin.js").status == 200)
        }
    }

    @Test func `a browser that has signed in uses the import API with its cookie`() async throws {
        try await withPage(staff.authorizer) { server in
            let token = try #require(staff.tokens[.store])
            let json = ["Content-Type: application/json"]
            let body = "{\"token\":\"\(token.text)\"}"
            let answer = try await server.get(
                "/v1/session",
                method: "POST",
                headers: json,
                body: body
            )
            #expect(answer.status == 200)
            let cookie = try #require(answer.headers["set-cookie"]?.split(separator: ";").first)
            let list = try await server.get("/v1/imports", headers: ["Cookie: a=b; \(cookie)"])
            #expect(list.body == "the-store false \(token.text)")
            let elsewhere = try await server.get(
                "/v1/imports/1/run",
                method: "POST",
                headers: ["Cookie: \(cookie)", "Origin: https://elsewhere.example"]
            )
            #expect(elsewhere.status == 403)
            #expect(try await server.get("/v1/session").status == 405)
        }
    }

    @Test func `the import API returns NOT_READY until the node has loaded its grants`()
        async throws
    {
        let empty = Authorizer(GrantTable(), logger: Logger(label: "test")) {
            "it has just started"
        } certificateName: { _ in
            nil
        }
        try await withPage(empty) { server in
            let answer = try await server.get(
                "/v1/imports",
                headers: ["Authorization: Bearer \(BearerToken().text)"]
            )
            #expect(answer.status == 503)
            #expect(answer.body.contains("NOT_READY"))
            #expect(answer.body.contains("it has just started"))
        }
    }
}
