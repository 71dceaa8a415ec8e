import Testing

@testable import Ledger

/// Tests that a cost is never rounded, dropped or relabelled without a word, and who may return goods.
struct OrderCostTests {
    private var scene = Scene.emptyShelves()

    private static func edit(
        _ quantity: Quantity,
        cost: Int64? = nil,
        _ action: UpdatePurchaseOrder.Action? = nil
    ) -> Command {
        let line = PurchaseLine(sku: .pear, quantity: quantity, cost: cost)
        return UpdatePurchaseOrder(order: .one, lines: [line], action: action).command
    }

    @Test mutating func `an edited line keeps a unit cost with a fraction of a cent`() throws {
        scene.run(.buy(1_000, .pear, cost: 1_490), Self.edit(10))
        #expect(try scene.purchase().lines.map(\.exactCost) == [149_000])
        #expect(try scene.purchase().totalCost == 15)
        try scene.expectSoundRecords()
        scene.run(Self.edit(10, cost: 15), Self.edit(2_000))
        #expect(try scene.purchase().totalCost == 2_980)
        scene.run(Self.edit(10, cost: 20), Self.edit(100))
        #expect(try scene.purchase().totalCost == 200)
    }

    @Test mutating func `a draft keeps the fraction of a cost that is stated again`() throws {
        scene.run(.buy(1_000, .pear, cost: 1_490, isPlaced: false), Self.edit(10, cost: 15))
        #expect(try scene.purchase().lines.map(\.exactCost) == [149_000])
    }

    @Test mutating func `reopening takes a line's new cost, unless goods came at the old one`()
        throws
    {
        scene.run(.buy(10, .pear, cost: 100), .act(.cancel), Self.edit(10, cost: 300, .reopen))
        scene.run(.deliver(10, .pear))
        #expect(try scene.books(.pear).value == 300)
        #expect(scene.send(Self.edit(2, cost: 80, .reopen)).outcome.refusal?.reason == .malformed)
        scene.run(Self.edit(2, cost: 60, .reopen), .deliver(2, .pear))
        #expect(try scene.books(.pear).value == 360)
        try scene.expectSoundRecords()
    }

    @Test(arguments: [SKU.apple, .late])
    mutating func `a till's cost in another currency opens a conflict`(sku: SKU) throws {
        var chain = Chain()
        let cost = Money(amount: 900, currency: "BRL")
        let delivery = Receive(lines: [.line(3, sku)], costs: [cost]).command
        scene.run(SetSettings(currency: "EUR").command, .register(), chain.submit(.told(delivery)))
        if sku == .late {
            let waiting = try #require(scene.state.storeRecords(.factConflict).first).key
            scene.run(.item(.late), .decide(waiting, .apply))
        }
        let conflicts = scene.state.storeRecords(.factConflict).map { scene.conflict($0.key) }
        #expect(conflicts.map { $0?.wanted } == [cost] && conflicts.map { $0?.sku } == [sku])
        #expect(try scene.books(sku) == LevelBooks(onHand: 3))
        try scene.expectSoundRecords()
    }

    @Test mutating func `the currency stays while an empty level has an average`() {
        func open(at cents: Int64) -> Command {
            let line = SetOpeningCost.Line(sku: .pear, location: .north, cost: .euros(cents: cents))
            return SetOpeningCost(lines: [line], revalues: true).command
        }
        let pounds = SetSettings(currency: "GBP").command
        scene.run(open(at: 250))
        #expect(scene.send(pounds).outcome.refusal?.reason == .malformed)
        scene.run(open(at: 0), pounds)
    }

    @Test func `a store may return goods to a supplier only by naming their delivery`() {
        func may(_ role: NamedRole, _ command: Command) -> Bool {
            AccessGrant(name: Actor(unchecked: "ana"), as: role, locations: [.north], tokens: [])
                .reachToCheck(of: command) == []
        }
        let unnamed = Command.undo(1, isReturn: true)
        #expect(!may(.store, unnamed) && !may(.store, .batch(unnamed)) && may(.manager, unnamed))
        #expect(may(.store, .undo(1, entry: 7, isReturn: true)))
        #expect(may(.store, .undo(1, order: .one, isReturn: true)))
    }

    @Test mutating func `a new supplier delivers in a week, unless it is given other lead days`() {
        func leadDays(_ id: String, _ days: UInt32?) -> UInt32? {
            let id = SupplierID(unchecked: id)
            scene.run(SetSupplier(supplier: id, name: "S", currency: "EUR", leadDays: days).command)
            return scene.state.supplier(.supplier(id))?.supplier.leadDays
        }
        #expect([leadDays("a", nil), leadDays("b", 0), leadDays("b", nil)] == [7, 0, 0])
        scene.featureVersion = .thirdRelease
        #expect(leadDays("c", nil) == 0)
    }
}
