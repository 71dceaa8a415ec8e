import Ledger
import Testing

@Suite struct UnitChangeTests {
    private static let supplier = SupplierID(unchecked: "acme")
    private var scene = Scene.shop()
    private var chain = Chain()

    init() {
        scene.handlesMeasured = true
        scene.report(&chain)
    }

    private static func change(to measure: Measure = .kilos) -> Command {
        .changeUnit(ChangeUnit(sku: .apple, measure: measure))
    }

    private mutating func obstacle(to measure: Measure = .kilos) -> UnitObstacle? {
        guard
            case .unitKept(.apple, let found, _)? = scene.send(Self.change(to: measure)).outcome
                .refusal
        else { return nil }
        return found
    }

    @Test mutating func `every quantity keeps its whole units, and the stock its value`() throws {
        let pack = SupplierItem(sku: .apple, packSize: 5, packCost: 1_500)
        let point = ReorderPoint(sku: .apple, location: .south, minimum: 2, maximum: 6)
        scene.run(
            .mark(.line(1)),
            .policy(safety: 2, backorders: 3),
            SetReorderPoints(points: [point]).command,
            SetSupplier(supplier: Self.supplier, name: "Acme", currency: "EUR", items: [pack])
                .command,
            SetOpeningCost(lines: [
                .init(sku: .apple, location: .north, cost: .euros(cents: 300)),
                .init(sku: .apple, location: .south, cost: .euros(cents: 400)),
            ]).command,
            Self.change()
        )
        let level = scene.level()
        #expect([level.onHand, level.unavailable] == [10_000, 1_000])
        #expect([level.safetyStock, level.backorderLimit] == [2_000, 3_000])
        let (north, south) = (try scene.key(), try scene.key(.apple, .south))
        #expect(scene.state.reorderPoint(south) == ReorderLimits(minimum: 2_000, maximum: 6_000))
        let packs = scene.state.storeRecord(.supplierItems(1, north.item))
        let scaled = SupplierItem(sku: .apple, packSize: 5_000, packCost: 1_500)
        #expect(packs == .purchasing(.supplierItems([scaled])))
        #expect(try scene.item(named: .apple).unitChangedAt == scene.state.header.journalSequence)
        #expect(scene.state.levelValue(north)?.value.amount == 3_000)
        scene.run(.sell(.line(500)), .adjust(.line(250, at: .south)))
        #expect(scene.state.levelValue(north)?.value.amount == 2_850)
        #expect(scene.state.levelValue(south)?.value.amount == 100)
        try scene.expectSoundJournal()
    }

    private static let uses: [([Command], UnitObstacle)] = [
        ([.sell(.line(1))], .traded),
        ([.reserve(.first, .line(1)), .release(.first)], .traded),
        ([.create(.of(1)), .ship()], .traded),
        ([.create(.of(1))], .openDocument),
        ([.policy(safety: LedgerLimits.quantityMax)], .quantityUnfit),
        ([.grant(2), .revoke()], .allotted),
    ]

    @Test(arguments: uses.indices)
    mutating func `trade, a document, a large quantity or a frozen allotment keeps the unit`(
        index: Int
    ) throws {
        for command in Self.uses[index].0 { scene.run(command) }
        #expect(obstacle() == Self.uses[index].1)
        #expect(try scene.item(named: .apple).measure == .piece)
    }

    @Test mutating func `a fraction doesn't become pieces until it is corrected`() throws {
        scene.run(Self.change(), .adjust(.line(250)))
        #expect(obstacle(to: .piece) == .quantityUnfit)
        scene.run(.adjust(.line(750)), Self.change(to: .piece))
        #expect(scene.level().onHand == 11)
        try scene.expectSoundJournal()
    }

    @Test mutating func `stock from before the horizon may have been traded`() {
        scene.run(.setRetention(SetRetention(days: 8)))
        for _ in 0..<11 { scene.pass(milliseconds: 86_400_000) }
        #expect(obstacle() == .longHistory)
    }

    @Test
    mutating func
        `an offline store keeps the unit, and a connected one returns its allotment first`()
        throws
    {
        scene.run(.grant(8))
        try scene.disconnectStore()
        #expect(obstacle() == .storeOffline)
        scene.report(&chain)
        let request = Request(Self.change())
        let dryRun = LedgerRules.validate(request, featureVersion: .newest, on: &scene.state)
        #expect(dryRun.outcome == .version(2))
        #expect(scene.send(request).levelsToRecall.map(\.level.allotted) == [8])
        scene.report(&chain, .returning(8))
        #expect(scene.send(request).outcome == .version(2))
    }

    @Test mutating func `a fact in the old unit moves the allotment in whole units`() throws {
        scene.run(Self.change())
        scene.report(&chain, .told(.receive(.line(5)), rights: [-5]))
        #expect(scene.level().allotted == 5_000)
        #expect(scene.report(&chain, .sale(2, rights: 2, as: "pieces")) == [[]])
        scene.report(&chain, .returning(1))
        #expect(scene.level().allotted == 2_000)
        var grams = Fact.returning(1_500)
        (grams.handlesMeasured, grams.decimals) = (true, [3])
        scene.report(&chain, grams)
        #expect(scene.level().allotted == 500)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a hold with only waiting units keeps the unit`() throws {
        scene.run(.grant(10))
        try scene.disconnectStore()
        scene.run(.request(.first, .line(2)))
        #expect(try scene.reservation(.first).lines.map(\.waiting) == [2])
        scene.report(&chain, .returning(10))
        #expect(obstacle() == .traded)
    }

    @Test mutating func `a fact in the old unit is booked in whole units, or else quarantined`()
        throws
    {
        scene.run(Self.change())
        #expect(scene.report(&chain, .sale(2, as: "pieces")) == [.overdrawn])
        #expect(scene.level().onHand == 8_000)
        #expect(scene.state.sale(SaleID(unchecked: "pieces"))?.receipt?.totals == [500])

        var fact = Fact.told(.adjust(.line(-125)))
        fact.handlesMeasured = true
        #expect(scene.report(&chain, fact) == [.quarantined])
        for (decimals, fate) in [(Int32(4), FactFate.quarantined), (3, []), (2, [])] {
            fact.decimals = [decimals]
            #expect(scene.report(&chain, fact) == [fate])
        }
        #expect(scene.level().onHand == 8_000 - 125 - 1_250)
        var bytes: [UInt8] = []
        let entry = LedgerEntry.request(
            Request(chain.submit(fact)),
            stamp: LogTime(microseconds: 1)
        )
        entry.encode(into: &bytes)
        #expect(try LedgerEntry.decode(bytes.span.bytes) == entry)
        try scene.expectSoundJournal()
    }
}
