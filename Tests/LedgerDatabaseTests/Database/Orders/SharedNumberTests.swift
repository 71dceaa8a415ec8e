import LedgerQueries
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Tests that a number is refused for a second order, and that a shared number is never resolved by guessing.
struct SharedNumberTests {
    private static let number = Reference(unchecked: "A-1")

    private func confirm(_ customer: Int, in shop: inout OrderShop) throws {
        let id = OrderShop.id(customer)
        let owner = Owner(kind: .customer, reference: Reference(to: id))
        let hold = Reserve(
            reservation: id,
            owner: owner,
            lines: OrderShop.lines,
            ttl: .init(60_000)
        )
        try shop.send(.reserve(hold))
        let recipient = OrderShop.recipient(customer)
        try shop.send(.confirm(Confirm(reservation: id, order: Self.number, recipient: recipient)))
    }

    private func expectRefusedLookups(_ shop: OrderShop, ids: String) {
        let (sales, customers) = (SaleFinder(shop.reader), CustomerFinder(shop.reader))
        let reason = "is the number of 2 orders; use one of these ids: \(ids)"
        let error = LedgerQueryError.malformed(field: "number", reason: reason)
        #expect(throws: error) { try sales.find("A-1") }
        #expect(throws: error) { try sales.findOrder("A-1") }
        #expect(throws: LedgerQueryError.self) { try customers.orders(of: .order("A-1")) }
        #expect(throws: LedgerQueryError.self) { try customers.orderIDs(of: .order("A-1")) }
    }

    @Test func `a number is taken before and after its row is written, and after a restart`() throws
    {
        var shop = try OrderShop()
        try confirm(1, in: &shop)
        let steps: [(inout Twin) throws -> Void] = [
            { _ in }, { $0.seal() }, { try $0.settle() }, { try $0.crash() },
        ]
        for step in steps {
            try step(&shop.twin)
            #expect(try shop.twin.state.orders(numbered: Self.number) == [OrderShop.id(1)])
        }
    }

    @Test func `a number of two sources finds neither order, and each id finds its own`() throws {
        var shop = try OrderShop()
        try confirm(1, in: &shop)
        let line = OrderLine(
            sku: OrderShop.lamp,
            location: OrderShop.place,
            quantity: 1,
            price: OrderShop.price
        )
        let paid = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: Self.number,
            lines: [line],
            payment: Self.number
        )
        try shop.send(.bookPaidOrder(paid))
        try shop.twin.settle()
        expectRefusedLookups(shop, ids: "market:A-1, order-1")
        for id in ["market:A-1", "order-1"] {
            #expect(try SaleFinder(shop.reader).findOrder(id).0?.id.text == id)
        }
    }

    @Test func `erasing one of two old orders doesn't make their number name the other`() throws {
        var shop = try OrderShop(featureVersion: .thirdRelease)
        try confirm(1, in: &shop)
        try confirm(2, in: &shop)
        try shop.erase([1])
        try shop.twin.settle()
        expectRefusedLookups(shop, ids: "order-1, order-2")
    }

    @Test func `a retired order frees its number, and still counts in lookups`() throws {
        var shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 8)))
        try confirm(1, in: &shop)
        try shop.complete(1)
        try shop.pass(days: 10)
        #expect(try shop.twin.state.orders(numbered: Self.number) == [])
        try confirm(2, in: &shop)
        try shop.twin.settle()
        expectRefusedLookups(shop, ids: "order-1, order-2")
    }

    @Test func `a receipt number that two sales have finds neither`() throws {
        var shop = try OrderShop()
        try shop.sell(receipt: "7")
        try shop.sell(receipt: "7", id: "other")
        try shop.twin.settle()
        let reason = "is the number of 2 receipts; use one of these ids: other, sale-7"
        #expect(throws: LedgerQueryError.malformed(field: "number", reason: reason)) {
            try SaleFinder(shop.reader).find("7")
        }
    }
}
