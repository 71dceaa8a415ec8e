import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests how the lists for staff show requests, moves and orders at risk.
struct RoutedOrderListTests {
    private static let north = OrderShop.place
    private static let south = LocationID(unchecked: "south")
    private static let pickUp = Recipient(name: "Ana", contact: "ana@example.com")

    private var shop: OrderShop

    init() throws {
        shop = try OrderShop()
        try shop.send(.upsertLocation(UpsertLocation(id: Self.south, name: "South")))
        try shop.send(.receive(Receive(lines: Self.lamps(3, at: Self.south))))
    }

    private static func lamps(_ quantity: Quantity, at location: LocationID) -> [StockLine] {
        [StockLine(sku: OrderShop.lamp, location: location, quantity: quantity)]
    }

    private mutating func order(_ customer: Int, at location: LocationID) throws {
        let id = OrderShop.id(customer)
        let hold = Reserve(
            reservation: id,
            owner: Owner(kind: .customer, reference: Reference(to: id)),
            lines: Self.lamps(1, at: location),
            ttl: .init(60_000),
            mayRequest: true
        )
        try shop.send(.reserve(hold))
        try shop.send(.confirm(Confirm(reservation: id, recipient: Self.pickUp)))
    }

    private mutating func listed(
        _ selection: OrderList.Selection,
        at location: LocationID? = nil
    ) throws -> [String] {
        try shop.twin.settle()
        let request = PageRequest(scope: location.map { [$0] }, size: 2)
        return try shop.reader.all(OrderList(selection), request).map(\.order.id.text)
    }

    @Test mutating func `a pick-up stays in its store's list from the request to the arrival`()
        throws
    {
        let shelf = [ItemLine(sku: OrderShop.lamp, quantity: 100_000)]
        try shop.send(.grantAllotment(GrantAllotment(location: Self.north, epoch: 1, lines: shelf)))
        try order(1, at: Self.north)
        try order(2, at: Self.south)
        #expect(try listed(.open) == ["order-1", "order-2"])
        #expect(try listed(.only(.waiting), at: Self.north) == ["order-1"])
        #expect(try listed(.only(.toSend)) == [])
        let exported = try CustomerFinder(shop.reader).orders(of: .contact(Self.pickUp.contact)).0
        #expect(exported.map(\.state) == [.requested, .confirmed])

        let id = OrderShop.id(1)
        try shop.send(.decideOrder(DecideOrder(reservation: id)))
        #expect(try listed(.only(.waiting)) == [])
        for location in [Self.north, Self.south] {
            #expect(try listed(.only(.toSend), at: location) == ["order-1"])
        }

        let arrival = MoveOrder(reservation: id, destination: Self.north, bringsGoods: true)
        try shop.send(.moveOrder(arrival))
        #expect(try listed(.only(.toSend)) == [])
        #expect(try listed(.open, at: Self.north) == ["order-1"])
        #expect(try listed(.open, at: Self.south) == ["order-2"])
    }

    @Test mutating func `an order whose goods weren't found is at risk until it moves`() throws {
        try order(1, at: Self.south)
        try order(2, at: Self.south)
        let id = OrderShop.id(1)
        let missing = ReportMissing(reservation: id, lines: Self.lamps(1, at: Self.south))
        try shop.send(.reportMissing(missing))
        #expect(try listed(.only(.atRisk)) == ["order-1"])
        #expect(try SaleFinder(shop.reader).findOrder(id.text).0?.isAtRisk == true)
        try shop.send(.moveOrder(MoveOrder(reservation: id, destination: Self.north)))
        #expect(try listed(.only(.atRisk)) == [])
        #expect(try listed(.open, at: Self.north) == ["order-1"])
    }

    @Test mutating func `a conflict names its orders, of which the newest are at risk`() throws {
        for customer in 1...3 { try order(customer, at: Self.south) }
        let line = OrderLine(
            sku: OrderShop.lamp,
            location: Self.south,
            quantity: 1,
            price: OrderShop.price
        )
        let number = Reference(unchecked: "M-1")
        let paid = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: number,
            lines: [line],
            payment: number
        )
        try shop.send(.bookPaidOrder(paid))
        #expect(try listed(.only(.atRisk)) == ["market:M-1"])
        let named = try #require(try shop.reader.all(ConflictList()).first).orders
        #expect(named.map(\.id.text) == ["market:M-1", "order-3", "order-2", "order-1"])
        #expect(named.map(\.isAtRisk) == [true, false, false, false])
        #expect(named.first?.number == number)
    }
}
