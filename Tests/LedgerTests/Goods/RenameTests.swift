import Ledger
import Testing

extension SKU {
    static let gala = SKU(unchecked: "gala")
    static let fuji = SKU(unchecked: "fuji")
}

extension Command {
    static func rename(_ sku: SKU, to new: SKU, expected: UInt64? = nil) -> Command {
        .renameItem(RenameItem(sku: sku, newSKU: new, expectedVersion: expected))
    }
}

extension Scene {
    func item(named sku: SKU) throws -> Item {
        try #require(state.itemKey(sku).flatMap { state.item($0) })
    }
}

@Suite struct RenameTests {
    private var scene = Scene.shop()
    private var chain = Chain()

    /// Returns a command's outcome as a node shows it.
    private mutating func shown(_ command: Command, id: String? = nil) -> Outcome {
        scene.send(command, id: id).outcome.withPresentSKUs(scene.state.renames)
    }

    @Test mutating func `every SKU of an item reaches the documents that another one made`() throws
    {
        scene.run(
            .reserve(.first, .line(3)),
            .confirm(.first),
            .sell(as: .sale, .line(2)),
            .create(.of(2)),
            .rename(.apple, to: .gala),
            .reserve(.second, .line(1, .gala)),
            .rename(.gala, to: .fuji),
            .release(.second, .line(1, .apple)),
            .back(.back(1, .gala)),
            .ship(.haul, .of(2, .fuji)),
            .arrive(.haul, .of(2, .gala))
        )
        let order = shown(.fulfill(.first, .line(1, .apple), .line(2, .gala))).reservation
        #expect(order?.state == .fulfilled && order?.lines.map(\.sku) == [.fuji])
        #expect((scene.level(.fuji).onHand, scene.level(.apple, at: .south).onHand) == (4, 2))
        try scene.expectSoundJournal()
    }

    @Test mutating func `two SKUs of one item count as one that is named twice`() {
        scene.run(.rename(.apple, to: .gala))
        let short = Shortage(sku: .gala, location: .north, requested: 12, available: 10)
        #expect(shown(.sell(.line(6), .line(6, .gala))) == .refused(.insufficientStock([short])))
        #expect(shown(.create(.of(1), .of(1, .gala))).transfer?.lines.map(\.requested) == [2])
        let count = Command.count(.counted(9, book: 10), .counted(8, book: 10, .gala))
        #expect(shown(count).refusal?.reason == .malformed)
    }

    @Test mutating func `a retry replays, and shows the present SKU`() {
        scene.send(.sell(.line(1)), id: "before")
        scene.run(.rename(.apple, to: .gala))
        scene.send(.sell(.line(1, .gala)), id: "after")
        scene.run(.rename(.gala, to: .fuji))
        #expect(shown(.sell(.line(1)), id: "before").levels?.map(\.sku) == [.fuji])
        #expect(shown(.sell(.line(1, .gala)), id: "after").levels?.map(\.level.onHand) == [8])
        #expect(scene.level().onHand == 8)
    }

    @Test mutating func `an edit by an alias edits the item, and an own alias can come back`()
        throws
    {
        scene.run(.rename(.apple, to: .gala, expected: 1), .item(.apple, expected: 2))
        #expect(try scene.item(named: .apple).sku == .gala && scene.state.header.lastItemKey == 2)
        #expect(shown(.item(.apple, expected: 0)) == .refused(.versionMismatch(current: 3)))
        scene.run(.rename(.apple, to: .fuji), .rename(.gala, to: .apple))
        let item = try scene.item(named: .fuji)
        #expect((item.sku, item.aliases, item.version) == (.apple, [.gala, .fuji], 5))
        #expect(try Item.decode(item.encoded.span.bytes) == item)
        try scene.expectSoundJournal()
    }

    @Test mutating func `another item's SKU, alias or barcode is taken`() {
        let code = SKU(unchecked: "5601234567892")
        var edit = UpsertItem(sku: .apple, title: "", fields: .barcodes)
        edit.barcodes = [code.text]
        scene.run(.rename(.apple, to: code), .rename(code, to: .gala), edit.command)
        for taken in [SKU.apple, .gala, code] {
            #expect(shown(.rename(.pear, to: taken)) == .refused(.skuTaken(taken, by: .gala)))
        }
        edit.barcodes = ["12345670"]
        scene.run(edit.command)
        let padded = SKU(unchecked: "0000012345670")
        #expect(shown(.rename(.pear, to: padded)) == .refused(.skuTaken(padded, by: .gala)))
        #expect(shown(.rename(.apple, to: .gala)).refusal?.reason == .malformed)
        #expect(shown(.rename(.unknown, to: .fuji)) == .refused(.itemNotFound(.unknown)))
        #expect(shown(.batch(.rename(.pear, to: .fuji))).refusal?.reason == .malformed)
    }

    @Test mutating func `an item has a limited number of aliases`() {
        for number in 1...Item.aliasesMax {
            scene.run(.rename(.apple, to: SKU(unchecked: "apple-\(number)")))
        }
        #expect(shown(.rename(.apple, to: .gala)).refusal?.reason == .malformed)
        scene.run(.rename(.apple, to: .apple))
    }

    @Test mutating func `a fact that names two SKUs of an item is one line with their total`()
        throws
    {
        scene.run(.grant(8), .rename(.apple, to: .gala))
        let fact = Fact(
            command: .sell(as: .sale, .line(2), .line(1, .pear), .line(3, .gala)),
            rightsEpoch: 1,
            rights: [2, 0, 1],
            prices: [.euros(cents: 100), .euros(cents: 70), .euros(cents: 90)]
        )
        #expect(scene.report(&chain, fact) == [.overdrawn])
        #expect((scene.level().onHand, scene.level().allotted) == (5, 5))
        let sale = try #require(scene.state.sale(.sale))
        #expect(sale.lines.map(\.sold) == [5, 1] && sale.receipt?.totals == [470, 70])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a sale of an unknown SKU can be booked once an item has that SKU`() throws
    {
        #expect(scene.report(&chain, .sale(2, .gala, as: "early")) == [.unknownItem])
        let conflict = try #require(scene.state.storeRecords(.factConflict).first?.key)
        scene.run(.rename(.apple, to: .gala), .decide(conflict, .apply))
        #expect(scene.level().onHand == 8)
        try scene.expectSoundJournal()
    }
}
