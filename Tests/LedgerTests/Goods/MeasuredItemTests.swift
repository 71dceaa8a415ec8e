import Ledger
import Testing

@Suite struct MeasuredItemTests {
    private var scene = Scene.deli()
    private var chain = Chain()

    private mutating func refusal(_ command: Command) -> Refusal? {
        scene.send(command).outcome.refusal
    }

    private static let pieceCommands: [Command] = [
        .receive(.line(1), .line(1, .ham)), .sell(.line(1, .ham)), .adjust(.line(1, .ham)),
        .mark(.line(1, .ham)),
        .writeOff(.line(1, .ham)), .count(.counted(1, book: 2, .ham)), .back(.back(1, .ham)),
        .reserve(.second, .line(1, .ham)), .place(.second, .of(1, .ham)), .confirm(.first),
        .fulfill(.first),
        .fulfill(.first, .line(1, .ham)), .release(.first, .line(1, .ham)),
        .create(as: .other, .of(1, .ham)),
        .ship(.haul), .ship(.haul, .of(1, .ham)), .arrive(.haul), .arrive(.haul, .of(1, .ham)),
        .grant(1, .ham),
        .policy(.ham, safety: 1), .offer(of: .ham), .item(.ham),
    ]

    @Test(arguments: pieceCommands)
    mutating func `an old entry without the flag can't move or change a measured item`(
        command: Command
    ) {
        scene.run(.reserve(.first, .line(1), .line(500, .ham)), .create(.of(300, .ham)))
        scene.handlesMeasured = false
        let before = scene.level(.ham)
        #expect(refusal(command) == .measuredItem(.ham))
        #expect(scene.level(.ham) == before)
    }

    @Test
    mutating func `an old entry without the flag still sells pieces and releases whole orders`()
        throws
    {
        scene.run(.reserve(.first, .line(2), .line(500, .ham)))
        scene.handlesMeasured = false
        scene.run(
            .sell(.line(1)),
            .extend(.first, ttl: 70_000),
            .fulfill(.first, .line(1)),
            .release(.first)
        )
        #expect(scene.level(.ham).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test func `an old batch without the flag can't move a measured item that it creates`() {
        var scene = Scene.shop()
        let batch = Command.batch(.ham(), .receive(.line(5, .ham)))
        #expect(scene.send(batch).outcome.refusal == .batchRefused(index: 1, .measuredItem(.ham)))
        #expect(!scene.state.hasMeasuredItems)
    }

    @Test mutating func `the unit and the decimals are fixed once an item has had stock`() {
        scene.report(&chain)
        scene.run(.sell(.line(2_000, .ham)))
        #expect(refusal(.ham(.decimals) { $0.decimals = 2 }) == .unitFixed(.ham))
        #expect(refusal(.ham(.unit) { $0.unit = "l" }) == .unitFixed(.ham))
        #expect(refusal(.ham(as: .apple)) == .unitFixed(.apple))
        scene.run(.ham { $0.tolerance = 5 }, .item(.ham), .item(.late), .ham(as: .late))
        #expect(scene.state.measure(of: .ham) == .kilos && scene.state.measure(of: .late) == .kilos)
        let batch = Command.batch(.receive(.line(1, .late)), .ham(as: .late) { $0.unit = "l" })
        #expect(refusal(batch) == .batchRefused(index: 1, .unitFixed(.late)))
        #expect(refusal(.ham(.unit, as: .late) { $0.unit = "" })?.reason == .malformed)
        scene.run(.ham([.unit, .decimals], as: .late) { $0.measure = .piece })
        #expect(scene.state.measure(of: .late) == .piece)
    }

    private static let supplier = SupplierID(unchecked: "acme")

    /// Commands that state a quantity of an item without touching its stock, each with the command that undoes it.
    private static let uses: [(use: Command, undo: Command?)] = [
        (.create(.of(2, .late)), .cancel()),
        (
            CreatePurchaseOrder(
                supplier: supplier,
                location: .north,
                lines: [PurchaseLine(sku: .late, quantity: 2)]
            ).command,
            UpdatePurchaseOrder(order: PurchaseOrderID(number: 1), action: .cancel).command
        ),
        (
            SetSupplier(supplier: supplier, items: [SupplierItem(sku: .late, packSize: 6)]).command,
            SetSupplier(supplier: supplier, removing: [.late]).command
        ),
        (minimum(2), minimum(0)),
        (
            SetOpeningCost(lines: [.init(sku: .late, location: .south, cost: .euros(cents: 300))])
                .command, nil
        ),
    ]

    private static func minimum(_ quantity: Quantity) -> Command {
        let point = ReorderPoint(
            sku: .late,
            location: .south,
            minimum: quantity,
            maximum: 2 * quantity
        )
        return SetReorderPoints(points: [point]).command
    }

    @Test(arguments: uses.indices)
    mutating func `a draft, a pack, a minimum or a cost fixes the unit, except in old entries`(
        index: Int
    ) {
        let (use, undo) = Self.uses[index]
        let edit = Command.ham(as: .late)
        scene.report(&chain)
        scene.run(
            .item(.late),
            SetSupplier(supplier: Self.supplier, name: "Acme", currency: "EUR").command
        )
        #expect(refusal(.batch(use, edit)) == .batchRefused(index: 1, .unitFixed(.late)))
        scene.run(use)
        #expect(refusal(edit) == .unitFixed(.late))
        var old = scene
        old.featureVersion = .thirdRelease
        old.run(edit)
        if let undo { scene.run(undo, edit) }
    }

    @Test mutating func `a unit can't change while a store is offline`() throws {
        scene.report(&chain)
        scene.run(.ham(as: .late))
        try scene.disconnectStore()
        let edit = Command.ham(as: .late) { $0.measure = Measure(unit: "g", decimals: 0) }
        #expect(refusal(edit) == .unitFixed(.late))
        scene.report(&chain)
        scene.run(edit)
    }

    @Test func `each new field is validated`() {
        let edit = Command.ham {
            ($0.unit, $0.decimals, $0.tolerance, $0.scaleCode, $0.product) = (
                "box", 5, 101, "12a", "\n"
            )
            $0.options = [Attribute(name: "Size", value: "M"), Attribute(name: "Size", value: "")]
        }
        #expect(
            Request(edit).validate().map(\.field) == [
                "unit", "decimals", "tolerance", "scale_code", "product", "options[1].value",
                "options[1].name",
            ]
        )
        var store = UpsertLocation(id: .north, name: "")
        (store.scaleLabels, store.taxId) = ("20IIIIIWWWWWC 20IIIII", "11.222")
        #expect(Request(store.command).validate().map(\.field) == ["scale_labels", "tax_id"])
        (store.scaleLabels, store.taxId) = ("20IIIIIWWWWWC 2IIIII0PPPPPC", "11222333000181")
        #expect(Request(store.command).validate().isEmpty)
    }

    @Test mutating func `a scale code belongs to one item, whatever its leading zeros`() {
        scene.run(.ham { $0.scaleCode = "42" }, .ham { $0.scaleCode = "042" })
        let other = Command.ham(as: .late) { $0.scaleCode = "00042" }
        #expect(refusal(other) == .barcodeTaken(Reference(unchecked: "00042"), by: .ham))
        scene.run(.ham(.scaleCode), other)
    }

    @Test mutating func `a location's quantity bound counts whole units`() {
        var store = UpsertLocation(id: .north, name: "")
        store.quantityBound = 50
        scene.run(store.command, .receive(.line(50_000, .ham)))
        #expect(refusal(.receive(.line(50_001, .ham))) == .quantityUnusual(.ham, .north, bound: 50))
    }

    @Test mutating func `a fact that takes a measured item for pieces is quarantined`() throws {
        #expect(
            scene.report(&chain, .sale(2, .ham, as: "old"), .sale(2, as: "apples")).map {
                $0.contains(.quarantined)
            } == [true, false]
        )
        #expect(scene.level(.ham).onHand == 2_000)
        try scene.expectSoundJournal()
    }

    @Test mutating func `pieces of an unknown item aren't booked after it was created with a unit`()
        throws
    {
        scene.report(&chain, .sale(2, .late, as: "early"))
        scene.run(.ham(as: .late))
        let key = try #require(scene.state.storeRecords(.factConflict).first?.key)
        #expect(refusal(.decide(key, .apply)) == .conflictStands(key))
        scene.run(.decide(key, .dismiss))
    }

    @Test func `a fact's payment must add up to its totals`() {
        var fact = Fact.weighed(.sell(as: .sale, .line(350, .ham)), total: 870)
        #expect(fact.violations(at: .north).isEmpty)
        fact.totals = [871]
        #expect(fact.violations(at: .north).map(\.field) == ["payment.tenders"])
        fact.totals = []
        #expect(fact.violations(at: .north).map(\.field) == ["totals"])
        (fact.totals, fact.handlesMeasured) = ([870], false)
        #expect(fact.violations(at: .north).map(\.field) == ["totals"])
    }
}
