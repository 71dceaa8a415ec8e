import Ledger
import NIOCore
import Testing

@testable import NodeHTTP

/// Tests which routes a node serves at its HTTP address, which may be public, and which at its staff address.
@Suite struct PublicAddressTests {
    private static let forShoppers = [
        "/", "/cart", "/assets/base.css", "/docs", "/openapi.json", "/livez", "/readyz",
        "/v1/availability?sku=tea", "/v1/items/tea", "/v1/items/tea/locations", "/v1/locations/s1",
        "/v1/stock/s1/tea", "/v1/offers/s1/tea",
    ]
    private static let forStaff = [
        "/v1/movements", "/v1/sales/till-1", "/v1/transfers/t1", "/v1/stores", "/v1/stores/s1",
        "/v1/conflicts", "/v1/stock/s1/tea?as_of=9", "/v1/cluster", "/v1/cluster/history",
        "/metrics",
    ]

    @Test func `without roles the HTTP address serves only what a shopper needs`() async throws {
        try await withBothAddresses(.stocked()) { shop, _ in
            for path in Self.forShoppers {
                #expect(try await shop.get(path).status == 200, "\(path)")
            }
            for path in Self.forStaff + ["/ops", "/office"] {
                let answer = try await shop.get(path)
                #expect(answer.status == 403 && answer.body.contains("--staff-address"), "\(path)")
            }
            for path in Self.forStaff {
                #expect(try await shop.get(path, method: "POST").status == 405, "\(path)")
            }
        }
    }

    @Test
    func `the staff address serves history, metrics and the reference, but not to other sites`()
        async throws
    {
        try await withBothAddresses(.stocked()) { _, staff in
            let origin = ["Origin: http://other.example"]
            for path in Self.forStaff + [
                "/ops", "/docs", "/docs/style.css", "/openapi.json", "/livez",
            ] {
                let answer = try await staff.get(path, headers: origin)
                #expect(answer.status == 200, "\(path)")
                #expect(answer.headers["access-control-allow-origin"] == nil, "\(path)")
            }
            #expect(try await staff.get("/v1/changes").body.contains("--http-address"))
        }
    }

    @Test(arguments: ["/v1/movements", "/openapi.json"])
    func `the staff address compresses long replies, and answers a matching ETag with 304`(
        path: String
    ) async throws {
        try await withBothAddresses(.stocked()) { _, staff in
            let plain = try await staff.get(path)
            let packed = try await staff.get(path, headers: ["Accept-Encoding: gzip"])
            #expect(packed.headers["content-encoding"] == "gzip")
            #expect(packed.bytes.readableBytes < plain.bytes.readableBytes)
            let tag = try #require(plain.headers["etag"])
            let again = try await staff.get(path, headers: ["If-None-Match: \(tag)"])
            #expect(again.status == 304 && again.body.isEmpty)
        }
    }

    @Test func `with roles both addresses serve history and metrics by role`() async throws {
        let people = Staff(anonymous: .channel)
        try await withBothAddresses(.stocked(), authorizer: people.authorizer) { shop, staff in
            for server in [shop, staff] {
                #expect(try await server.get("/livez").status == 200)
                for path in Self.forStaff {
                    #expect(try await server.get(path).status == 401, "\(path)")
                    let allowed = try await server.get(path, headers: people.headers(.operator))
                    #expect(allowed.status == 200, "\(path)")
                }
                #expect(
                    try await server.get("/metrics", headers: people.headers(.store)).status == 403
                )
            }
        }
    }

    @Test func `without roles only the staff address shows an order whose id can be guessed`()
        async throws
    {
        var order = HoldTests.held()
        order.owner = Owner(kind: .customer, reference: "ana@example.com")
        let node = FakeNode()
        node.with { [order] in $0.books.reservation = order }
        try await withBothAddresses(node) { shop, staff in
            #expect(try await shop.get("/v1/reservations/\(order.id.text)").status == 200)
            order.id = "cart-17"
            node.with { [order] in $0.books.reservation = order }
            let path = "/v1/reservations/cart-17"
            let (hidden, shown) = (try await shop.get(path), try await staff.get(path))
            #expect(hidden.status == 404 && shown.body.contains("ana@example.com"))
        }
    }
}
