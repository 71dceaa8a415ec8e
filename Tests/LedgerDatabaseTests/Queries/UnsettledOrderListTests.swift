import LedgerVerify
import SQLiteSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests the lists of orders with money due or owed.
struct UnsettledOrderListTests {
    private var shop: OrderShop

    /// Hands orders 1 to 3 over unpaid, cancels the paid order 4, and leaves order 5 open.
    init() throws {
        shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 30)))
        for customer in 1...5 { try shop.order(customer) }
        for customer in 1...3 { try shop.fulfill(customer) }
        try shop.send(Self.payment(4))
        try shop.send(.release(Release(reservation: OrderShop.id(4), force: true)))
    }

    private static func payment(_ customer: Int) -> Command {
        .markPaid(MarkPaid(reservation: OrderShop.id(customer), payment: .init(unchecked: "pi")))
    }

    private mutating func listed(_ filter: OrderList.Filter) throws -> [String] {
        try shop.twin.settle()
        return try shop.reader.all(OrderList(.only(filter)), PageRequest(size: 2))
            .map(\.order.id.text)
    }

    @Test mutating func `closed orders stay listed beyond the retention, until they are settled`()
        async throws
    {
        try shop.pass(days: 40)
        try shop.pass(days: 40)
        try await shop.runThreads()
        #expect(try shop.reader.rows.cut().sequence > 0)
        #expect(try listed(.due) == ["order-1", "order-2", "order-3"])
        #expect(try listed(.owed) == ["order-4"])
        try shop.verify()
        let refund = RefundOrder(reservation: OrderShop.id(4), refundID: .init(unchecked: "re"))
        try shop.send(.batch(Batch(commands: [Self.payment(1), .refundOrder(refund)])))
        try shop.send(.waiveBalance(WaiveBalance(reservation: OrderShop.id(3))))
        #expect(try listed(.due) == ["order-2"])
        #expect(try listed(.owed) == [])
        try shop.verify()
    }

    @Test(arguments: [
        "DELETE FROM unsettled_order WHERE is_owed", "UPDATE unsettled_order SET is_due = 1",
        "INSERT INTO unsettled_order VALUES (1, 1, 0)",
    ])
    mutating func `verification finds damage in the list`(damage: String) throws {
        try shop.twin.settle()
        try shop.verify()
        try shop.twin.writer.connection.execute(damage)
        #expect(try shop.reader.verify().violationCount == 1)
    }
}
