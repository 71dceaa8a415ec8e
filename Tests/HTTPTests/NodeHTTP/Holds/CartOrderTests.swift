import Access
import Ledger
import NIOCore
import NodeInterface
import NodeRoutes
import Testing

@testable import Carts
@testable import Node
@testable import NodeHTTP

/// Tests carts' requests to offline stores, and the moves and cancellations of their orders.
@Suite struct CartOrderTests {
    private static let id = ReservationID(unchecked: HoldTests.reservation)
    private static let units = [StockLine(sku: "a", location: "l", quantity: 1)]

    /// Returns a request whose units wait for the store `l`, with a backing at `m`.
    static func request() -> Reservation {
        var order = HoldTests.held()
        order.state = .requested
        order.lines[0].waiting = 2
        var wait = OrderWait(kind: .request, stores: ["l"], since: Position(9))
        wait.decideBy = LogTime(microseconds: 3_605_000_000)
        wait.backing = [StockLine(sku: "a", location: "m", quantity: 2)]
        order.routing = OrderRouting(lastStep: .requested)
        order.routing?.wait = wait
        return order
    }

    private static func node(answering order: Reservation) -> FakeNode {
        let node = FakeNode()
        node.with {
            $0.books.reservation = order
            $0.submitResult = .answered(HoldTests.answer(.reservation(order)))
        }
        return node
    }

    private static func post(
        _ action: String?,
        _ members: String,
        to server: TestServer
    ) async throws -> TestResponse {
        try await server.get(
            action.map { "/v1/holds/\(HoldTests.reservation):\($0)" } ?? "/v1/holds",
            method: "POST",
            headers: HoldTests.json,
            body: HoldTests.body(members)
        )
    }

    @Test(arguments: [("", false), (#","mayRequest":true"#, true)])
    func `a hold may request only if the cart says so`(member: String, expected: Bool) async throws
    {
        let node = FakeNode()
        try await withServer(node) { server in
            _ = try await Self.post(nil, HoldTests.lines + member, to: server)
        }
        guard case .reserve(let reserve) = node.with({ $0.submitted.first?.command }) else {
            Issue.record("nothing was submitted")
            return
        }
        #expect(reserve.mayRequest == expected)
    }

    @Test func `a cart moves and cancels its order as the customer`() async throws {
        let node = Self.node(answering: Self.request())
        try await withServer(node) { server in
            let moved = try await Self.post("move", #","location":"m""#, to: server)
            #expect(moved.status == 200)
            #expect(moved.body.contains(#""state":"REQUESTED""#))
            #expect(moved.body.contains(#""returned":0,"waiting":2"#))
            #expect(moved.body.contains(#""backing":[{"sku":"a","location":"m","quantity":2}]"#))
            #expect(try await Self.post("release", "", to: server).status == 200)
            for (members, field) in [("", "location"), (#","location":"m","force":true"#, "force")]
            {
                let refused = try await Self.post("move", members, to: server)
                #expect(refused.status == 400 && refused.body.contains(field))
            }
        }
        let expected: [Ledger.Command] = [
            .moveOrder(MoveOrder(reservation: Self.id, destination: "m", byCustomer: true)),
            .release(Release(reservation: Self.id, reason: .cart)),
        ]
        #expect(node.with { $0.submitted.map(\.command) } == expected)
    }

    @Test func `a cart can't set what only staff may set`() throws {
        let id = Self.id
        let cases: [(field: String, command: Ledger.Command)] = [
            ("force", .release(Release(reservation: id, force: true))),
            ("if_overdue", .release(Release(reservation: id, ifOverdue: true))),
            ("lines", .release(Release(reservation: id, lines: Self.units))),
            ("force", .moveOrder(MoveOrder(reservation: id, destination: "m", force: true))),
            ("lines", .moveOrder(MoveOrder(reservation: id, destination: "m", lines: Self.units))),
            (
                "brings_goods",
                .moveOrder(MoveOrder(reservation: id, destination: "m", bringsGoods: true))
            ),
            ("command", .decideOrder(DecideOrder(reservation: id))),
            ("command", .reportMissing(ReportMissing(reservation: id, lines: Self.units))),
        ]
        let requestID = try #require(RequestID(HoldTests.request))
        for (field, command) in cases {
            let refusal = #expect(throws: CartRefusal.self) {
                try CartRules.restrict(
                    Ledger.Request(id: requestID, actor: "web", command: command),
                    to: HoldTests.held().owner,
                    isVisitor: false,
                    MeasureDirectory()
                )
            }
            guard case .invalid(field, _)? = refusal else {
                Issue.record("\(command) got \(String(describing: refusal))")
                continue
            }
        }
    }

    @Test func `a request counts against its visitor through a move and a waiting cancellation`()
        async throws
    {
        let node = Self.node(answering: Self.request())
        let limits = changed { $0.visitors = VisitorLimits(holdsPerClientMax: 1) }
        try await withServer(node, limits: limits) { server async throws in
            #expect(try await Self.post("confirm", "", to: server).status == 200)
            for (action, members) in [("move", #","location":"m""#), ("release", "")] {
                #expect(try await Self.post(action, members, to: server).status == 200)
                #expect(try await Self.post(nil, HoldTests.lines, to: server).status == 429)
            }
            node.with {
                var cancelled = Self.request()
                cancelled.state = .released
                $0.submitResult = .answered(HoldTests.answer(.reservation(cancelled)))
            }
            #expect(try await Self.post("release", "", to: server).status == 200)
            #expect(try await Self.post(nil, HoldTests.lines, to: server).status == 201)
        }
    }

    @Test(arguments: [false, true])
    func `waiting units count against the share, and don't add to the stock`(isOrder: Bool) {
        var holds = VisitorHolds(VisitorLimits(sharePercentMax: 50))
        let (now, end) = (NIODeadline.uptimeNanoseconds(0), NIODeadline.uptimeNanoseconds(1 << 40))
        let first = VisitorHolds.HoldRequest(id: "a", client: "c", units: ["tea": 5])
        #expect(holds.take(first, until: end, promisable: ["tea": 10], at: now) == nil)
        if isOrder { holds.ordered(first, until: end, at: now) }
        holds.observe("a", isOrder ? .requested : .held, waiting: ["tea": 5])
        // The shelf still shows all ten units.
        let next = VisitorHolds.HoldRequest(id: "b", client: "c", units: ["tea": 1])
        let violation = holds.take(next, until: end, promisable: ["tea": 10], at: now)
        #expect(violation == .item("tea", left: 0))
        holds.observe("a", .released)
        #expect(holds.take(next, until: end, promisable: ["tea": 10], at: now) == nil)
    }
}
