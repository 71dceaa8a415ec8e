import TestSupport
import Testing

@testable import Ledger

/// Tests invoices and corrections for goods that came without any cost.
struct FirstCostTests {
    private var scene = Scene.emptyShelves()

    private static func invoice(
        _ quantity: Quantity,
        for cost: Int64,
        adopting entry: UInt64? = nil
    ) -> Command {
        let line = InvoiceLine(sku: .pear, quantity: quantity, cost: cost)
        var invoice = BookInvoice("k", order: entry == nil ? .one : nil, line)
        invoice.entries = entry.map { [$0] } ?? []
        return invoice.command
    }

    private static func open(at cents: Int64) -> Command {
        let line = SetOpeningCost.Line(sku: .pear, location: .north, cost: .euros(cents: cents))
        return SetOpeningCost(lines: [line]).command
    }

    @Test(arguments: [false, true])
    mutating func `an invoice reaches the goods that were sold without a cost`(
        isOrdered: Bool
    ) throws {
        if isOrdered { scene.run(.buy(10, .pear)) }
        let entry = scene.entry(isOrdered ? .deliver(10, .pear) : .receive(.line(10, .pear)))
        let sale = scene.entry(.sell(.line(4, .pear)))
        scene.run(Self.invoice(10, for: 200, adopting: isOrdered ? nil : entry))
        #expect(try scene.books(.pear) == LevelBooks(onHand: 6, value: 120, costOfSales: 80))
        #expect(scene.total(.purchase) == 200)
        #expect(
            scene.state.journal.last?.values.map(\.costedSales) == [
                CostedSales(firstRow: sale, lastRow: sale, units: 4, cost: 80)
            ]
        )
        try scene.expectSoundRecords()
    }

    @Test mutating func `a first cost follows the goods everywhere, and can be corrected`() throws {
        let entry = scene.entry(.receive(.line(20)))
        scene.run(.sell(.line(2)), .mark(.line(1)), .writeOff(.line(1)), .create(.of(14)), .ship())
        scene.run(.arrive(.haul, .of(10, lost: 1)), .sell(.line(4, at: .south)))
        for cost in [10, 100] as [Int64] {
            scene.run(.recost(1, at: cost, entry: entry))
            #expect(try scene.books().money == [3, 0, 2, 1].map { $0 * cost })
            #expect(try scene.books(at: .south).money == [6, 3, 4, 1].map { $0 * cost })
        }
        scene.run(.arrive())
        #expect(try scene.books(at: .south).value == 900)
        try scene.expectSoundRecords()
    }

    @Test mutating func `a delivery that has sold out doesn't price the next one's units`() throws {
        let first = scene.entry(.receive(.line(10)))
        scene.run(.sell(.line(10)))
        let second = scene.entry(.receive(.line(10)))
        scene.run(.recost(1, at: 10, entry: first))
        #expect(try scene.books().money == [0, 0, 100, 0])
        scene.run(.recost(1, at: 30, entry: second))
        #expect(try scene.books().money == [300, 0, 100, 0])
        try scene.expectSoundRecords()
    }

    @Test mutating func `goods that were sold without a cost come back at their first one`() throws
    {
        let entry = scene.entry(.receive(.line(10)))
        scene.run(.sell(as: .sale, .line(10)), .back(.back(1)), .recost(1, at: 20, entry: entry))
        scene.run(.back(.back(3)))
        #expect(try scene.books() == LevelBooks(onHand: 4, value: 80, costOfSales: 120))
        try scene.expectSoundRecords()
    }

    @Test mutating func `a delivery makes up for the sales that a till made before it`() throws {
        var chain = Chain()
        scene.run(.register(), chain.submit(.sale(3, as: "early")))
        let entry = scene.entry(.receive(.line(10)))
        scene.run(.recost(1, at: 20, entry: entry))
        #expect(try scene.books().money == [140, 0, 60, 0])
        #expect(scene.state.journal.last?.values.map(\.costedSales.cost) == [60])
    }

    @Test mutating func `a correction sees the losses of its own batch, and skips returned goods`()
        throws
    {
        let entry = scene.entry(.receive(.line(10)))
        scene.run(.undo(2, isReturn: true), .undo(1, entry: entry))
        scene.run(.batch(.mark(.line(3)), .writeOff(.line(3)), .recost(1, at: 10, entry: entry)))
        #expect(try scene.books().money == [40, 0, 0, 30])
        #expect(scene.total(.purchase) == 70)
    }

    @Test(arguments: [FeatureVersion.thirdRelease, .newest])
    mutating func `a delivery's cost replaces the opening cost that its units have got`(
        version: FeatureVersion
    ) throws {
        scene.featureVersion = version
        scene.run(.receive(.line(10, .pear)))
        let entry = scene.entry(.receive(.line(10, .pear)))
        scene.run(.sell(.line(4, .pear)))
        let opening = scene.entry(Self.open(at: 10))
        scene.run(.sell(.line(8, .pear)))
        scene.featureVersion = .newest
        scene.run(.recost(1, .pear, at: 30, entry: entry))
        #expect([scene.total(.opening), scene.total(.purchase)] == [80, 300])
        try scene.expectSoundRecords()
        guard version == .newest else { return }
        #expect(try scene.books(.pear).money == [160, 0, 220, 0])
        scene.run(.recost(1, .pear, at: 20, entry: opening))
        #expect(try scene.books(.pear).money == [200, 0, 260, 0])
    }

    @Test mutating func `an order's uncosted units stay so when later ones take a known cost`()
        throws
    {
        scene.run(.buy(12, .pear), .deliver(5, .pear), .bring(.line(1, .pear, at: .south), for: 10))
        scene.run(.deliver(5, .pear), .deliver(2, .pear))
        #expect(try scene.books(.pear).value == 70)
        scene.run(Self.invoice(12, for: 360))
        #expect(try scene.books(.pear) == LevelBooks(onHand: 12, value: 360))
        scene.run(.takeBack("k"))
        #expect(try scene.books(.pear).value == 120)
        try scene.expectSoundRecords()
    }

    @Test(arguments: UInt64(1)...30)
    func `a cost that comes late gives the figures of one that came with the goods`(
        seed: UInt64
    ) throws {
        var random = SplitMix(seed: seed)
        var (early, late) = (Scene.emptyShelves(), Scene.emptyShelves())
        let cost = Int64.random(in: 1...900, using: &random)
        early.run(.bring(.line(60), for: 60 * cost))
        let entry = late.entry(.receive(.line(60)))
        var onTheWay: [TransferID] = []
        for step in 1...16 {
            let (here, there): (LocationID, LocationID) =
                random.once(in: 2) ? (.north, .south) : (.south, .north)
            let units = min(Int64.random(in: 1...9, using: &random), late.level(at: here).available)
            let (line, id) = (StockLine.line(units, at: here), TransferID(unchecked: "t\(step)"))
            var commands: [Command] = []
            switch Int.random(in: 0...3, using: &random) {
            case 0 where units > 0: commands = [.sell(line)]
            case 1 where units > 0: commands = [.mark(line), .writeOff(line)]
            case 2 where units > 0:
                commands = [.create(as: id, from: here, to: there, .of(units)), .ship(id)]
                onTheWay.append(id)
            default:
                guard let id = onTheWay.popLast() else { continue }
                commands = [random.once(in: 4) ? .cancel(id) : .arrive(id)]
            }
            for command in commands {
                early.run(command)
                late.run(command)
            }
        }
        late.run(.recost(1, at: cost, entry: entry))
        for location in [LocationID.north, .south] {
            #expect(try late.books(at: location) == early.books(at: location))
        }
        try late.expectSoundRecords()
    }
}
