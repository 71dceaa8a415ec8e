import Access
import Ledger
import LedgerQueries
import Node
import NodeInterface
import Testing

@testable import NodeHTTP

/// Tests the routes that find orders and sales, and that erase and export customers.
@Suite struct OrderEndpointTests {
    struct Call: Sendable {
        let target: String
        var body = ""
        let schema: String
        let roles: Set<AccessRole>

        func send(to server: TestServer, _ headers: [String]) async throws -> TestResponse {
            try await server.get(
                target,
                method: body.isEmpty ? "GET" : "POST",
                headers: headers,
                body: body
            )
        }
    }

    private static let readers: Set<AccessRole> = [.admin, .operator, .store]
    static let order = Call(target: "/v1/orders/W7", schema: "Reservation", roles: readers)
    static let foundOrder = Call(
        target: "/v1/sales:find?number=W7",
        schema: "FoundSale",
        roles: readers
    )
    static let foundSale = Call(
        target: "/v1/sales:find?number=s1-261225-2",
        schema: "FoundSale",
        roles: readers
    )
    static let policy = Call(target: "/v1/order-policy", schema: "OrderPolicy", roles: readers)
    static let settings = Call(target: "/v1/settings", schema: "Settings", roles: readers)
    static let export = Call(
        target: "/v1/customers:export",
        body: #"{"order":"W7"}"#,
        schema: "CustomerExport",
        roles: [.admin, .operator]
    )
    static let erase = Call(
        target: "/v1/customers:erase",
        body: #"{"contact":"Ana@example.com"}"#,
        schema: "Erasure",
        roles: [.admin]
    )
    static let calls = [order, foundOrder, foundSale, policy, settings, export, erase]

    private let staff = Staff()

    @Test func `an order shows its agreed prices, what is due, and what was paid and refunded`()
        async throws
    {
        let node = FakeNode.withOrders()
        try await withServer(node, authorizer: staff.authorizer) { server in
            let response = try await Self.order.send(to: server, staff.headers(.operator))
            #expect(response.headers["cache-control"] == "no-store")
            #expect(response.headers["access-control-allow-origin"] == nil)
            let end = """
                "returned":1,"price":{"amount":400,"currency":"EUR"},"total":{"amount":1600,"currency":"EUR"}}],\
                "expireTime":"1970-01-01T00:00:00.000000Z","maxExpireTime":"1970-01-01T00:00:00.000000Z",\
                "order":"W7","handover":"DELIVERY",\
                "recipient":{"name":"Ana Lima","contact":"ana@example.com","address":"Rua 1"},\
                "agreedTotal":[{"amount":2000,"currency":"EUR"}],"currentTotal":[{"amount":1600,"currency":"EUR"}],\
                "amountDue":[{"amount":750,"currency":"EUR"}],"payBy":"1970-01-01T00:01:00.000000Z",\
                "tillPayments":[{"receipt":"s1-261225-1","amount":{"amount":700,"currency":"EUR"}}],\
                "balance":[{"currency":"EUR","total":1100,"paid":700,"refunded":350,"due":750,"owed":0}],\
                "refunds":[{"id":"back-1","receipt":"s2-261226-4","amount":{"amount":350,"currency":"EUR"}}],\
                "version":5}

                """
            #expect(response.body.hasSuffix(end), "\(response.body)")
            #expect(node.with { $0.lookups } == [.linearizable])
        }
    }

    @Test func `a receipt's number finds its sale, but no order`() async throws {
        try await withServer(FakeNode.withOrders(), authorizer: staff.authorizer) { server in
            let found = try await Self.foundSale.send(to: server, staff.headers(.store))
            #expect(found.body.hasPrefix(#"{"sale":{"sale":"till-2","#))
            #expect(
                found.body.contains(
                    #""price":{"amount":350,"currency":"EUR"}}],"payment":{"receipt":"s1-261225-2","#
                )
            )
            for (target, status, word) in [
                ("/v1/orders/s1-261225-2", 404, "RESERVATION_NOT_FOUND"),
                ("/v1/orders/%20W7%20", 200, #""order":"W7""#),
                ("/v1/sales:find?number=W8", 404, "SALE_NOT_FOUND"),
                ("/v1/sales:find", 400, "number is required"),
                ("/v1/orders/W7?consistency=stale", 400, "is not a parameter"),
                ("/v1/customers:erase", 405, "POST, OPTIONS"),
            ] {
                let response = try await server.get(target, headers: staff.headers(.admin))
                #expect(
                    response.status == status && response.body.contains(word),
                    "\(target) \(response.body)"
                )
            }
        }
    }

    @Test func `each route is open only to its roles`() async throws {
        try await withServer(FakeNode.withOrders(), authorizer: staff.authorizer) { server in
            for call in Self.calls {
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

    @Test func `an anonymous caller is refused, whatever its role and also without roles`()
        async throws
    {
        let node = FakeNode.withOrders()
        for (authorizer, status) in [(Staff(anonymous: .admin).authorizer, 401), (nil, 403)] {
            try await withServer(node, authorizer: authorizer) { server async throws in
                for call in Self.calls {
                    #expect(
                        try await call.send(to: server, staff.headers(nil)).status == status,
                        "\(call.target)"
                    )
                }
            }
        }
        #expect(node.with { $0.submitted.isEmpty && $0.books.customers.isEmpty })
    }

    @Test func `a store sees the recipient only of an order at its own location`() async throws {
        let node = FakeNode.withOrders()
        try await withServer(node, authorizer: staff.authorizer) { server in
            for location: LocationID in ["s1", "s2"] {
                var order = FakeNode.order
                order.lines[0].location = location
                node.with { [order] in $0.books.numbered["W7"] = .order(order) }
                for call in [Self.order, Self.foundOrder] {
                    let body = try await call.send(to: server, staff.headers(.store)).body
                    #expect(body.contains(#""handover":"DELIVERY""#))
                    #expect(body.contains(#""recipient":"#) == (location == "s1"), "\(body)")
                }
            }
        }
    }

    @Test func `an erasure submits the customer's orders, and names no person`() async throws {
        let node = FakeNode.withOrders()
        try await withServer(node, authorizer: staff.authorizer) { server in
            let response = try await Self.erase.send(to: server, staff.headers(.admin))
            #expect(response.body == "{\"erasedOrders\":[\"r/7\"],\"position\":77}\n")
        }
        #expect(node.with { $0.books.customers } == [.contact("Ana@example.com")])
        let sent = try #require(node.with { $0.submitted.first })
        #expect(sent.actor == "the-admin")
        #expect(sent.command == .eraseRecipients(EraseRecipients(orders: ["r/7"])))
    }

    @Test func `an erasure that didn't happen is an error`() async throws {
        let node = FakeNode.withOrders()
        try await withServer(node, authorizer: staff.authorizer) { server async throws in
            var call = Self.erase
            for body in ["{}", #"{"order":"W7","contact":"a@b.pt"}"#, #"{"name":"Ana"}"#] {
                call.body = body
                #expect(try await call.send(to: server, staff.headers(.admin)).status == 400)
            }
            let foreign = staff.headers(.admin) + ["Origin: https://elsewhere.example"]
            #expect(try await Self.erase.send(to: server, foreign).body.contains("CROSS_ORIGIN"))
            #expect(node.with { $0.submitted.isEmpty })
            node.with { $0.submitResult = .unknown }
            #expect(
                try await Self.erase.send(to: server, staff.headers(.admin)).body.contains(
                    "OUTCOME_UNKNOWN"
                )
            )
            node.with { $0.books.customerOrders = .failure(.read(.noQuorum)) }
            #expect(
                try await Self.erase.send(to: server, staff.headers(.admin)).body.contains(
                    "NO_QUORUM"
                )
            )
        }
    }

    @Test func `a visitor can read an order by its random id, but not one whose id can be guessed`()
        async throws
    {
        let node = FakeNode()
        let staff = Staff(anonymous: .channel)
        var booked = FakeNode.order
        booked.id = "market:17"
        booked.owner = Owner(kind: .order, reference: "market:17")
        booked.payment = OrderPayment(reference: "pi_1", time: LogTime(microseconds: 1))
        try await withServer(node, authorizer: staff.authorizer) { server in
            var random = FakeNode.order
            random.id = "0b9f6c1e-5d0a-4c43-9a57-3f2f8f1f6e21"
            node.with { [random] in $0.books.reservation = random }
            let own = try await server.get("/v1/reservations/\(random.id)")
            #expect(own.status == 200 && !own.body.contains("Ana"))
            var unpaid = HoldTests.held()
            unpaid.id = "cart-17"
            node.with { [unpaid] in $0.books.reservation = unpaid }
            #expect(try await server.get("/v1/reservations/cart-17").status == 404)
            node.with { [booked] in $0.books.reservation = booked }
            #expect(try await server.get("/v1/reservations/market:17").status == 404)
            #expect(
                try await server.get("/v1/reservations/market:17", headers: staff.headers(.channel))
                    .status == 200
            )
        }
    }

    @Test func `a confirmation carries its expected prices, and a refusal has the current ones`()
        async throws
    {
        let node = FakeNode()
        let current = LinePrice(sku: "a", location: "l", price: Money(amount: 690, currency: "EUR"))
        node.with {
            $0.books.reservation = HoldTests.held()
            $0.submitResult = .answered(HoldTests.answer(.refused(.priceChanged("r", [current]))))
        }
        try await withServer(node) { server in
            func confirm(_ line: String) async throws -> TestResponse {
                try await server.get(
                    "/v1/holds/\(HoldTests.reservation):confirm",
                    method: "POST",
                    headers: HoldTests.json,
                    body: HoldTests.body(",\"expectedPrices\":[\(line)]")
                )
            }
            #expect(
                try await confirm(#"{"sku":"a","location":"l"}"#).body.contains(
                    "expectedPrices[0].price is required"
                )
            )
            let refused = try await confirm(
                #"{"sku":"a","location":"l","price":{"amount":590,"currency":"EUR"}},{"sku":"b","location":"l","price":null}"#
            )
            #expect(refused.status == 409)
            #expect(
                refused.body.contains(
                    #""prices":[{"sku":"a","location":"l","amount":690,"currency":"EUR"}]"#
                )
            )
        }
        let expected = [
            LinePrice(sku: "a", location: "l", price: Money(amount: 590, currency: "EUR")),
            LinePrice(sku: "b", location: "l", price: nil),
        ]
        let id = ReservationID(unchecked: HoldTests.reservation)
        #expect(
            node.with { $0.submitted.map(\.command) } == [
                .confirm(Confirm(reservation: id, expectedPrices: expected))
            ]
        )
    }
}
