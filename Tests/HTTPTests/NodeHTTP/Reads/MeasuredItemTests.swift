import HTTPCommon
import JSON
import Ledger
import LedgerDatabase
import NIOCore
import NIOHTTP1
import NodeInterface
import Testing

@testable import LedgerQueries
@testable import NodeHTTP

/// Tests that a caller sees and moves the items that are sold by measure only after opting in.
@Suite struct MeasuredItemTests {
    /// A read whose response is about the item `tea`, which a ``deli()`` sells by weight.
    struct Read: Sendable, CustomTestStringConvertible {
        let target: String
        /// Whether the request names the item.
        var namesItem = true
        var body = ""

        var route: Route { RequestTarget(target).route }
        var testDescription: String { target }

        func send(to server: TestServer, _ measured: String?) async throws -> TestResponse {
            let option = measured.map { (target.contains("?") ? "&" : "?") + "measured=" + $0 }
            return try await server.get(
                target + (option ?? ""),
                method: body.isEmpty ? "GET" : "POST",
                body: body
            )
        }
    }

    static let reads = [
        Read(target: "/v1/availability?sku=cup&sku=tea"),
        Read(target: "/v1/availability:batchGet", body: #"{"skus":["tea"]}"#),
        Read(target: "/v1/items/tea"),
        Read(target: "/v1/items/tea?consistency=linearizable"),
        Read(target: "/v1/items/tea/locations"),
        Read(target: "/v1/stock/s1/tea"),
        Read(target: "/v1/stock/s1/tea?as_of=9"),
        Read(target: "/v1/offers/s1/tea"),
        Read(target: "/v1/movements?sku=tea"),
        Read(target: "/v1/movements?sku=tea&location=s1"),
        Read(target: "/v1/changes:poll?sku=tea"),
        Read(target: "/v1/movements", namesItem: false),
        Read(target: "/v1/reservations/r%2F7", namesItem: false),
        Read(target: "/v1/transfers/t1", namesItem: false),
        Read(target: "/v1/sales/till-2", namesItem: false),
        Read(target: "/v1/conflicts", namesItem: false),
    ]

    private static let measure = #""unit":"kg","decimals":3"#
    private let staff = Staff()

    /// Returns a node that sells `tea` by weight and `cup` by the piece.
    static func deli() -> FakeNode {
        let node = FakeNode.stocked()
        node.put("cup", levels: [level("s1", onHand: 9)])
        node.weigh("tea")
        node.with {
            $0.books.reservation = FakeNode.order
            $0.books.sale = FakeNode.paidSale
        }
        return node
    }

    /// Returns the objects in a JSON value that have both a SKU and a quantity or price, but no unit.
    private static func unlabelled(_ value: Any) -> [String] {
        guard let object = value as? [String: Any] else {
            return (value as? [Any] ?? []).flatMap(unlabelled)
        }
        let hasNumbers = object.values.contains { $0 is Int }
        let isBare = object["sku"] as? String == "tea" && hasNumbers && object["unit"] == nil
        return (isBare ? ["\(object)"] : []) + object.values.flatMap(unlabelled)
    }

    @Test(arguments: reads)
    func `a read shows a measured item only on request, and then with its unit`(
        read: Read
    )
        async throws
    {
        try await withServer(Self.deli()) { server in
            let shown = try await read.send(to: server, "true")
            #expect(shown.status == 200)
            #expect(shown.body.contains(Self.measure), "\(shown.body)")
            #expect(Self.unlabelled(try parse(shown.body)) == [])
            for option in [nil, "false"] {
                let hidden = try await read.send(to: server, option)
                #expect(hidden.status == (read.namesItem ? 409 : 200))
                #expect(hidden.body.contains("MEASURED_ITEM") == read.namesItem)
                #expect(hidden.body.contains("\"tea\"") == read.namesItem, "\(hidden.body)")
            }
            let wrong = try await read.send(to: server, "yes")
            #expect(wrong.status == 400)
            #expect(wrong.body.contains("measured must be true or false"))
        }
    }

    @Test(arguments: reads)
    func `opting in changes nothing about items that are sold by the piece`(
        read: Read
    )
        async throws
    {
        let node = FakeNode.stocked()
        node.weigh("cheese")
        try await withServer(node) { server in
            let plain = try await read.send(to: server, nil)
            #expect(try await read.send(to: server, "true").body == plain.body)
            #expect(!plain.body.contains("\"unit\""))
        }
    }

    @Test func `a search hides measured items unless the caller opts in, and can group variants`()
        async throws
    {
        let node = Self.deli()
        try await withServer(node) { server in
            _ = try await server.get("/v1/items?product=shirt")
            _ = try await server.get("/v1/items?measured=true&group=product")
            #expect(try await server.get("/v1/items?group=size").status == 400)
        }
        let searches = node.with { $0.books.searches }
        #expect(searches.map(\.hidesMeasured) == [true, false])
        #expect(searches.map(\.product) == ["shirt", nil])
        #expect(searches.map(\.groupsProducts) == [false, true])
    }

    @Test(arguments: WriteSample.all().indices)
    func `a command may move measured items if its caller has opted in or its route is new`(
        index: Int
    )
        async throws
    {
        let sample = WriteSample.all()[index]
        let node = Self.deli()
        node.with { $0.submitResult = .answered(HoldTests.answer(sample.outcome)) }
        let isOlder = sample.route.measuredItems == .onRequest
        try await withServer(node, authorizer: staff.authorizer) { server in
            func post(_ query: String) async throws -> TestResponse {
                try await server.get(
                    sample.path + query,
                    method: "POST",
                    headers: staff.headers(.admin),
                    body: sample.body
                )
            }
            #expect(try await post("").status == 200)
            let shown = try await post("?measured=true")
            #expect(shown.status == 200)
            #expect(Self.unlabelled(try parse(shown.body)) == [])
            if !isOlder { #expect(try await post("?measured=false").status == 400) }
        }
        #expect(node.with { $0.submitted.map(\.handlesMeasured) } == [!isOlder, true])
    }

    @Test func `a cart opts in for each request, and may hold a thousand whole units`() async throws
    {
        let node = Self.deli()
        var hold = HoldTests.held()
        hold.lines.append(ReservationLine(sku: "tea", location: "s1", requested: 500))
        node.with { [hold] in
            $0.books.reservation = hold
            $0.submitResult = .answered(HoldTests.answer(.reservation(hold)))
        }
        try await withServer(node) { server in
            func post(_ path: String, _ members: String = "") async throws -> TestResponse {
                try await server.get(
                    path,
                    method: "POST",
                    headers: HoldTests.json,
                    body: HoldTests.body(members)
                )
            }
            func take(_ sku: String, _ quantity: Quantity) async throws -> TestResponse {
                try await post(
                    "/v1/holds?measured=true",
                    #","lines":[{"sku":"\#(sku)","quantity":\#(quantity)}]"#
                )
            }
            #expect(try await take("tea", 1_000_000).body.contains(Self.measure))
            #expect(try await take("tea", 1_000_001).body.contains("1000000, which is 1000 kg"))
            #expect(try await take("cup", 1_001).status == 400)
            let extended = try await post("/v1/holds/\(HoldTests.reservation):extend")
            #expect(extended.body.contains("\"sku\":\"a\"") && !extended.body.contains("tea"))
        }
        #expect(node.with { $0.submitted.map(\.handlesMeasured) } == [true, false])
    }

    @Test func `the feed sends a measured item's changes only to watchers that have opted in`()
        async throws
    {
        let node = Self.deli()
        try await withServer(node) { server in
            node.apply(.price("tea", 2_490), .delivery(["tea", "cup"], "s1", onHand: 1_250))
            for filter in ["", "&location=s1"] {
                let target = "/v1/changes:poll?mode=log&after=42" + filter
                let plain = try await server.get(target)
                #expect(plain.body.contains("\"cup\"") && !plain.body.contains("tea"))
                let all = try await server.get(target + "&measured=true")
                #expect(
                    all.body.contains(Self.measure + #","status":"LOW_STOCK","available":1250"#)
                )
                #expect(Self.unlabelled(try parse(all.body)) == [])
            }
            #expect(try await server.get("/v1/changes?sku=tea").status == 409)
        }
    }

    @Test func `a mixed entry of the journal keeps each remaining line with its own price`() throws
    {
        var trace = FakeNode.trace
        trace.prices = [2_490, 350].map { Money(amount: $0, currency: "EUR") }
        trace.totals = [1_295, 350]
        let lines = [("tea", -520), ("cup", -1)].map { (sku: SKU, change: Quantity) in
            let movement = Movement(key: LevelKey(rawValue: 1), onHand: change, after: StockLevel())
            return NamedMovement(sku: sku, location: "s1", movement: movement)
        }
        let short = Refusal.insufficientStock([
            Shortage(sku: "tea", location: "s1", requested: 1_250, available: 300)
        ])
        let refusal = JournalRow.Cause.request("q", digest: 0, actor: "a", outcome: .refused(short))
        let sale = JournalRow.Cause.fact(trace, actor: "till", outcome: .levels([]))
        let entries = [
            HistoryEntry(row: FakeNode.row(0, .sell, sale), movements: lines),
            HistoryEntry(row: FakeNode.row(1, .sell, refusal), movements: []),
        ]
        func text(isOptedIn: Bool) -> String {
            var body = ByteBuffer()
            body.writeHistory(
                HistoryPage(entries: entries, nextPageToken: nil),
                measures: MeasureView(Self.deli().measures, isOptedIn: isOptedIn)
            )
            return String(buffer: body)
        }
        let (plain, all) = (text(isOptedIn: false), text(isOptedIn: true))
        #expect(plain.contains(#""prices":[{"amount":350,"currency":"EUR"}],"notes""#))
        #expect(!plain.contains("tea"))
        #expect(all.contains(#""totals":[1295,350]"#) && all.contains("1.250 kg"))
        #expect(Self.unlabelled(try parse(all)) == [])
    }

    @Test(arguments: [
        (300, Availability.Status.lowStock, 300), (5_000, .lowStock, 5_000),
        (5_001, .inStock, 5_001), (99_999, .inStock, 99_999), (250_000, .inStock, 100_000),
    ])
    func `low stock and the online cap count whole units`(
        onHand: Quantity,
        status: Availability.Status,
        shown: Quantity
    ) {
        let node = FakeNode()
        node.put("tea", levels: [level("s1", onHand: onHand)])
        node.weigh("tea")
        for location in [nil, "s1"] as [LocationID?] {
            let availability = Availability(node.with { $0.items["tea"] }, at: location)
            #expect(availability.status == status)
            #expect([availability.available, availability.guaranteed] == [shown, shown])
            #expect(availability.isCapped == (shown == 100_000))
        }
    }

    /// Returns whether a schema has a SKU anywhere in it, other than in an error.
    private static func mentionsItems(_ schema: JSONValue) -> Bool {
        if let name = schema["$ref"]?.text?.split(separator: "/").last {
            return name != "Problem" && OpenAPI.schemas[String(name)].map(mentionsItems) == true
        }
        return schema.members.contains { $0.name == "sku" || mentionsItems($0.value) }
    }

    @Test(arguments: APIOperation.all)
    func `a route that has items either is new or takes the opt-in, and is tested here`(
        operation: APIOperation
    ) {
        let route = operation.route
        if case .json(let schema) = operation.content, route.measuredItems == .never {
            #expect(!Self.mentionsItems(OpenAPI.ref(schema)))
        }
        let tested = Self.reads.map(\.route) + [.items, .changes, .holds, .hold]
        let releasedCommands = [
            "sales", "receipts", "returns", "counts", "damage", "write-offs", "adjustments",
            "prices",
            "pickups/{reservation}/fulfill", "transfers", "transfers/{transfer}/ship",
            "transfers/{transfer}/arrive", "items:upsert",
        ]
        let isReleasedCommand =
            operation.method == "post"
            && releasedCommands.contains { "/v1/" + $0 == operation.path }
        #expect(
            (route.measuredItems == .onRequest) == (tested.contains(route) || isReleasedCommand)
        )
        #expect(route.measuredItems != .always || route.declaration != nil)
    }
}
