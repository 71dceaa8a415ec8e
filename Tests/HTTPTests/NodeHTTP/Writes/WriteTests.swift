import Ledger
import Node
import NodeInterface
import Testing

@testable import NodeHTTP

/// Tests the stores' write routes on a node with access control.
@Suite struct WriteTests {
    private let staff = Staff()
    private static let sale =
        "{\"location\":\"s1\",\"lines\":[{\"sku\":\"tea\",\"quantity\":1}]}"

    private func post(
        _ server: TestServer,
        _ path: String,
        _ body: String,
        by role: AccessRole? = .store
    ) async throws -> TestResponse {
        try await server.get(path, method: "POST", headers: staff.headers(role), body: body)
    }

    private static func arriving() -> FakeNode {
        let node = FakeNode.documented()
        node.with { $0.books.transfer?.from = "s1" }
        return node
    }

    @Test func `each write body becomes the expected command, with the caller as its actor`()
        async throws
    {
        let node = Self.arriving()
        try await withServer(node, authorizer: staff.authorizer) { server in
            for sample in WriteSample.all() {
                node.with {
                    $0.submitted = []
                    $0.submitResult = .answered(HoldTests.answer(sample.outcome))
                }
                let answer = try await post(server, sample.path, sample.body, by: .admin)
                #expect(answer.status == 200, "\(sample.path) \(answer.body)")
                #expect(answer.headers["estoque-position"] == "77")
                #expect(answer.headers["access-control-allow-origin"] == nil)
                let expected = Request(id: "k-1", actor: "the-admin", command: sample.command)
                #expect(node.with { $0.submitted } == [expected])
            }
        }
    }

    @Test func `a sale's response has its id, its log position and the remaining stock`()
        async throws
    {
        let sample = try #require(WriteSample.all().first { $0.path == "/v1/sales" })
        let node = FakeNode()
        node.with { $0.submitResult = .answered(HoldTests.answer(sample.outcome)) }
        try await withServer(node, authorizer: staff.authorizer) { server in
            let answer = try await post(server, sample.path, sample.body)
            let start = """
                {"time":"1970-01-01T00:00:05.000000Z","position":77,"replayed":false,"sale":"r-1",\
                "lines":[{"sku":"tea","location":"s1","onHand":7,
                """
            #expect(answer.body.hasPrefix(start), "\(answer.body)")
        }
    }

    @Test func `only admins and stores may write, and only admins may edit the catalogue`()
        async throws
    {
        let node = Self.arriving()
        try await withServer(node, authorizer: staff.authorizer) { server in
            for sample in WriteSample.all() {
                node.with { $0.submitResult = .answered(HoldTests.answer(sample.outcome)) }
                let isOfAdmins = WriteSample.ofAdmins.contains { $0.command == sample.command }
                for role in [nil] + AccessRole.allCases.map(Optional.some) {
                    node.with { $0.submitted = [] }
                    let answer = try await post(server, sample.path, sample.body, by: role)
                    let expected =
                        switch role {
                        case nil: 401
                        case .admin: 200
                        case .store where !isOfAdmins: 200
                        default: 403
                        }
                    #expect(answer.status == expected, "\(sample.path) \(String(describing: role))")
                    #expect(node.with { $0.submitted.count } == (expected == 200 ? 1 : 0))
                }
            }
        }
    }

    @Test func `a store can't write at another store's location`() async throws {
        let node = FakeNode.documented()
        node.with {
            $0.books.transfer?.to = "s2"
            $0.books.reservation?.lines[0].location = "s2"
        }
        try await withServer(node, authorizer: staff.authorizer) { server in
            for sample in WriteSample.ofShops() {
                let body = sample.body.replacing(":\"s1\"", with: ":\"s2\"")
                let answer = try await post(server, sample.path, body)
                #expect(answer.status == 403, "\(sample.path)")
                #expect(answer.body.contains("\"reason\":\"STORE_SCOPE\""), "\(answer.body)")
                #expect(answer.body.contains("only at s1"))
            }
            #expect(node.with { $0.submitted.isEmpty })
        }
    }

    @Test(arguments: [
        ("/v1/sales", "{\"lines\":[{\"sku\":\"tea\",\"quantity\":1}]}", "location is required"),
        ("/v1/sales", "{\"location\":\"s1\",\"lines\":[]}", "lines must be 1 to"),
        ("/v1/reservations/r-1/cancel", #"{"lines":[]}"#, "lines must not be empty"),
        ("/v1/reservations/r-1/cancel", #"{"force":true,"waitsForStore":true}"#, "force must not"),
        ("/v1/reservations/r-1/move", "{}", "destination is required"),
        ("/v1/reservations/r-1/move", #"{"destination":"s2","lines":[]}"#, "omit it to move"),
        ("/v1/reservations/r-1/report-missing", "{}", "lines must not be empty"),
        ("/v1/deliveries:reverse", #"{"location":"s1"}"#, "order is required unless entry"),
        ("/v1/deliveries:reverse", #"{"location":"s1","entry":0}"#, "entry must be above 0"),
        (
            "/v1/deliveries:reverse", #"{"location":"s1","entry":1,"lines":[]}"#,
            "omit it to take out"
        ),
        (
            "/v1/items:change-unit", #"{"sku":"tea","unit":"kg","decimals":5}"#,
            "decimals must be 0 to 4"
        ),
        ("/v1/reservations/r-1/refund", "{}", "refundId is required"),
        ("/v1/reservations/r-1/take-back", "{}", "payment or refund or waiver is required"),
        ("/v1/reservations/r-1/take-back", #"{"payment":"p","waiver":true}"#, "only one of them"),
        (
            "/v1/suppliers:upsert",
            #"{"supplier":"s","items":[{"sku":"tea","packCostFraction":1}]}"#,
            "items[0].packCostFraction needs packCost"
        ),
        (
            "/v1/suppliers:upsert",
            #"{"supplier":"s","items":[{"sku":"tea","packCost":1,"packCostFraction":5001}]}"#,
            "items[0].packCostFraction must be"
        ),
        ("/v1/settings:set", #"{"backingDays":-1}"#, "must be 1 to 60"),
        ("/v1/stock-policies", #"{"location":"s1","sku":"tea"}"#, "safetyStock must be given"),
        (
            "/v1/prices", #"{"location":"s1","sku":"tea","price":null,"expectedVersion":-1}"#,
            "expectedVersion must not be negative"
        ),
        (
            "/v1/conflicts/5-1-0-0/resolve", #"{"decision":"MAYBE","reason":"r"}"#,
            "decision must be APPLY or DISMISS"
        ),
        ("/v1/batches", #"{"writes":[]}"#, "writes must be 1 to 100"),
        ("/v1/batches", #"{"writes":[{"path":"/v1/sales"}]}"#, "writes[0].body must be an object"),
        (
            "/v1/batches", #"{"writes":[{"path":"/v1/batches","body":{}}]}"#,
            "writes[0].path must be that of a write"
        ),
        (
            "/v1/batches", #"{"writes":[{"path":"/v1/access:grant","body":{}}]}"#,
            "writes[0].path must be that of a write"
        ),
        (
            "/v1/sales",
            "{\"location\":\"s1\",\"lines\":[{\"sku\":\"tea\",\"quantity\":1,\"price\":null}]}",
            "lines[0].price is not known here"
        ),
        (
            "/v1/sales", "{\"location\":\"s1\",\"lines\":[{\"sku\":\"tea\",\"quantity\":0}]}",
            "lines[0].quantity"
        ),
        (
            "/v1/counts", "{\"location\":\"s1\",\"lines\":[{\"sku\":\"tea\",\"counted\":1}]}",
            "lines[0].book is required"
        ),
        (
            "/v1/pickups/r-1/fulfill", "{\"location\":\"s1\"}",
            "lines are required with a location"
        ),
        (
            "/v1/orders",
            #"{"source":"m","number":"1","payment":"p","lines":[{"sku":"tea","location":"s1","quantity":1}]}"#,
            "lines[0].price is required"
        ),
        ("/v1/order-policy:set", #"{"unpaidMinutes":5}"#, "recipientDays is required"),
        (
            "/v1/order-policy:set", #"{"unpaidMinutes":-5,"recipientDays":0}"#,
            "unpaidMinutes must be 0 or more"
        ),
        (
            "/v1/order-policy:set", #"{"unpaidMinutes":4294967296,"recipientDays":0}"#,
            #""field":"unpaidMinutes""#
        ),
        ("/v1/receipts?location=s1", sale, "location is not a parameter"),
    ])
    func `an invalid write body gets 400 with the member's name`(
        path: String,
        body: String,
        word: String
    )
        async throws
    {
        let node = FakeNode()
        try await withServer(node, authorizer: staff.authorizer) { server in
            let answer = try await post(server, path, body)
            #expect(answer.status == 400)
            #expect(answer.body.contains(word), "\(answer.body)")
            #expect(node.with { $0.submitted.isEmpty })
        }
    }

    @Test(arguments: [
        (["Content-Type: application/json"], 400, "Idempotency-Key is required"),
        (["Content-Type: text/plain", "Idempotency-Key: k"], 415, "UNSUPPORTED_MEDIA_TYPE"),
        (
            [
                "Content-Type: application/json", "Idempotency-Key: k",
                "Origin: https://elsewhere.example",
            ], 403, "CROSS_ORIGIN"
        ),
    ])
    func `a write needs an Idempotency-Key, a JSON content type and the same origin`(
        headers: [String],
        status: Int,
        word: String
    ) async throws {
        let node = FakeNode()
        try await withServer(node, authorizer: staff.authorizer) { server in
            let known = staff.headers(.admin).suffix(1)
            let answer = try await server.get(
                "/v1/sales",
                method: "POST",
                headers: headers + known,
                body: Self.sale
            )
            #expect(answer.status == status)
            #expect(answer.body.contains(word), "\(answer.body)")
            #expect(node.with { $0.submitted.isEmpty })
        }
    }

    @Test func `a refused write returns the ledger's reason`() async throws {
        let node = FakeNode()
        let short = Shortage(sku: "tea", location: "s1", requested: 9, available: 4)
        let refusals: [(Refusal, Int, String)] = [
            (.insufficientStock([short]), 409, "\"available\":4"),
            (.transferClosed("t1", .closed), 409, "TRANSFER_CLOSED"),
            (.idempotencyKeyReused("k-1"), 422, "IDEMPOTENCY_KEY_REUSED"),
        ]
        try await withServer(node, authorizer: staff.authorizer) { server in
            for (refusal, status, word) in refusals {
                node.with { $0.submitResult = .answered(HoldTests.answer(.refused(refusal))) }
                let answer = try await post(server, "/v1/sales", Self.sale)
                #expect(answer.status == status)
                #expect(answer.body.contains(word), "\(answer.body)")
            }
        }
    }

    @Test func `a node without access control rejects stores' writes on its public port`()
        async throws
    {
        let node = FakeNode()
        try await withServer(node) { server in
            for sample in WriteSample.all() {
                let answer = try await post(server, sample.path, sample.body, by: nil)
                #expect(answer.status == 403)
                #expect(answer.body.contains("\"reason\":\"STAFF_ONLY\""))
                #expect(answer.body.contains("--staff-address"))
            }
            #expect(node.with { $0.submitted.isEmpty })
        }
    }
}
