import AgentCore
import Ledger
import NodeRoutes
import Testing
import TillHTTP

@testable import NodeHTTP
@testable import WebAssets

/// Tests the till's HTTP API on an agent that is offline.
@Suite struct TillTests {
    static let sale = "{\"lines\":[{\"sku\":\"TEA-250\",\"quantity\":2}]}"

    static func headers(_ key: String = "key-1") -> [String] {
        ["Content-Type: application/json", "Idempotency-Key: \(key)"]
    }

    private func post(
        _ server: TestServer,
        _ path: String,
        _ body: String,
        key: String = "key-1"
    ) async throws -> TestResponse {
        try await server.get(path, method: "POST", headers: Self.headers(key), body: body)
    }

    @Test func `a till sale returns a receipt, and a retry with the same key doesn't sell again`()
        async throws
    {
        let agent = FakeTillService()
        try await withTill(agent) { server in
            let first = try await post(server, "/v1/sales", Self.sale)
            #expect(first.status == 200)
            #expect(first.body.contains("\"sequence\":1,\"sale\":\"instance-1-1-"))
            #expect(
                first.body.contains(
                    "{\"sku\":\"TEA-250\",\"quantity\":2,"
                        + "\"price\":{\"amount\":350,\"currency\":\"EUR\"},"
                        + "\"overdrawn\":0,\"onHand\":8}"
                )
            )
            let again = try await post(server, "/v1/sales", Self.sale)
            #expect(again.body == first.body)
            let other = "{\"lines\":[{\"sku\":\"TEA-250\",\"quantity\":1}]}"
            let reused = try await post(server, "/v1/sales", other)
            #expect(reused.status == 422)
            #expect(reused.body.contains("IDEMPOTENCY_KEY_REUSED"))
            #expect(try await agent.stock(FakeTillService.tea)?.onHand == 8)
        }
    }

    @Test func `a till that sends Expect 100-continue gets the interim response`() async throws {
        try await withTill { server in
            try await server.connect { connection in
                let headers =
                    Self.headers() + [
                        "Host: localhost", "Content-Length: \(Self.sale.utf8.count)",
                        "Expect: 100-continue",
                    ]
                try await connection.send(
                    "POST /v1/sales HTTP/1.1\r\n" + headers.joined(separator: "\r\n")
                        + "\r\n\r\n"
                )
                #expect(try await connection.response().status == 100)
                try await connection.send(Self.sale)
                #expect(try await connection.response().status == 200)
            }
        }
    }

    @Test
    func
        `an offline sale beyond the allotment is refused with the units left and the outage's start`()
        async throws
    {
        try await withTill { server in
            let body = "{\"lines\":[{\"sku\":\"TEA-250\",\"quantity\":4}]}"
            let refused = try await post(server, "/v1/sales", body)
            #expect(refused.status == 409)
            #expect(refused.headers["content-type"] == "application/problem+json")
            #expect(refused.body.contains("\"reason\":\"INSUFFICIENT_STOCK\""))
            #expect(refused.body.contains("\"requested\":4,\"available\":3"))
            #expect(refused.body.contains("\"cutOffSince\":\"2026-"))
        }
    }

    @Test
    func `with the overdraw policy, a sale beyond the allotment succeeds and reports the excess`()
        async throws
    {
        try await withTill(FakeTillService(policy: .overdraw)) { server in
            let body = "{\"lines\":[{\"sku\":\"TEA-250\",\"quantity\":4}]}"
            let sold = try await post(server, "/v1/sales", body)
            #expect(sold.status == 200)
            #expect(sold.body.contains("\"overdrawn\":1,\"onHand\":6"))
        }
    }

    @Test
    func `the till API records receipts, returns, damage, write-offs, adjustments and counts`()
        async throws
    {
        let agent = FakeTillService()
        try await withTill(agent) { server in
            let lines = "\"lines\":[{\"sku\":\"TEA-250\",\"quantity\":2}]"
            let sold = try await post(
                server,
                "/v1/sales",
                "{\(lines),\"sale\":\"S-1\"}",
                key: "a"
            )
            #expect(sold.body.contains("\"sale\":\"S-1\""))
            let asked = [
                ("/v1/receipts", "{\(lines)}", 10),
                ("/v1/returns", "{\"sale\":\"S-1\",\(lines)}", 12),
                ("/v1/damage", "{\(lines),\"reason\":\"torn\"}", 12),
                ("/v1/write-offs", "{\(lines),\"reason\":\"torn\"}", 10),
                ("/v1/adjustments", "{\(lines),\"reason\":\"found\"}", 12),
                ("/v1/counts", "{\"lines\":[{\"sku\":\"TEA-250\",\"counted\":9}]}", 9),
            ]
            for (path, body, onHand) in asked {
                let answer = try await post(server, path, body, key: path)
                #expect(answer.status == 200, "\(path): \(answer.body)")
                #expect(answer.body.contains("\"onHand\":\(onHand)}"), "\(path): \(answer.body)")
            }
            let more = try await post(
                server,
                "/v1/returns",
                "{\"sale\":\"S-1\",\(lines)}",
                key: "more"
            )
            #expect(more.status == 409)
            #expect(more.body.contains("\"reason\":\"EXCEEDS_SOLD_QUANTITY\""))
            #expect(more.body.contains("\"available\":0"))
        }
    }

    @Test func `a store's own price applies at once, and can be removed again`() async throws {
        let agent = FakeTillService()
        try await withTill(agent) { server in
            let price = "{\"amount\":299,\"currency\":\"EUR\"}"
            let set = "{\"sku\":\"TEA-250\",\"price\":\(price)}"
            #expect(try await post(server, "/v1/prices", set).status == 200)
            let shown = try await server.get("/v1/items/TEA-250")
            #expect(shown.body.contains("\"price\":\(price)"))
            let gone = "{\"sku\":\"TEA-250\",\"price\":null}"
            #expect(try await post(server, "/v1/prices", gone, key: "key-2").status == 200)
            #expect(try await agent.stock(FakeTillService.tea)?.price?.amount == 350)
        }
    }

    @Test func `the till API searches and lists items, and returns 404 for an unknown SKU`()
        async throws
    {
        try await withTill { server in
            let found = try await server.get("/v1/items?q=green")
            #expect(
                found.body == "{\"items\":[{\"sku\":\"TEA-250\",\"title\":\"Green tea\","
                    + "\"state\":\"ACTIVE\",\"price\":{\"amount\":350,\"currency\":\"EUR\"},"
                    + "\"onHand\":10,\"unavailable\":0,\"reserved\":0,\"incoming\":0,"
                    + "\"allotted\":3}]}\n"
            )
            let all = try await server.get("/v1/items?limit=1")
            #expect(all.body.contains("MUG-1") && !all.body.contains("TEA-250"))
            #expect(try await server.get("/v1/items/NONE").status == 404)
            #expect(try await server.get("/v1/pickups").body.contains("{\"pickups\":[]"))
            #expect(try await server.get("/v1/transfers").body.contains("{\"transfers\":[]"))
        }
    }

    @Test func `the agent's status and metrics show the unsent facts and the remaining allotment`()
        async throws
    {
        try await withTill { server in
            _ = try await post(server, "/v1/sales", Self.sale)
            let status = try await server.get("/v1/status").body
            #expect(status.contains("\"location\":\"store-7\",\"state\":\"CUT_OFF\""))
            #expect(status.contains("\"outboxDepth\":1"))
            #expect(status.contains("\"unitsAllotted\":1}"))
            let metrics = try await server.get("/metrics").body
            for line in [
                "estoque_agent_outbox_facts 1", "estoque_agent_units_allotted 1",
                "estoque_agent_sales_total 1", "estoque_agent_connected 0",
                "estoque_agent_fact_delay_seconds_count 0",
            ] {
                #expect(metrics.contains("\n\(line)\n"), "\(line)")
            }
            #expect(try await server.get("/livez").status == 200)
        }
    }

    @Test func `a status stream reports a sale, and ends when the server stops`() async throws {
        var limits = TillLimits()
        limits.followEvery = .milliseconds(1)
        try await withTill(limits: limits) { server in
            try await server.connect { connection in
                try await connection.send("GET /v1/changes HTTP/1.1\r\nHost: localhost\r\n\r\n")
                let head = try await connection.text(until: "\r\n\r\n")
                #expect(head?.contains("text/event-stream") == true)
                while let event = try await connection.text(until: "\n\n") {
                    if event.contains("\"sequence\":0") {
                        let sold = try await post(server, "/v1/sales", Self.sale)
                        #expect(sold.status == 200)
                    } else if event.contains("\"sequence\":1") {
                        break
                    }
                }
                await server.shutDown()
                while try await connection.text(until: "\n\n") != nil {}
            }
        }
    }

    @Test func `an agent sells nothing before its first sync or after it has stopped`()
        async throws
    {
        try await withTill(FakeTillService(isReady: false)) { server in
            let answer = try await post(server, "/v1/sales", Self.sale)
            #expect(answer.status == 503)
            #expect(answer.body.contains("\"reason\":\"NOT_READY\""))
        }
        let agent = FakeTillService()
        agent.close()
        try await withTill(agent) { server in
            let answer = try await post(server, "/v1/sales", Self.sale)
            #expect(answer.status == 504)
            #expect(answer.body.contains("\"reason\":\"OUTCOME_UNKNOWN\""))
            #expect(try await server.get("/v1/status").status == 503)
        }
    }

    @Test func `the till page is served at the root with a strict Content-Security-Policy`()
        async throws
    {
        try await withTill { server in
            let page = try await server.get("/")
            #expect(page.status == 200)
            #expect(page.headers["content-type"] == "text/html; charset=utf-8")
            #expect(page.body.contains("/assets/till/main.js"))
            let policy = PageResponder.contentSecurityPolicy
            #expect(page.headers["content-security-policy"] == policy)
            for name in ["till/main.js", "till/style.css", "base.css", "shared/text.js"] {
                #expect(try await server.get("/assets/\(name)").status == 200, "\(name)")
            }
        }
    }
}
