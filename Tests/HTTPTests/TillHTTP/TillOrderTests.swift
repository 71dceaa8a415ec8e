import Ledger
import Testing

@Suite struct `Orders in the till's API` {
    private let agent = FakeTillService(orders: [
        order("o-1", number: "W1042", for: "João Conceição", "+351 912 345 678"),
        order("o-2", number: "W7", for: "Ana Lima", "ana@example.com"),
    ])

    private static func order(
        _ id: String,
        number: String,
        for name: String,
        _ contact: String
    ) -> Reservation {
        var order = Reservation(
            id: ReservationID(unchecked: id),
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
            orderReference: Reference(unchecked: number),
            version: 2
        )
        order.recipient = Recipient(name: name, contact: contact, address: "")
        return order
    }

    @Test func `an order is found by its number in any spelling, by name and by contact`()
        async throws
    {
        let searches = [
            ("w1042", ["o-1"]), ("W-1042", ["o-1"]), ("%231042", ["o-1"]), ("1042", ["o-1"]),
            ("CONCEICAO", ["o-1"]), ("912345678", ["o-1"]), ("ana%40ex", ["o-2"]),
            ("lima&limit=1", ["o-2"]), ("nobody", []), ("%20", ["o-1", "o-2"]),
        ]
        try await withTill(agent) { server in
            for (text, expected) in searches {
                let answer = try await server.get("/v1/pickups?q=\(text)")
                let found = ["o-1", "o-2"].filter { answer.body.contains("\"\($0)\"") }
                #expect(answer.status == 200 && found == expected, "\(text)")
            }
        }
    }

    @Test func `units that are reported missing wait, and put their order at risk`() async throws {
        try await withTill(agent) { server in
            func report(_ lines: String, key: String) async throws -> TestResponse {
                try await server.get(
                    "/v1/pickups/o-1/report-missing",
                    method: "POST",
                    headers: TillTests.headers(key),
                    body: #"{"lines":[\#(lines)]}"#
                )
            }
            let two = #"{"sku":"TEA-250","quantity":2}"#
            #expect(try await report("", key: "a").status == 400)
            for _ in 1...2 { #expect(try await report(two, key: "b").status == 200) }
            #expect(try await report(two, key: "c").body.contains("EXCEEDS_OPEN_QUANTITY"))
            let list = try await server.get("/v1/pickups?q=W1042").body
            #expect(list.contains(#""waiting":2"#) && list.contains(#""atRisk":true"#))
        }
    }
}
