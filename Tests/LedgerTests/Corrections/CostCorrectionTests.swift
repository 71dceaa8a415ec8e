import Testing

@testable import Ledger

/// Tests corrected costs, last known costs, and the currency of costs.
struct CostCorrectionTests {
    private var scene = Scene.emptyShelves()

    @Test
    mutating func `a correction follows the goods to other locations, transit, sales and losses`()
        throws
    {
        scene.run(.bring(.line(30, at: .south), for: 3_000), .buy(20, cost: 200), .deliver(20))
        scene.run(.sell(.line(2)), .mark(.line(1)), .writeOff(.line(1)))
        scene.run(
            .create(.of(14)),
            .ship(),
            .arrive(.haul, .of(10, lost: 1)),
            .sell(.line(4, at: .south))
        )
        scene.run(.recost(1, at: 100, order: .one))
        #expect(try scene.books().money == [300, 0, 200, 100])
        #expect(try scene.books(at: .south).money == [3_600, 300, 400, 100])
        #expect(try scene.purchase().totalCost == 2_000)
        scene.run(.arrive())
        #expect(try scene.books(at: .south).value == 3_900)
        try scene.expectSoundRecords()
    }

    @Test mutating func `a correction after a return to the supplier invents no cost of sales`()
        throws
    {
        let entry = scene.entry(.bring(.line(10), for: 500_000))
        scene.run(.create(.of(4)), .ship(), .arrive(), .undo(3, entry: entry, isReturn: true))
        scene.run(.recost(1, at: 5_000, entry: entry))
        #expect(try scene.books().money == [15_000, 0, 0, 0])
        #expect(try scene.books(at: .south).money == [20_000, 0, 0, 0])
    }

    @Test(
        arguments: [(0, 0, 2), (10, 0, 2), (10, 10, 2), (0, 0, 10), (0, 10, 10)]
            as [(Quantity, Quantity, Quantity)],
        [50, 50_000] as [Int64]
    )
    mutating func `goods that were sold at a wrong cost come back at the corrected one`(
        units: (before: Quantity, after: Quantity, sold: Quantity),
        typed: Int64
    ) throws {
        if units.before > 0 { scene.run(.bring(.line(units.before), for: units.before * 5_000)) }
        let entry = scene.entry(.bring(.line(10), for: 10 * typed))
        scene.run(.sell(as: .sale, .line(units.sold)))
        if units.after > 0 { scene.run(.bring(.line(units.after), for: units.after * 5_000)) }
        scene.run(.recost(1, at: 2_500, entry: entry), .recost(1, at: 5_000, entry: entry))
        scene.run(.back(.back(1)), .back(.back(units.sold - 1)))
        let all = units.before + 10 + units.after
        #expect(try scene.books() == LevelBooks(onHand: all, value: all * 5_000))
        try scene.expectSoundRecords()
    }

    @Test mutating func `goods that were sold before a wrong delivery come back at their own cost`()
        throws
    {
        scene.run(.bring(.line(10), for: 400), .sell(as: .sale, .line(2)))
        let entry = scene.entry(.bring(.line(10), for: 5_000))
        scene.run(.sell(.line(9)), .recost(1, at: 50, entry: entry), .back(.back(2)))
        #expect(try scene.books() == LevelBooks(onHand: 11, value: 490, costOfSales: 410))
    }

    @Test mutating func `an opening cost is corrected as an opening cost`() throws {
        let line = SetOpeningCost.Line(sku: .apple, location: .north, cost: .euros(cents: 9))
        scene.run(.receive(.line(10)))
        let entry = scene.entry(SetOpeningCost(lines: [line]).command)
        scene.run(.sell(.line(2)), .recost(1, at: 90, entry: entry))
        #expect(try scene.books().money == [720, 0, 180, 0])
        #expect([scene.total(.opening), scene.total(.purchase)] == [900, 0])
        scene.expectRefused(.undo(1, entry: entry), .deliveryNotFound(entry))
        try scene.expectSoundRecords()
    }

    @Test mutating func `a delivery that had no cost gets one wherever its units are`() throws {
        let entry = scene.entry(.receive(.line(10)))
        scene.run(.create(.of(4)), .ship(), .arrive(), .recost(10, at: 50, entry: entry))
        #expect(try [scene.books().value, scene.books(at: .south).value] == [30, 20])
        try scene.expectSoundRecords()
    }

    @Test mutating func `a delivery from before this release is corrected at its level`() throws {
        scene.featureVersion = .thirdRelease
        scene.run(.buy(10, cost: 90), .deliver(10), .sell(.line(2)))
        #expect(scene.state.storeRecords(.costSources).isEmpty)
        scene.featureVersion = .newest
        scene.run(.recost(10, at: 900, order: .one))
        #expect(try scene.books().money == [720, 0, 180, 0])
        try scene.expectSoundRecords()
    }

    @Test
    mutating func `a delivery without a cost takes the item's last known one, which is never 0`()
        throws
    {
        scene.run(
            .bring(.line(2, at: .south), for: 140),
            .bring(.line(5, .pear, at: .south), for: 0)
        )
        scene.run(.receive(.line(3), .line(3, .pear)))
        #expect(try scene.books().value == 210)
        var state = scene.state
        #expect(state.levelValue(try scene.key(.pear)) == nil)
        let line = SetOpeningCost.Line(sku: .pear, location: .south, cost: .euros(cents: 3))
        scene.run(SetOpeningCost(lines: [line]).command)
        #expect(try scene.books(.pear, at: .south).value == 15)
        try scene.expectSoundRecords()
    }

    @Test mutating func `costs have one currency, and none is ever relabelled`() throws {
        let pounds = SetSupplier(supplier: .mill, name: "Mill", currency: "GBP").command
        let line = PurchaseLine(sku: .apple, quantity: 1, cost: 5)
        let foreign = CreatePurchaseOrder(supplier: .mill, location: .north, lines: [line]).command
        func isRefused(_ command: Command) -> Bool {
            scene.send(command).outcome.refusal?.reason == .malformed
        }
        scene.run(pounds, foreign)
        #expect(isRefused(.buy(1, cost: 5)) && isRefused(SetSettings(currency: "EUR").command))
        scene.run(.act(.cancel), SetSettings(currency: "EUR").command)
        #expect(isRefused(foreign) && isRefused(.act(.reopen)))
        scene.run(.bring(.line(1), for: 5))
        #expect(isRefused(SetSettings(currency: "GBP").command))
        #expect(isRefused(SetSupplier(supplier: .farm, currency: "JPY").command))
        let cleared = [SupplierItemEdit(sku: .apple, clearsCost: true)]
        scene.run(SetSupplier(supplier: .farm, currency: "JPY", edits: cleared).command)
    }

    @Test mutating func `the ledger's currency decides before the first cost`() {
        scene.run(SetSettings(currency: "BRL").command)
        #expect(scene.send(.bring(.line(1), for: 5)).outcome.refusal?.reason == .malformed)
        #expect(scene.send(.buy(1)).outcome.refusal?.reason == .malformed)
    }

    @Test mutating func `a cost below a cent stays exact, and a cost of 0 prices nothing`() throws {
        let screws = InvoiceLine(sku: .pear, quantity: 10_000, cost: 14_900, code: "S", packSize: 1)
        scene.run(BookInvoice("k", order: nil, screws).command, .buy(20_000, .pear))
        #expect(try scene.purchase(.two).totalCost == 29_800)
        scene.run(
            SetSupplier(supplier: .farm, edits: [SupplierItemEdit(sku: .pear, packCost: 0)])
                .command,
            .buy(1, .pear)
        )
        #expect(try scene.purchase(PurchaseOrderID(number: 3)).totalCost == nil)
        try scene.expectSoundRecords()
    }
}
