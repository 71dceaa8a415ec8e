import Testing

@testable import Ledger

/// Tests invoices that follow their goods, price a part of an order, or are taken back.
struct LateInvoiceTests {
    private var scene = Scene.emptyShelves()

    private static func line(
        _ quantity: Quantity,
        _ sku: SKU = .apple,
        for cost: Int64,
        code: String = ""
    ) -> InvoiceLine {
        InvoiceLine(
            sku: sku,
            quantity: quantity,
            cost: cost,
            code: code,
            packSize: code.isEmpty ? 0 : 6
        )
    }

    @Test mutating func `an invoice that follows its goods corrects value and cost of sales`()
        throws
    {
        scene.run(.buy(24, cost: 20_000), .deliver(24), .sell(.line(6)))
        scene.run(BookInvoice("k", Self.line(24, for: 25_200)).command)
        #expect(try scene.books() == LevelBooks(onHand: 18, value: 18_900, costOfSales: 6_300))
        #expect(scene.send(.recost(1, at: 5, order: .one)).outcome.refusal?.reason == .malformed)
        scene.run(.takeBack("k"))
        #expect(try scene.books() == LevelBooks(onHand: 18, value: 15_000, costOfSales: 5_000))
        scene.expectRefused(.takeBack("k"), .invoiceNotFound(InvoiceKey(unchecked: "k")))
        try scene.expectSoundRecords()
    }

    @Test mutating func `an invoice for a part of an order prices only that part`() throws {
        scene.run(
            .buy(100, cost: 100_000),
            BookInvoice("free", Self.line(10, for: 0)).command,
            .deliver(100)
        )
        #expect(try scene.books().value == 90_000)
        scene.run(BookInvoice("rest", Self.line(90, for: 99_000)).command)
        #expect(try scene.books().value == 99_000)
    }

    @Test
    mutating func `an invoice that is taken back forgets what it taught, and can be booked again`()
        throws
    {
        let listed = scene.supplierItems
        scene.run(
            BookInvoice("k", order: nil, Self.line(24, .pear, for: 240, code: "A 12")).command,
            .takeBack("k")
        )
        #expect(scene.supplierItems == listed)
        #expect(try scene.purchase().state == .cancelled)
        scene.run(BookInvoice("k", order: nil, Self.line(24, for: 480, code: "A 12")).command)
        #expect([scene.level().incoming, scene.level(.pear).incoming] == [24, 0])
        #expect(
            scene.supplierItems == [
                SupplierItem(sku: .apple, code: "A 12", packSize: 6, packCost: 120)
            ]
        )
        try scene.expectSoundRecords()
    }

    @Test
    mutating func `taking back an invoice keeps later edits, and raises the supplier's version`()
        throws
    {
        scene.run(BookInvoice("k", order: nil, Self.line(6, for: 60, code: "A 6")).command)
        let edit = SupplierItemEdit(sku: .apple, entry: "A 12", packCost: 150)
        scene.run(SetSupplier(supplier: .farm, edits: [edit]).command, .takeBack("k"))
        #expect(
            scene.supplierItems == [
                SupplierItem(sku: .apple, code: "A 12", packSize: 12, packCost: 150)
            ]
        )
        scene.expectRefused(
            SetSupplier(supplier: .farm, leadDays: 1, expectedVersion: 3).command,
            .versionMismatch(current: 4)
        )
    }

    @Test mutating func `taking back restores a draft, a surplus and cancelled units`() throws {
        var invoice = BookInvoice("k", Self.line(4, for: 40), Self.line(3, .pear, for: 9))
        invoice.isFinal = true
        scene.run(.buy(10, isPlaced: false))
        let draft = try scene.purchase()
        scene.run(invoice.command, .takeBack("k"))
        #expect(try scene.purchase().lines == draft.lines)
        #expect(try scene.purchase().state == .draft)
        #expect([scene.level().incoming, scene.level(.pear).incoming] == [0, 0])
        try scene.expectSoundRecords()
    }

    @Test
    mutating func `the rest of an invoice's own order is expected again with the right invoice`()
        throws
    {
        scene.run(
            BookInvoice("k", order: nil, Self.line(24, for: 24)).command,
            .deliver(10),
            .takeBack("k")
        )
        #expect(try scene.books() == LevelBooks(onHand: 10, value: 10))
        scene.run(BookInvoice("k", Self.line(24, for: 240)).command)
        #expect(try scene.books() == LevelBooks(onHand: 10, incoming: 14, value: 100))
        try scene.expectSoundRecords()
    }

    @Test
    mutating func `the reversed goods of an invoice that was taken back are not expected again`()
        throws
    {
        scene.run(
            BookInvoice("k", order: nil, Self.line(240, for: 240)).command,
            .deliver(240),
            .takeBack("k")
        )
        scene.run(BookInvoice("k", Self.line(24, for: 240)).command, .undo(216, order: .one))
        #expect(try scene.books() == LevelBooks(onHand: 24, value: 240))
        scene.run(.takeBack("k"), .undo(24, order: .one))
        #expect(try scene.books() == LevelBooks(onHand: 0))
        #expect(try scene.purchase().state == .cancelled)
        try scene.expectSoundRecords()
    }

    @Test mutating func `an invoice takes over a delivery that came without an order`() throws {
        let entry = scene.entry(.bring(.line(10), for: 100))
        var invoice = BookInvoice("k", order: nil, Self.line(12, for: 240))
        invoice.entries = [entry]
        scene.run(.sell(.line(5)), invoice.command)
        #expect(
            try scene.books() == LevelBooks(onHand: 5, incoming: 2, value: 100, costOfSales: 100)
        )
        let whole = ReverseDelivery(entry: entry, location: .north).command
        for command in [.undo(1, entry: entry), whole, .recost(1, at: 5, entry: entry)] {
            let refusal = try #require(scene.send(command).outcome.refusal)
            #expect("\(refusal)".contains("purchase order PO1"))
        }
        scene.run(.takeBack("k"))
        #expect(try scene.books() == LevelBooks(onHand: 5, value: 50, costOfSales: 50))
        #expect(scene.send(invoice.command).outcome.refusal?.reason == .malformed)
        try scene.expectSoundRecords()
    }

    @Test mutating func `a code that stood for two items is not learned again`() {
        let both = BookInvoice(
            "k",
            order: nil,
            Self.line(6, for: 6, code: "X"),
            Self.line(6, .pear, for: 6, code: "X")
        )
        scene.run(
            both.command,
            BookInvoice("l", order: nil, Self.line(6, .pear, for: 6, code: "X")).command
        )
        #expect(scene.supplierItems.map(\.code) == ["", "A 12", ""])
    }

    @Test
    mutating func `the only invoice that an older release booked to an order can be taken back`()
        throws
    {
        scene.featureVersion = .thirdRelease
        scene.run(
            .buy(10, cost: 100),
            BookInvoice("k", Self.line(10, for: 200)).command,
            .deliver(4)
        )
        scene.featureVersion = .newest
        scene.run(.deliver(1))
        #expect(try scene.books().value == 100)
        scene.run(.takeBack("k"))
        #expect(try scene.books() == LevelBooks(onHand: 5, incoming: 5, value: 50))
        try scene.expectSoundRecords()
    }
}
