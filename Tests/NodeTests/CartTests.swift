import Carts
import Foundation
import Ledger
import NIOCore
import NodeHTTP
import NodeRoutes
import TestSupport
import Testing

@testable import Node

/// Tests of carts that request holds from a real node over HTTP.
@Suite(.serialized) struct CartTests {
    private struct Problem: Decodable {
        struct Line: Decodable, Equatable {
            var sku: String
            var location: String?
            var requested: Int
            var available: Int
        }
        var reason: String
        var lines: [Line]
    }

    private static func body(_ quantity: Int, at location: String?) -> String {
        let place = location.map { ",\"location\":\"\($0)\"" } ?? ""
        return """
            {"requestId":"\(UUID().uuidString.lowercased())","cart":"a-secret-of-many-letters",
            "lines":[{"sku":"tea","quantity":\(quantity)\(place)}]}
            """
    }

    @Test func `carts can neither see nor hold the stock of a location that doesn't sell online`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            let id = cluster.ids[0]
            _ = try await cluster.leader()
            var backRoom = UpsertLocation(id: LocationID(unchecked: "back"), name: "Back room")
            backRoom.sellsOnline = false
            let commands = [
                Command.item("tea"), .place("shop"), .upsertLocation(backRoom),
                .receive(3, "tea", at: "shop"), .receive(9, "tea", at: "back"),
            ]
            for command in commands { try await cluster.commit(command, at: id) }
            try await serving(try await cluster.node(id)) { address in
                let tooMuch: [(String?, Int, Int)] = [("back", 1, 0), (nil, 4, 3)]
                for (place, quantity, available) in tooMuch {
                    let at = place.map { "&location=\($0)" } ?? ""
                    let shown = try await ask(address, "GET /v1/availability?sku=tea\(at)")
                    #expect(shown.body.contains("\"available\":\(available),"))
                    let refused = try await ask(
                        address,
                        "POST /v1/holds",
                        json: Self.body(quantity, at: place)
                    )
                    #expect(refused.status == 409)
                    let problem = try JSONDecoder()
                        .decode(Problem.self, from: Data(refused.body.utf8))
                    #expect(problem.reason == "INSUFFICIENT_STOCK")
                    let line = Problem.Line(
                        sku: "tea",
                        location: place,
                        requested: quantity,
                        available: available
                    )
                    #expect(problem.lines == [line])
                }
                for place in ["shop", nil] {
                    let held = try await ask(
                        address,
                        "POST /v1/holds",
                        json: Self.body(1, at: place)
                    )
                    #expect(held.status == 201)
                }
            }
        }
    }

    private static func take(
        _ quantity: Int,
        _ address: SocketAddress,
        ttl: Int = 600_000
    )
        async throws -> (id: String, status: Int)
    {
        let id = UUID().uuidString.lowercased()
        let json = """
            {"requestId":"\(id)","cart":"a-secret-of-many-letters","ttlMs":\(ttl),
            "lines":[{"sku":"tea","quantity":\(quantity)}]}
            """
        return (id, try await ask(address, "POST /v1/holds", json: json).status)
    }

    private static func confirm(
        _ id: String,
        _ address: SocketAddress
    ) async throws
        -> (status: Int, body: String)
    {
        let json = """
            {"requestId":"\(UUID().uuidString.lowercased())","cart":"a-secret-of-many-letters"}
            """
        return try await ask(address, "POST /v1/holds/\(id):confirm", json: json)
    }

    @Test
    func `one visitor's unpaid orders take half of an item at most, and have a time to pay by`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            let id = cluster.ids[0]
            _ = try await cluster.leader()
            let tea = UpsertItem(
                sku: SKU(unchecked: "tea"),
                title: "Tea",
                price: 650,
                currency: "EUR"
            )
            for command in [
                Command.upsertItem(tea), .place("shop"), .receive(500, "tea", at: "shop"),
            ] {
                try await cluster.commit(command, at: id)
            }
            try await serving(try await cluster.node(id), change: { $0.visitors = .standard }) {
                address in
                #expect(try await Self.take(500, address).status == 429)
                let lapsed = try await Self.take(10, address, ttl: 1)
                try await eventually("the hold has expired") {
                    try await ask(address, "GET /v1/reservations/\(lapsed.id)").body.contains(
                        "EXPIRED"
                    )
                }
                let hold = try await Self.take(250, address)
                let order = try await Self.confirm(hold.id, address)
                #expect(order.status == 200 && order.body.contains("\"payBy\""))
                #expect(try await Self.take(1, address).status == 429)
                #expect(try await Self.confirm(lapsed.id, address).status == 429)

                let payment = MarkPaid(
                    reservation: ReservationID(unchecked: hold.id),
                    payment: Reference(unchecked: "pay-1")
                )
                try await cluster.commit(.markPaid(payment), at: id)
                try await eventually("a paid order isn't counted") {
                    try await Self.take(125, address).status == 201
                }
            }
        }
    }
}
