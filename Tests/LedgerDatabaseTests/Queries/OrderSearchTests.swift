import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests how staff find orders: by a number in any spelling, by name and by contact.
struct OrderSearchTests {
    private static let ana = Recipient(name: "Ana Conceição d’Ávila", contact: "(011) 98765-4321")
    private static let rui = Recipient(name: "Rui Santana", contact: "Rui.S@Example.com")

    private func book(_ number: String, in shop: inout OrderShop) throws {
        let line = OrderLine(
            sku: OrderShop.lamp,
            location: OrderShop.place,
            quantity: 1,
            price: OrderShop.price
        )
        let order = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: Reference(unchecked: number),
            lines: [line],
            payment: Reference(unchecked: "paid")
        )
        try shop.send(.bookPaidOrder(order))
        try shop.twin.settle()
    }

    private func search(
        _ text: String,
        in shop: OrderShop,
        _ request: PageRequest = PageRequest(size: 100)
    ) throws -> [String] {
        try shop.reader.all(OrderSearch(text), request).map(\.order.id.text)
    }

    @Test func `every spelling of a number finds its order, also in a volume`() throws {
        var shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 8)))
        try book("W1042", in: &shop)
        try shop.send(.fulfill(Fulfill(reservation: ReservationID(unchecked: "market:W1042"))))
        for days in [0, 80] {
            try shop.pass(days: days)
            let finder = SaleFinder(shop.reader)
            for text in [
                "W1042", "w1042", "W-1042", "#1042", "#w1042", "1042", " 1042\n", "w 1042",
            ] {
                #expect(try finder.find(text).0?.order?.id.text == "market:W1042", "\(text)")
                #expect(try finder.findOrder(text).0?.id.text == "market:W1042", "\(text)")
                #expect(try search(text, in: shop) == ["market:W1042"], "\(text)")
            }
            for text in ["104", "W10420", "X1042", "#", "W"] {
                #expect(try finder.find(text).0 == nil, "\(text)")
            }
        }
        #expect(try shop.reader.rows.cut().sequence > 0)
    }

    @Test func `an exact number wins, and a spelling of two numbers finds neither`() throws {
        var shop = try OrderShop()
        try book("W77", in: &shop)
        try book("#77", in: &shop)
        let finder = SaleFinder(shop.reader)
        #expect(try finder.find("#77").0?.order?.id.text == "market:#77")
        #expect(try finder.find("w77").0?.order?.id.text == "market:W77")
        let reason = "is the number of 2 orders; use one of these ids: market:#77, market:W77"
        #expect(throws: LedgerQueryError.malformed(field: "number", reason: reason)) {
            try finder.find("77")
        }
        #expect(try search("77", in: shop).sorted() == ["market:#77", "market:W77"])
        try shop.sell(receipt: "77")
        try shop.twin.settle()
        guard case .sale(let sale)? = try finder.find("77").0 else {
            Issue.record("the receipt's own number must find its sale")
            return
        }
        #expect(sale.id.text == "sale-77")
    }

    @Test func `an erasure takes only the exact number`() throws {
        var shop = try OrderShop()
        try shop.order(1)
        try shop.twin.settle()
        let number = try #require(
            try SaleFinder(shop.reader).findOrder("order-1").0?.orderReference
        )
        let finder = CustomerFinder(shop.reader)
        #expect(try finder.orderIDs(of: .order(number.text)).0 == [OrderShop.id(1)])
        #expect(try finder.orderIDs(of: .order(number.text.lowercased())).0 == [])
    }

    @Test func `an erasure takes a whole contact in any spelling, and no other`() throws {
        var shop = try OrderShop()
        let contacts = [
            "Rui.S@Example.com", "rui.s@example.com\u{A0}", "ruis@example.com", "(011) 98765-4321",
            "ZÉ@example.com", "ze\u{301}@example.com", "ze@example.com",
        ]
        for (number, contact) in zip(1..., contacts) {
            try shop.order(number, for: Recipient(name: "Somebody", contact: contact))
        }
        try shop.twin.settle()
        let owners = [
            " RUI.s@example.com": [1, 2], "011987654321": [4], "98765-4321": [],
            "zé@example.com": [5, 6], "ZE\u{301}@example.com": [5, 6], "ze@example.com": [7],
        ]
        for (contact, numbers) in owners {
            let found = try CustomerFinder(shop.reader).orderIDs(of: .contact(contact)).0
            #expect(found == numbers.map { OrderShop.id($0) }, "\(contact)")
        }
    }

    @Test func `names and contacts match whatever their case, accents and punctuation`() throws {
        var shop = try OrderShop()
        try shop.order(1, for: Self.ana)
        try shop.order(2, for: Self.rui)
        try shop.twin.settle()
        let ofAna = [
            "ana", "CONCEICAO", "avila ana", "d'Ávi", "conceic\u{327}a\u{303}o", "98765 4321",
            "4321", "+55 11 98765-4321",
        ]
        for text in ofAna { #expect(try search(text, in: shop) == ["order-1"], "\(text)") }
        for text in [" rui  sant ", "rui.s@example.COM", "@example"] {
            #expect(try search(text, in: shop) == ["order-2"], "\(text)")
        }
        for text in ["ana rui", "321", "98765-4322", "%", "----"] {
            #expect(try search(text, in: shop) == [], "\(text)")
        }
        for text in ["", "  ", String(repeating: "a", count: 513)] {
            #expect(throws: LedgerQueryError.self) { try search(text, in: shop) }
        }
    }

    @Test func `open orders come first, and neither erased nor other stores' orders are found`()
        throws
    {
        var shop = try OrderShop()
        let south = LocationID(unchecked: "south")
        try shop.send(.upsertLocation(UpsertLocation(id: south, name: "South")))
        for customer in 1...4 { try shop.order(customer, for: Self.ana) }
        try shop.fulfill(4)
        try shop.erase([2])
        try shop.twin.settle()
        let own = PageRequest(scope: [OrderShop.place], size: 1)
        #expect(try search("ana", in: shop, own) == ["order-3", "order-1", "order-4"])
        #expect(try search("ana", in: shop, PageRequest(scope: [south], size: 1)) == [])
        let tokens = try ["ana", "4321"].map {
            try shop.reader.page(of: OrderSearch($0), own).page.nextPageToken
        }
        #expect(tokens[0] != nil && tokens[0] == tokens[1], "a token must not depend on the text")
    }
}
