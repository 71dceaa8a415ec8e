import Testing

@testable import Ledger

/// Tests which cost a delivery without one takes, and which goods a later correction reaches.
struct KnownCostTests {
    private var scene = Scene.emptyShelves()

    @Test mutating func `free goods don't make a later delivery free, so its cost can follow`()
        throws
    {
        scene.run(.bring(.line(5), for: 0))
        let entry = scene.entry(.bring(.line(10), for: nil))
        scene.run(.recost(10, at: 3_000, entry: entry))
        #expect(try scene.books() == LevelBooks(onHand: 15, value: 3_000))
    }

    @Test mutating func `the corrected cost of free goods is the item's last known one`() throws {
        let entry = scene.entry(.bring(.line(5), for: 0))
        scene.run(.bring(.line(1, at: .south), for: nil), .recost(5, at: 500, entry: entry))
        scene.run(.bring(.line(2, at: .south), for: nil))
        #expect(try scene.books(at: .south) == LevelBooks(onHand: 3, value: 200))
    }

    @Test mutating func `a cost that was corrected in transit is known once the goods arrive`()
        throws
    {
        let entry = scene.entry(.bring(.line(5), for: nil))
        scene.run(.bring(.line(1, .pear), for: 100), .create(.of(5)), .ship())
        scene.run(.recost(5, at: 500, entry: entry), .bring(.line(1), for: nil), .arrive())
        scene.run(.bring(.line(2), for: nil))
        #expect(try scene.books() == LevelBooks(onHand: 3, value: 200))
    }

    @Test mutating func `a delivery that waited for its item gives the item a known cost`() throws {
        let late = SKU(unchecked: "late")
        var chain = Chain()
        let delivery = Command.bring(.line(3, late), for: 900)
        scene.run(.register(), chain.submit(Fact(command: delivery)), .item(late))
        scene.run(.bring(.line(1, .pear), for: 100), .bring(.line(1, late, at: .south), for: nil))
        let conflict = try #require(scene.state.storeRecords(.factConflict).first).key
        scene.run(
            ResolveConflict(
                conflict: conflict,
                decision: .apply,
                reason: Reference(unchecked: "FOUND")
            ).command
        )
        scene.run(.bring(.line(2, late, at: .south), for: nil))
        #expect(try scene.books(late, at: .south) == LevelBooks(onHand: 3, value: 600))
    }

    @Test
    mutating func `a change of unit outdates the item's deliveries and its supplier's version`() {
        scene.handlesMeasured = true
        let entry = scene.entry(.bring(.line(5), for: 500))
        scene.run(.adjust(.line(-5)), ChangeUnit(sku: .apple, measure: .kilos).command)
        scene.expectRefused(
            ReverseDelivery(entry: entry, location: .north).command,
            .deliveryNotFound(entry)
        )
        scene.expectRefused(
            SetSupplier(supplier: .farm, name: "Old", expectedVersion: 1).command,
            .versionMismatch(current: 2)
        )
    }

    @Test(arguments: [false, true])
    mutating func `a correction at one location leaves the same row's other locations alone`(
        isOpening: Bool
    ) throws {
        let lines: [StockLine] = [.line(10), .line(10, at: .south)]
        let costs = lines.map {
            SetOpeningCost.Line(sku: .apple, location: $0.location, cost: .euros(cents: 100))
        }
        let total: Money? = isOpening ? nil : .euros(cents: 1_000)
        var entry = scene.entry(Receive(lines: lines, costs: [total, total]).command)
        if isOpening { entry = scene.entry(SetOpeningCost(lines: costs).command) }
        scene.run(.recost(1, at: 300, entry: entry))
        #expect(try [scene.books().value, scene.books(at: .south).value] == [3_000, 1_000])
    }
}
