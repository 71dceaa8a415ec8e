import Ledger
import Testing

@testable import LedgerDatabase

/// Tests that the database's tables follow an order that opens again after it had closed.
struct ReopenedOrderTests {
    @Test func `a recipient's retention starts anew when a voided order closes again`() throws {
        var shop = try OrderShop()
        func due(by time: LogTime) throws -> [ReservationID] {
            try shop.twin.settle()
            return try shop.reader.recipientsDue(closedBy: time, limit: 9)
        }
        try shop.order(1)
        try shop.complete(1)
        let firstClosed = shop.twin.state.header.logTime
        #expect(try due(by: firstClosed) == [OrderShop.id(1)])
        try shop.pass(days: 2)
        let lines = OrderShop.lines.map {
            ReturnLine(sku: $0.sku, soldAt: $0.location, quantity: 1)
        }
        try shop.send(
            ReturnGoods(origin: .reservation(OrderShop.id(1)), lines: lines, voids: true).command
        )
        #expect(try due(by: shop.twin.state.header.logTime) == [])
        try shop.twin.settle()
        try shop.verify()
        try shop.fulfill(1)
        #expect(try due(by: firstClosed) == [])
        #expect(try due(by: shop.twin.state.header.logTime) == [OrderShop.id(1)])
    }

    @Test(arguments: [0, 20])
    func
        `an order that was booked as cancelled opens with a later revision, even once it is retired`(
            days: Int
        ) throws
    {
        var shop = try OrderShop()
        var order = BookPaidOrder(
            source: Reference(unchecked: "shop"),
            number: Reference(unchecked: "7"),
            lines: OrderShop.lines.map {
                OrderLine(sku: $0.sku, location: $0.location, quantity: 1, price: OrderShop.price)
            },
            payment: nil,
            revision: 1,
            isCancelled: true
        )
        try shop.send(.setRetention(SetRetention(days: 8)))
        try shop.send(order.command)
        try shop.pass(days: days)
        try shop.twin.settle()
        try shop.verify()
        (order.revision, order.isCancelled) = (2, false)
        try shop.send(order.command)
        try shop.twin.crash()
        try shop.send(Fulfill(reservation: order.reservation).command)
        try shop.twin.settle()
        try shop.verify()
    }
}
