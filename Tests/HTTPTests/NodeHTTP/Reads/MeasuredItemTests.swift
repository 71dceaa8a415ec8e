import HTTPCommon
import JSON
import Ledger
import LedgerDatabase
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes
import Testing

@testable import LedgerQueries
@testable import NodeHTTP

/// Tests that a caller sees and moves the items that are sold by measure with their units.
@Suite struct MeasuredItemTests {
    /// A read whose response is about the item `tea`, which a ``deli()`` sells by weight.
    struct Read: Sendable, CustomTestStringConvertible {
        let target: String
        var body = ""

        var route: Route { RequestTarget(target).route }
        var testDescription: String { target }

        func send(to server: TestServer, _ measured: String? = nil) async throws -> TestResponse {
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
        Read(target: "/v1/movements"),
        Read(target: "/v1/reservations/r%2F7"),
        Read(target: "/v1/transfers/t1"),
        Read(target: "/v1/sales/till-2"),
        Read(target: "/v1/conflicts"),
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
    func `a read shows a measured item with its unit, whatever the measured parameter says`(
        read: Read
    )
        async throws
    {
        try await withServer(Self.deli()) { server in
            let shown = try await read.send(to: server)
            #expect(shown.status == 200)
            #expect(shown.body.contains(Self.measure), "\(shown.body)")
            #expect(Self.unlabelled(try parse(shown.body)) == [])
            for option in ["true", "false"] {
                #expect(try await read.send(to: server, option).body == shown.body)
            }
        }
    }

    @Test(arguments: reads)
    func `an item that is sold by the piece has no unit`(
        read: Read
    )
        async throws
    {
        let node = FakeNode.stocked()
        node.weigh("cheese")
        try await withServer(node) { server in
            let plain = try await read.send(to: server, nil)
            #expect(!plain.body.contains("\"unit\""))
        }
    }

    @Test func `a search can group variants`()
        async throws
    {
        let node = Self.deli()
        try await withServer(node) { server in
            _ = try await server.get("/v1/items?product=shirt")
            _ = try await server.get("/v1/items?measured=true&group=product")
            #expect(try await server.get("/v1/items?group=size").status == 400)
        }
        let searches = node.with { $0.books.searches }
        #expect(searches.map(\.product) == ["shirt", nil])
        #expect(searches.map(\.groupsProducts) == [false, true])
    }

    @Test(arguments: WriteSample.all().indices)
    func `the answer to a command has the units of its measured items`(
        index: Int
    )
        async throws
    {
        let sample = WriteSample.all()[index]
        let node = Self.deli()
        node.with { $0.submitResult = .answered(HoldTests.answer(sample.outcome)) }
        try await withServer(node, authorizer: staff.authorizer) { server in
            func post(_ query: String) async throws -> TestResponse {
                try await server.get(
                    sample.path + query,
                    method: "POST",
                    headers: staff.headers(.admin),
                    body: sample.body
                )
            }
            #expect(try await post("?measured=true").status == 200)
            let shown = try await post("")
            #expect(shown.status == 200)
            #expect(Self.unlabelled(try parse(shown.body)) == [])
        }
    }

    @Test func `a cart may hold a thousand whole units`() async throws {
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
                    "/v1/holds",
                    #","lines":[{"sku":"\#(sku)","quantity":\#(quantity)}]"#
                )
            }
            #expect(try await take("tea", 1_000_000).body.contains(Self.measure))
            #expect(try await take("tea", 1_000_001).body.contains("1000000, which is 1000 kg"))
            #expect(try await take("cup", 1_001).status == 400)
            let extended = try await post("/v1/holds/\(HoldTests.reservation):extend")
            #expect(extended.body.contains("\"sku\":\"a\"") && extended.body.contains("tea"))
        }
    }

    @Test func `the feed sends a measured item's changes with its unit`()
        async throws
    {
        let node = Self.deli()
        try await withServer(node) { server in
            node.apply(.price("tea", 2_490), .delivery(["tea", "cup"], "s1", onHand: 1_250))
            for filter in ["", "&location=s1"] {
                let target = "/v1/changes:poll?mode=log&after=42" + filter
                let all = try await server.get(target)
                #expect(
                    all.body.contains(Self.measure + #","status":"LOW_STOCK","available":1250"#)
                )
                #expect(Self.unlabelled(try parse(all.body)) == [])
            }
        }
    }

    @Test func `a mixed entry of the journal has every line with its total`() throws {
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
        var body = ByteBuffer()
        body.writeHistory(
            HistoryPage(entries: entries, nextPageToken: nil),
            measures: Self.deli().measures
        )
        let all = String(buffer: body)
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

}
