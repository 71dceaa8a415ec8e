import Ledger
import LedgerAPI
import Testing

/// Tests the response headers that depend on the request's headers.
@Suite struct TraceAndCookieTests {
    private static let parent = "00-0123456789abcdef0123456789abcdef-00000000000000a1-01"
    private static let traced = ["X-Request-Id: till-7", "Traceparent: \(parent)"]

    @Test(arguments: ["/v1/availability?sku=a", "/livez", "/nowhere", "/v1/movements", "/docs"])
    func `a node echoes valid trace ids in its response`(path: String) async throws {
        let staff = Staff()
        try await withServer(FakeNode(), authorizer: staff.authorizer) { server in
            let reader = staff.headers(.reader)
            let traced = try await server.get(path, headers: reader + Self.traced)
            #expect(traced.headers["x-request-id"] == "till-7")
            #expect(traced.headers["traceparent"] == Self.parent)
            let invalid = ["X-Request-Id: a b", "Traceparent: 00"]
            let next = try await server.get(path, headers: reader + invalid)
            #expect(next.status == traced.status)
            #expect(next.headers["x-request-id"] == nil)
            #expect(next.headers["traceparent"] == nil)
        }
    }

    @Test func `a store's agent echoes the trace ids in its response`() async throws {
        try await withTill { server in
            let reply = try await server.get("/v1/status", headers: Self.traced)
            #expect(reply.headers["x-request-id"] == "till-7")
            #expect(reply.headers["traceparent"] == Self.parent)
        }
    }

    @Test(arguments: [
        ("Origin: https://test", true), ("X-Forwarded-Proto: https", true),
        ("Origin: http://test", false), ("X-Forwarded-Proto: http", false),
    ])
    func `the session cookie is marked Secure behind a proxy that terminates TLS`(
        header: String,
        isSecure: Bool
    ) async throws {
        let staff = Staff()
        let token = try #require(staff.tokens[.admin])
        try await withServer(FakeNode(), authorizer: staff.authorizer) { server in
            let reply = try await server.get(
                "/v1/session",
                method: "POST",
                headers: ["Content-Type: application/json", header],
                body: "{\"token\":\"\(token.text)\"}"
            )
            let cookie = try #require(reply.headers["set-cookie"])
            #expect(cookie.hasSuffix("; Secure") == isSecure)
        }
    }
}
