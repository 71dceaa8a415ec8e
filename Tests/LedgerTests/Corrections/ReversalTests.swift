import Testing

@testable import Ledger

/// Tests reversed deliveries, returns to suppliers, and changes of placed orders.
struct ReversalTests {
    private var scene = Scene.emptyShelves()

    @Test mutating func `units that never came leave at their cost, and are no shrinkage`() throws {
        scene.run(.bring(.line(10), for: 10_000))
        var delivery = Receive(lines: [.line(100)], costs: [.euros(cents: 150_000)])
        delivery.document = Reference(unchecked: "NF-8812")
        let entry = scene.entry(delivery.command)
        scene.run(.sell(.line(5)), .undo(90, entry: entry))
        #expect(try scene.books() == LevelBooks(onHand: 15, value: 18_750, costOfSales: 6_250))
        #expect(scene.total(.purchase) == 25_000)
        let row = try #require(scene.state.journal.last)
        #expect([row.reason?.text, row.document?.text] == ["REVERSAL:\(entry)", "NF-8812"])
        scene.expectRefused(.undo(11, entry: entry), .exceedsDelivered(.apple, allowed: 10, .piece))
        scene.expectRefused(.undo(1, entry: entry + 1), .deliveryNotFound(entry + 1))
        scene.run(ReverseDelivery(entry: entry, location: .north).command)
        #expect(try scene.books() == LevelBooks(onHand: 5, value: 5_000, costOfSales: 5_000))
        try scene.expectSoundRecords()
    }

    @Test mutating func `a reversal needs the units on hand, and a return needs them free`() throws
    {
        let entry = scene.entry(.bring(.line(10), for: 100))
        scene.run(.sell(.line(3)), .reserve(.first, .line(5)))
        #expect(scene.send(.undo(8, entry: entry)).outcome.refusal?.reason == .insufficientStock)
        #expect(scene.send(.undo(3, isReturn: true)).outcome.refusal?.reason == .insufficientStock)
        #expect(
            scene.send(.undo(0, rejected: 1, entry: entry)).outcome.refusal?.reason
                == .exceedsUnavailable
        )
        scene.run(.undo(2, isReturn: true), .undo(1, entry: entry))
        #expect(scene.state.storeRecords(.oversold).count == 1)
        #expect(try scene.books() == LevelBooks(onHand: 4, value: 40, costOfSales: 30))
        try scene.expectSoundRecords()
    }

    @Test mutating func `an order expects reversed units again, unless it was closed by hand`()
        throws
    {
        scene.run(.buy(100, cost: 1_000), .deliver(120), .undo(110, order: .one))
        #expect(try scene.terms() == [100, 0, 10, 0, 0, 90])
        #expect(try scene.books() == LevelBooks(onHand: 10, incoming: 90, value: 100))
        scene.run(.deliver(40, closes: true), .undo(30, order: .one))
        #expect(try scene.terms() == [100, 0, 20, 0, 80, 0])
        #expect(try scene.purchase().state == .closed)
        try scene.expectSoundRecords()
    }

    @Test mutating func `a replacement for returned goods costs nothing more`() throws {
        scene.run(
            BookInvoice("k", order: nil, InvoiceLine(sku: .apple, quantity: 9, cost: 1_000)).command
        )
        scene.run(.deliver(7, rejected: 2), .undo(0, rejected: 2, order: .one, isReturn: true))
        #expect(try scene.books() == LevelBooks(onHand: 7, value: 778))
        #expect(try scene.purchase().state == .closed)
        scene.run(.act(.reopen))
        #expect(scene.level().incoming == 2)
        scene.run(.deliver(2))
        #expect(try scene.books() == LevelBooks(onHand: 9, value: 1_000))
        #expect(scene.send(.act(.reopen)).outcome.refusal?.reason == .malformed)
        let surplus = [PurchaseLine(sku: .apple, quantity: 3)]
        scene.run(UpdatePurchaseOrder(order: .one, lines: surplus, action: .reopen).command)
        #expect(try scene.terms() == [9, 5, 9, 2, 0, 3])
        try scene.expectSoundRecords()
    }

    @Test mutating func `a placed order can be edited, but not below what has arrived`() throws {
        func edit(_ lines: PurchaseLine...) -> Command {
            UpdatePurchaseOrder(order: .one, lines: lines).command
        }
        scene.run(.buy(10, cost: 500), .deliver(4))
        scene.run(
            edit(
                PurchaseLine(sku: .apple, quantity: 20),
                PurchaseLine(sku: .pear, quantity: 5, cost: 7)
            )
        )
        #expect(try scene.purchase().lines.map(\.cost) == [1_000, 7])
        #expect([scene.level().incoming, scene.level(.pear).incoming] == [16, 5])
        #expect(
            scene.send(edit(PurchaseLine(sku: .apple, quantity: 3))).outcome.refusal?.reason
                == .malformed
        )
        scene.run(edit(PurchaseLine(sku: .apple, quantity: 6, cost: 600)))
        #expect(try scene.purchase().lines.map(\.sku) == [.apple])
        #expect(try scene.books() == LevelBooks(onHand: 4, incoming: 2, value: 400))
        #expect(scene.level(.pear).incoming == 0)
        try scene.expectSoundRecords()
    }
}
