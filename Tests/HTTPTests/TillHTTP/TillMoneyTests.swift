import AgentCore
import Ledger
import Testing
import TillHTTP

/// Tests the routes for returns, exchanges and paid hand-overs on an agent that is offline.
@Suite struct TillMoneyTests {
    private static let tea = #""lines":[{"sku":"TEA-250","quantity":1}]"#

    private static func payment(_ tenders: KeyValuePairs<String, Int>, more: String = "") -> String
    {
        let list = tenders.map { #"{"label":"\#($0)","amount":\#($1)}"# }.joined(separator: ",")
        return #""payment":{"day":"2026-12-25","currency":"EUR","tenders":[\#(list)]\#(more)}"#
    }

    private func post(
        _ server: TestServer,
        _ path: String,
        _ members: String,
        key: String
    ) async throws
        -> TestResponse
    {
        try await server.get(
            path,
            method: "POST",
            headers: TillTests.headers(key),
            body: "{\(members)}"
        )
    }

    /// Sells two teas at 3.50 with a discount of 0.01, as `s-1`.
    private func sell(_ server: TestServer) async throws {
        let payment = Self.payment(
            ["CASH": 699],
            more: #","discounts":[{"label":"staff","amount":1}]"#
        )
        let sale = #""sale":"s-1","lines":[{"sku":"TEA-250","quantity":2}],\#(payment)"#
        #expect(
            try await post(server, "/v1/sales", sale, key: "sale").body.contains(#""kind":"SALE""#)
        )
    }

    @Test func `an offline till quotes and refunds its own receipt, and says what it can't check`()
        async throws
    {
        try await withTill { server in
            try await sell(server)
            let back = #""sale":"261225-1",\#(Self.tea)"#
            for refund in [349, 350] {
                let quote = try await server.get(
                    "/v1/refunds:quote",
                    method: "POST",
                    headers: ["Content-Type: application/json"],
                    body: "{\(back)}"
                )
                #expect(
                    quote.body
                        == #"{"refund":{"amount":\#(refund),"currency":"EUR"},"checked":false}"#
                        + "\n"
                )
                let done = try await post(
                    server,
                    "/v1/returns",
                    "\(back),\(Self.payment(["CASH": refund]))",
                    key: "r\(refund)"
                )
                #expect(
                    done.body.contains(#""kind":"RETURN","checked":false,"unchecked":"OFFLINE""#)
                )
            }
            #expect(
                try await post(server, "/v1/refunds:quote", back, key: "q").body.contains(
                    "EXCEEDS_SOLD_QUANTITY"
                )
            )
            let found = try await server.get("/v1/sales/store-7-261225-1").body
            #expect(found.contains(#""overdrawn":0,"onHand":8,"soldAt":"store-7","returned":2"#))
            #expect(found.contains(#""refunded":{"amount":699,"currency":"EUR"}"#))
            let other = try await server.get("/v1/sales/porto-261225-1")
            #expect(other.status == 404 && other.body.contains(#""checked":"STORE""#))
            #expect(try await server.get("/v1/locations").status == 503)
        }
    }

    @Test func `a day's receipts are listed newest first, page by page`() async throws {
        try await withTill { server in
            try await sell(server)
            let back = #""sale":"s-1",\#(Self.tea),\#(Self.payment(["CASH": 1]))"#
            for key in ["a", "b"] { _ = try await post(server, "/v1/returns", back, key: key) }
            func page(_ query: String) async throws -> (counters: [String], end: Substring) {
                let body = try await server.get("/v1/days/\(query)").body
                let counters = body.matches(of: /"receipt":"store-7-261225-(\d+)"/).map {
                    String($0.1)
                }
                return (counters, body.split(separator: ":").last ?? "")
            }
            #expect(try await page("2026-12-25/receipts?limit=2") == (["3", "2"], "\"2\"}\n"))
            #expect(try await page("2026-12-25/receipts?limit=2&after=2") == (["1"], "null}\n"))
            #expect(try await page("2026-12-24/receipts") == ([], "null}\n"))
            for query in ["today/receipts", "2026-12-25/receipts?after=-9223372036854775808"] {
                #expect(try await server.get("/v1/days/\(query)").status == 400)
            }
            #expect(try await server.get("/v1/items/TEA-250/locations").status == 503)
        }
    }

    @Test func `an exchange needs two payments that agree, and answers with both halves`()
        async throws
    {
        try await withTill { server in
            try await sell(server)
            let back = #""return":{"sale":"s-1",\#(Self.tea),\#(Self.payment(["EXCHANGE": 349]))}"#
            func sale(_ tenders: KeyValuePairs<String, Int>) -> String {
                #""sale":{\#(Self.tea),\#(Self.payment(tenders))}"#
            }
            for wrong in [
                back, #"\#(back),"sale":7"#, #"\#(back),"sale":{\#(Self.tea)}"#,
                "\(back),\(sale(["EXCHANGE": 350]))",
            ] {
                #expect(try await post(server, "/v1/exchanges", wrong, key: "x").status == 400)
            }
            let done = try await post(
                server,
                "/v1/exchanges",
                "\(back),\(sale(["EXCHANGE": 349, "CASH": 1]))",
                key: "x"
            )
            #expect(done.body.contains(#""kind":"EXCHANGE","return":{"#))
            #expect(done.body.split(separator: #""receipt":"store-7-261225-2""#).count == 3)
        }
    }

    @Test func `a part of an order is paid at its agreed price, whatever price the till sends`()
        async throws
    {
        var order = Reservation(
            id: ReservationID(unchecked: "o-1"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "web")),
            state: .confirmed,
            lines: [
                ReservationLine(
                    sku: FakeTillService.tea,
                    location: FakeTillService.store,
                    requested: 3
                )
            ],
            expireTime: LogTime(microseconds: 0),
            maxExpireTime: LogTime(microseconds: 0),
            orderReference: Reference(unchecked: "W9"),
            version: 2
        )
        let price = Money(amount: 300, currency: "EUR")
        order.terms = OrderTerms(
            prices: [price],
            total: [Money(amount: 900, currency: "EUR")],
            payBy: nil
        )
        try await withTill(FakeTillService(orders: [order])) { server in
            let line =
                #""lines":[{"sku":"TEA-250","quantity":1,"price":{"amount":1,"currency":"EUR"}}],"releasesRest":true"#
            let path = "/v1/pickups/o-1/fulfill"
            #expect(
                try await post(server, path, "\(line),\(Self.payment(["CARD": 1]))", key: "a")
                    .status == 400
            )
            let done = try await post(
                server,
                path,
                "\(line),\(Self.payment(["CARD": 300]))",
                key: "b"
            )
            #expect(done.body.contains(#""kind":"HAND_OVER","reservation":"o-1","order":"W9""#))
            let list = try await server.get("/v1/pickups").body
            #expect(
                list.contains(#""fulfilled":1,"released":2"#)
                    && list.contains(#""version":2,"created":""#)
                    && list.contains(#""paid":false}"#)
            )
            let day = try await server.get("/v1/days/2026-12-25").body
            #expect(
                day.hasPrefix(
                    #"{"taken":[{"label":"CARD","currency":"EUR","amount":300}],"refunded":[]"#
                )
            )
        }
    }
}
