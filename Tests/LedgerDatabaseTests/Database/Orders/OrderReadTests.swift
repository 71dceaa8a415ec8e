import Ledger
import SQLiteSupport
import Testing

@testable import LedgerDatabase

/// Tests the reads behind finding sales, expiring orders and showing locations.
struct OrderReadTests {
    @Test
    func `an order is overdue until it is paid, handed over or cancelled`() throws {
        var shop = try OrderShop()
        try shop.order(0)
        try shop.send(.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 60, recipientDays: 30)))
        for customer in 1...5 { try shop.order(customer) }
        try shop.send(
            .markPaid(MarkPaid(reservation: OrderShop.id(1), payment: .init(unchecked: "p")))
        )
        try shop.fulfill(2)
        try shop.send(.release(Release(reservation: OrderShop.id(3), force: true)))
        try shop.twin.settle()
        let later = shop.now.advanced(by: .days(1))
        #expect(try shop.reader.orderPolicy() == OrderPolicy(unpaidMinutes: 60, recipientDays: 30))
        #expect(try shop.reader.overdueOrders(at: shop.now, limit: 9) == [])
        #expect(try shop.reader.overdueOrders(at: later, limit: 9) == [4, 5].map(OrderShop.id))
        #expect(try shop.reader.overdueOrders(at: later, limit: 1) == [OrderShop.id(4)])
        #expect(try shop.reader.recipientsDue(closedBy: shop.now, limit: 9) == [])
        #expect(
            try shop.reader.recipientsDue(closedBy: later, limit: 9) == [2, 3].map(OrderShop.id)
        )
        try shop.erase([2])
        try shop.twin.settle()
        #expect(try shop.reader.recipientsDue(closedBy: later, limit: 9) == [OrderShop.id(3)])
        try shop.verify()
    }

    @Test
    func `a receipt number finds its sale and refund, in the database and in volumes`() throws {
        var shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 8)))
        for number in 1...3 { try shop.sell(receipt: "north-\(number)") }
        // An exchange has one receipt for a return and a sale.
        let back = ReturnGoods(
            origin: .sale(SaleID(unchecked: "sale-north-1")),
            lines: [ReturnLine(sku: OrderShop.lamp, soldAt: OrderShop.place, quantity: 1)],
            returnID: Reference(unchecked: "return-1"),
            refund: OrderShop.payment("north-3")
        )
        try shop.send(.returnGoods(back))
        for days in [0, 10] {
            try shop.pass(days: days)
            func kinds(_ receipt: String, limit: Int = 9) throws -> [JournalRow.Kind] {
                try shop.reader.rows(withReceipt: .init(unchecked: receipt), limit: limit).map(
                    \.kind
                )
            }
            #expect(try kinds("north-1") == [.sell])
            #expect(try kinds("north-3") == [.returnGoods, .sell])
            #expect(try kinds("north-3", limit: 1) == [.returnGoods])
            #expect(try kinds("north-4") == [])
            try shop.verify()
        }
        #expect(try shop.reader.rows.cut().sequence > 0)
    }

    @Test
    func `an order that was paid elsewhere is stored, found by its number and archived`() throws {
        var shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 8)))
        let line = OrderLine(
            sku: OrderShop.lamp,
            location: OrderShop.place,
            quantity: 2,
            price: OrderShop.price
        )
        let book = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: Reference(unchecked: "M-7"),
            lines: [line],
            payment: Reference(unchecked: "p"),
            recipient: OrderShop.recipient(7)
        )
        try shop.send(.bookPaidOrder(book))
        try shop.pass(days: 10)
        try shop.verify()
        try shop.twin.crash()
        try shop.send(.fulfill(Fulfill(reservation: book.reservation)))
        try shop.pass(days: 10)
        try shop.verify()
        #expect(try shop.orders(ofContact: 7) == [book.reservation])
        let row = try shop.reader.snapshot { (reader) throws(DatabaseError) in
            try reader.newestRow(
                IndexTermRange(IndexTerm(hash: reader.hasher.hash(book.number))),
                before: shop.twin.memory.header.journalSequence + 1
            ) { $0.kind == .bookPaidOrder }
        }
        #expect(row?.reservation?.id == book.reservation)
    }

    @Test
    func `a location's address and hours are stored, and can be cleared`() throws {
        var shop = try OrderShop()
        for (address, hours) in [("Rua Augusta 1", "Mo-Fr 09:00-19:00"), ("", "24/7")] {
            var edit = UpsertLocation(
                id: OrderShop.place,
                name: "",
                fields: [.address, .openingHours]
            )
            (edit.address, edit.openingHours) = (address, hours)
            try shop.send(.upsertLocation(edit))
            try shop.twin.settle()
            let stored = try shop.reader.location(OrderShop.place)?.location
            #expect(
                [stored?.address, stored?.openingHours, stored?.name] == [address, hours, "North"]
            )
            try shop.verify()
        }
    }
}
