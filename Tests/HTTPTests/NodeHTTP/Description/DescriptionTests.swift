import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerDatabase
import NIOCore
import NIOHTTP1
import Node
import NodeInterface
import NodeRoutes
import Shapes
import Testing

@testable import LedgerQueries
@testable import NodeHTTP
@testable import StaffHTTP

@Suite struct `the OpenAPI description` {
    @Test func `no two routes have the same id, label, or method and path`() {
        #expect(Set(Route.all.map(\.id)).count == Route.all.count)
        #expect(Set(Route.all.map { $0.methodName + $0.path }).count == Route.all.count)
        #expect(Set(Route.measured.map(\.label)).count == Route.measured.count)
    }

    @Test(arguments: Route.all)
    func `each documented path and method matches its route`(route: Route) {
        let segments = route.path.split(separator: "/").map {
            $0.hasPrefix("{") ? "x" : String($0)
        }
        let target = RequestTarget("/" + segments.joined(separator: "/"), method: route.method)
        #expect(target.route == route)
        #expect(target.segments.count == route.pathParameters.count || route == .page)
        #expect(RequestTarget(route.example, method: route.method).route == route)
        let methods = route.allow.split(separator: ", ").map { $0.lowercased() }
        let described = Route.all.filter { $0.path == route.path }.map(\.methodName)
        #expect(methods.filter { $0 != "head" && $0 != "options" } == described.sorted())
    }

    @Test(arguments: [
        "/v1/items/", "/v1/items//locations", "/v1/items/a/b", "/v1/stock/a", "/v1/stock/a/b/",
        "/v1/availability/", "/v1/availabilit", "/v1//items", "v1/items", "",
    ])
    func `a path with a missing, empty or surplus part has no route`(path: String) {
        #expect(RequestTarget(path).route == .other)
    }

    @Test func `the server accepts every documented query parameter and rejects an unknown one`()
        async throws
    {
        try await withServer(FakeNode()) { server in
            for route in Route.all where route.kind == .read {
                let described = OpenAPI.document["paths"]?[route.path]?[route.methodName]
                let names = (described?["parameters"]?.elements ?? [])
                    .filter { $0["in"]?.text == "query" }.compactMap { $0["name"]?.text }
                let path = route.example.split(separator: "?").first.map(String.init) ?? ""
                let method = route.method.rawValue
                for name in names + ["unheard_of"] {
                    let response = try await server.get(
                        "\(path)?\(name)=%20",
                        method: method,
                        body: method == "POST" ? "{\"skus\":[\"a\"]}" : ""
                    )
                    let isUnknown = response.body.contains("is not a parameter of this resource")
                    #expect(isUnknown == (name == "unheard_of"), "\(route.id) \(name)")
                }
            }
        }
    }

    @Test func `real responses match their schemas, and every documented property occurs`()
        async throws
    {
        let node = FakeNode.stocked()
        ClusterEndpointTests.join(node)
        var check = SchemaCheck()
        try await withServer(node) { server in
            for route in Route.all
            where !route.isWrite && route.kind != .staff {
                let schema: String
                switch route.content {
                case .json(let name), .textOrJSON(let name), .jsonOrCSV(let name): schema = name
                case .other: continue
                }
                for target in FakeNode.targets[route] ?? [route.example] {
                    let response = try await server.get(
                        target,
                        method: route.method.rawValue,
                        headers: ["Accept: application/json"],
                        body: route.body == nil ? "" : "{\"skus\":[\"tea\"]}"
                    )
                    #expect(response.status == 200, "\(target) \(response.body)")
                    check.check(try parse(response.body), by: schema)
                }
            }
            try await checkCarts(node, server, &check)
            check.check(try parse("{\"skus\":[\"tea\"]}"), by: "BatchGet")
            for target in ["/v1/items/none", "/v1/items?q=a&q=b"] {
                check.check(try parse(try await server.get(target).body), by: "Problem")
            }
            node.with { $0.behaviour = .fails(.sessionAhead(applied: Position(7))) }
            for query in [
                "session&min_position=77", "bounded&max_staleness=0",
            ] {
                let response = try await server.get("/v1/items/tea?consistency=\(query)")
                #expect(response.status == 503)
                check.check(try parse(response.body), by: "Problem")
            }
        }
        try await checkShops(&check)
        try await checkOrders(&check)
        try await checkMeasured(&check)
        var detailed = ByteBuffer()
        var renamed = WriteSample.details.edited(nil)
        renamed.aliases = ["former"]
        detailed.writeEntry(renamed)
        check.check(try parse(String(buffer: detailed)), by: "Item")
        detailed.clear()
        detailed.writeLocation(WriteSample.bounded.edited(nil))
        check.check(try parse(String(buffer: detailed)), by: "Location")
        var paid = FakeNode.trace
        paid.totals = [5]
        (paid.reason, paid.document) = ("BROKEN", "note-1")
        let parts = [Payment.Part(label: "CASH", amount: 5)]
        paid.payment = Payment(
            receipt: "s1-261225-1",
            currency: "EUR",
            tenders: parts,
            discounts: parts
        )
        detailed.clear()
        detailed.writeJSON(FactTrace.shape.json(paid, .http))
        check.check(try parse(String(buffer: detailed)), by: "Fact")
        let done = Answer(position: Position(1), logTime: LogTime(microseconds: 1), outcome: .done)
        let grant = SetAccess(name: "ana", role: .admin).command
        detailed.clear()
        detailed.writeAnswer(done, to: grant, measures: MeasureDirectory(), note: "Roles apply.")
        check.check(try parse(String(buffer: detailed)), by: "WriteAnswer")
        let refused = JournalRow(
            sequence: 1,
            position: Position(1),
            logTime: LogTime(microseconds: 1),
            kind: .adjust,
            cause: .request(
                RequestID(unchecked: "q1"),
                digest: 0,
                actor: Actor(unchecked: "till"),
                outcome: .refused(.reasonRequired)
            ),
            movements: [],
            reason: nil,
            document: nil
        )
        detailed.clear()
        detailed.writeHistory(
            HistoryPage(entries: [HistoryEntry(row: refused, movements: [])], nextPageToken: nil),
            measures: MeasureDirectory()
        )
        check.check(try parse(String(buffer: detailed)), by: "MovementList")
        detailed.clear()
        detailed.writeAnswer(
            Answer(position: Position(1), logTime: LogTime(microseconds: 1), outcome: .done),
            to: .setAccess(SetAccess(name: Actor(unchecked: "ana"), role: .admin)),
            measures: MeasureDirectory(),
            note: "Roles are now enforced."
        )
        check.check(try parse(String(buffer: detailed)), by: "WriteAnswer")
        detailed.clear()
        detailed.writeJSON(HTTPProblem(Refusal.unitKept("tea", .traded, at: nil)).json)
        check.check(try parse(String(buffer: detailed)), by: "Problem")
        #expect(check.faults == [])
        // A documented property that no response ever has would be a mistake. The back office's responses need a real
        // ledger, so the client checks validate them.
        for schema in OpenAPI.schemas.members where OpenAPI.office[schema.name] == nil {
            for property in schema.value["properties"]?.members ?? [] {
                #expect(check.seen.contains("\(schema.name).\(property.name)"))
            }
        }
    }

    /// Checks the responses about measured items against their schemas.
    private func checkMeasured(_ check: inout SchemaCheck) async throws {
        try await withServer(MeasuredItemTests.deli()) { server in
            for read in MeasuredItemTests.reads {
                guard case .json(let schema) = read.route.content else { continue }
                check.check(try parse(try await read.send(to: server).body), by: schema)
            }
        }
        let item = """
            {"sku":"ham","title":"Ham","unit":"kg","decimals":3,"tolerance":10,"scaleCode":"2","product":"hams",\
            "productTitle":"Hams","options":[{"name":"Cut","value":"Thin"}]}
            """
        let store = #"{"location":"s1","name":"Deli","scaleLabels":"20IIIIIWWWWWC","taxId":"PT1"}"#
        check.check(try parse(item), by: "ItemRequest")
        check.check(try parse(store), by: "LocationRequest")
        guard
            case .upsertItem(let ham) = try RequestBody.item.parse(.read(ByteBuffer(string: item))),
            case .upsertLocation(let deli) = try RequestBody.location.parse(
                .read(ByteBuffer(string: store))
            )
        else { preconditionFailure("an entity's body becomes its upsert") }
        var body = ByteBuffer()
        body.writeEntry(ham.edited(nil))
        check.check(try parse(String(buffer: body)), by: "Item")
        body.clear()
        body.writeLocation(deli.edited(nil))
        check.check(try parse(String(buffer: body)), by: "Location")
    }

    /// Returns an order that has every property of routing.
    private static func routed() -> Reservation {
        var order = CartOrderTests.request()
        order.isAtRisk = true
        order.routing?.pickUp = "l"
        order.routing?.promisedBy = CartOrderTests.request().expireTime
        order.routing?.notFoundAt = ["k"]
        order.routing?.automaticMoves = 1
        order.routing?.wait?.destination = "m"
        order.routing?.wait?.lines = [StockLine(sku: "a", location: "l", quantity: 2)]
        order.routing?.wait?.bringsGoods = true
        return order
    }

    /// Checks the carts' requests and responses against their schemas.
    private func checkCarts(
        _ node: FakeNode,
        _ server: TestServer,
        _ check: inout SchemaCheck
    ) async throws {
        let change = HoldTests.body(",\"ttlMs\":60000")
        check.check(try parse(change), by: "HoldChange")
        check.check(try parse(HoldTests.body(",\"order\":\"o-1\"")), by: "HoldChange")
        let take = HoldTests.body(
            ",\"mayRequest\":true,\"ttlMs\":1,\"reservation\":\"\(HoldTests.reservation)\",\"replaces\":\"\(HoldTests.request)\""
                + ",\"lines\":[{\"sku\":\"a\",\"quantity\":1,\"location\":\"l\"}]"
        )
        check.check(try parse(take), by: "HoldRequest")
        let extend = "/v1/holds/\(HoldTests.reservation):extend"
        node.with { $0.books.reservation = HoldTests.held() }
        func post(_ path: String, _ body: String) async throws -> TestResponse {
            try await server.get(path, method: "POST", headers: HoldTests.json, body: body)
        }
        node.with { $0.submitResult = .answered(HoldTests.answer(.reservation(HoldTests.held()))) }
        for (path, body) in [("/v1/holds", take), (extend, change)] {
            let response = try await post(path, body)
            #expect((200...201).contains(response.status))
            check.check(try parse(response.body), by: "HoldAnswer")
        }
        let order = HoldTests.body(
            #","recipient":{"name":"Ana","contact":"a@b.pt","address":"Rua 1"},"#
                + #""expectedPrices":[{"sku":"a","location":"l","price":null}]"#
        )
        check.check(try parse(order), by: "HoldChange")
        check.check(try parse(HoldTests.body("," + WriteSample.amounts)), by: "HoldChange")
        var ordered = HoldTests.held()
        ordered.recipient = Recipient(name: "Ana", contact: "a@b.pt")
        node.with { [ordered] in
            $0.submitResult = .answered(HoldTests.answer(.reservation(ordered)))
        }
        let confirmed = try await post(extend.replacing("extend", with: "confirm"), order)
        check.check(try parse(confirmed.body), by: "HoldAnswer")
        let move = HoldTests.body(#","location":"m""#)
        check.check(try parse(move), by: "HoldChange")
        node.with { $0.submitResult = .answered(HoldTests.answer(.reservation(Self.routed()))) }
        let moved = try await post(extend.replacing("extend", with: "move"), move)
        check.check(try parse(moved.body), by: "HoldAnswer")
        for one in HoldRefusalTests.refusals {
            node.with { $0.submitResult = .answered(HoldTests.answer(.refused(one.refusal))) }
            check.check(try parse(try await post("/v1/holds", take).body), by: "Problem")
        }
        let nobody = "{\"token\":\"\"}"
        check.check(try parse(nobody), by: "SessionRequest")
        check.check(try parse(try await post("/v1/session", nobody).body), by: "Session")
        let wrong = take.replacing("\"quantity\":1", with: "\"quantity\":0")
        check.check(try parse(try await post("/v1/holds", wrong).body), by: "Problem")
    }

    /// Checks the requests and responses about orders, and their journal entries, against their schemas.
    private func checkOrders(_ check: inout SchemaCheck) async throws {
        let staff = Staff()
        let calls = OrderEndpointTests.calls
        #expect(
            Set(calls.map { RequestTarget($0.target).route })
                == Set(
                    Route.all.filter { $0.group == .orders || $0.id == "getSettings" }
                )
        )
        try await withServer(FakeNode.withOrders(), authorizer: staff.authorizer) { server in
            for call in calls {
                if !call.body.isEmpty { check.check(try parse(call.body), by: "CustomerRequest") }
                check.check(
                    try parse(try await call.send(to: server, staff.headers(.admin)).body),
                    by: call.schema
                )
            }
        }
        check.check(try parse(#"{"text":"Ana"}"#), by: "OrderSearchRequest")
        var expired = FakeNode.order
        expired.terms?.isExpired = true
        let changed = Refusal.priceChanged("r", [LinePrice(sku: "tea", location: "s1", price: nil)])
        let outcomes: [(JournalRow.Kind, Outcome)] = [
            (.release, .reservation(expired)), (.returnGoods, .sale(FakeNode.paidSale)),
            (.eraseRecipients, .erased(["r/7"])), (.confirm, .refused(changed)),
        ]
        let entries = outcomes.map { kind, outcome in
            HistoryEntry(
                row: FakeNode.row(
                    0,
                    kind,
                    .request("q", digest: 0, actor: "anna", outcome: outcome)
                ),
                movements: []
            )
        }
        var body = ByteBuffer()
        body.writeHistory(
            HistoryPage(entries: entries, nextPageToken: nil),
            measures: MeasureDirectory()
        )
        #expect(!String(buffer: body).contains("Ana Lima"))
        check.check(try parse(String(buffer: body)), by: "MovementList")
        body.clear()
        body.writeLocation(WriteSample.addressed.edited(nil))
        check.check(try parse(String(buffer: body)), by: "Location")
    }

    /// Checks the stores' write requests and responses against their schemas.
    private func checkShops(_ check: inout SchemaCheck) async throws {
        let staff = Staff()
        let node = FakeNode.documented()
        let samples = WriteSample.all()
        #expect(
            Set(samples.map(\.route))
                == Set(Route.all.filter { $0.group == .shops })
        )
        try await withServer(node, authorizer: staff.authorizer) { server in
            for sample in samples {
                let route = sample.route
                check.check(try parse(sample.body), by: route.body ?? "")
                #expect(
                    StaffHandler.all.first { $0.route == route }?.command?.kind
                        == sample.command.kind
                )
                node.with { $0.submitResult = .answered(HoldTests.answer(sample.outcome)) }
                let answer = try await server.get(
                    sample.path,
                    method: "POST",
                    headers: staff.headers(.admin),
                    body: sample.body
                )
                check.check(try parse(answer.body), by: "WriteAnswer")
            }
            let refused = try await server.get(
                "/v1/batches",
                method: "POST",
                headers: staff.headers(.admin),
                body: #"{"writes":[{"path":"/v1/sales","body":{}}]}"#
            )
            check.check(try parse(refused.body), by: "Problem")
        }
    }

    @Test func `each operation documents the HTTP status of every error that it can return`() {
        for route in Route.all {
            let described = OpenAPI.document["paths"]?[route.path]?[route.methodName]
            let statuses = Set((described?["responses"]?.members ?? []).map(\.name))
            for reason in OpenAPI.problems(of: route) {
                #expect(statuses.contains("\(reason.status)"))
            }
        }
    }

    @Test func `every reference in the OpenAPI document resolves`() {
        var missing: [String] = []
        func look(_ value: JSONValue) {
            if let reference = value["$ref"]?.text {
                let parts = reference.split(separator: "/").dropFirst().map(String.init)
                let found = parts.reduce(Optional(OpenAPI.document)) { $0?[$1] }
                if found == nil { missing.append(reference) }
            }
            for member in value.members { look(member.value) }
            for element in value.elements { look(element) }
        }
        look(OpenAPI.document)
        #expect(missing == [])
    }

    @Test(arguments: ["/openapi.json", "/docs", "/docs/style.css"])
    func `the API reference is served with caching, ETags and HEAD support`(
        target: String
    ) async throws {
        try await withServer(FakeNode()) { server in
            let plain = try await server.get(target)
            #expect(plain.status == 200)
            #expect(plain.headers["cache-control"] == "public, max-age=300")
            #expect(plain.headers["x-content-type-options"] == "nosniff")
            let tag = try #require(plain.headers["etag"])
            let again = try await server.get(target, headers: ["If-None-Match: \(tag)"])
            #expect(again.status == 304)
            #expect(try await server.get(target, method: "POST").status == 405)
            let head = try await server.get(target, method: "HEAD")
            #expect(head.headers["content-length"] == plain.headers["content-length"])
        }
    }

    @Test
    func
        `the reference page lists every operation and schema, and loads nothing from other origins`()
        async throws
    {
        try await withServer(FakeNode()) { server in
            let page = try await server.get("/docs")
            #expect(page.headers["content-type"] == "text/html; charset=utf-8")
            #expect(
                page.headers["content-security-policy"]?.hasPrefix("default-src 'none';") == true
            )
            for route in Route.all {
                #expect(page.body.contains("id=\"\(route.id)\""))
                #expect(page.body.contains(DocsPage.text(route.path)))
            }
            for schema in OpenAPI.schemas.members {
                #expect(page.body.contains("id=\"schema-\(schema.name)\""))
            }
            let own =
                #"<script type="module" src="/assets/docs/main.js"></script>"#
            for word in ["<script", "http://", "https://", "style=", "<img"] {
                #expect(!page.body.replacing(own, with: "").contains(word), "\(word)")
            }
        }
    }

    @Test func `the reference page escapes HTML in its texts`() {
        #expect(DocsPage.text("<a href=\"x\">&") == "&lt;a href=&quot;x&quot;&gt;&amp;")
        #expect(DocsPage.prose("say `<b>` <i>") == "say <code>&lt;b&gt;</code> &lt;i&gt;")
    }
}
