import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct RenameTests {
    private static let sencha = SKU(unchecked: "SENCHA")
    private static let rename = Command.renameItem(RenameItem(sku: Shop.tea, newSKU: sencha))
    private static let weigh = Command.changeUnit(
        ChangeUnit(sku: Shop.tea, measure: Measure(unit: "kg", decimals: 3))
    )

    private var shop = Shop.withCheckedReturns(AgentSettings())

    /// Changes the tea's unit after a recall, as a node does, and tells the agent nothing of the change yet.
    private mutating func changeUnit() {
        shop.pass(60_000)
        let all = ItemLine(sku: Shop.tea, quantity: LedgerLimits.quantityMax)
        shop.cluster.apply(.recallAllotment(RecallAllotment(location: Shop.location, lines: [all])))
        shop.settle()
        #expect(shop.cluster.apply(Self.weigh) == .version(2))
    }

    @Test
    mutating func `an agent that was offline keeps its sales and allotment, and takes both SKUs`() {
        let early = shop.mint()
        shop.sell(10, id: early)
        shop.cut()
        shop.sell(20)
        shop.cluster.apply(Self.rename)
        #expect(shop.sell(5).receipt != nil)
        shop.reconnect()
        #expect((shop.level().onHand, shop.stock(Self.sencha).usableAllotment) == (65, 65))
        shop.expectAgreement()

        shop.restart()
        shop.cut()
        let both = shop.submit(.sell(Sell(lines: [Shop.line(1), Shop.line(2, Self.sencha)])))
        #expect(
            both.receipt?.lines.map(\.sku) == [Self.sencha] && shop.stock().usableAllotment == 62
        )
        #expect(shop.sell(10, id: early).receipt?.lines.map(\.sku) == [Self.sencha])
        #expect(shop.find("SEN") == [Self.sencha] && shop.core.scanned("TEA").stock != nil)
        shop.reconnect()
        #expect(shop.level().onHand == 62)
        shop.expectAgreement()
    }

    @Test func `a new mirror has renamed items, and a source may use either SKU`() {
        var shop = Shop(settings: .forSource, isOpen: false)
        shop.cluster.featureVersion = .newest
        shop.cluster.apply(Self.rename)
        shop.reconnect()
        var batch = SourceBatch()
        let lines = [Shop.tea, Self.sencha].map { SourceEntry.Line(sku: $0, quantity: 3) }
        batch.entries = [SourceEntry(.sale(order: nil), lines: lines)]
        #expect(shop.core.book(batch) == nil)
        shop.pass(0)
        #expect(shop.level().onHand == 94 && shop.stock().item.sku == Self.sencha)
        shop.expectAgreement()
    }

    @Test mutating func `sales before and after the agent learns of a new unit are both right`() {
        changeUnit()
        shop.cut()
        #expect(
            shop.submit(.sell(Sell(lines: [Shop.line(2)]))) { $0.isInHand = true }.receipt != nil
        )
        shop.reconnect()
        shop.pass(60_000)
        #expect(shop.level().onHand == 98_000)
        #expect(shop.sell(500).receipt?.lines.map(\.total) == [125])
        #expect(shop.level().onHand == 97_500)
        shop.expectAgreement()
    }

    @Test
    mutating func `a delivery in a finer former unit leaves no more allotment than the ledger has`()
    {
        changeUnit()
        shop.pass(60_000)
        shop.pass(60_000)
        let all = ItemLine(sku: Shop.tea, quantity: LedgerLimits.quantityMax)
        shop.cluster.apply(.recallAllotment(RecallAllotment(location: Shop.location, lines: [all])))
        shop.settle()
        let pieces = ChangeUnit(sku: Shop.tea, measure: Measure(unit: "", decimals: 0))
        #expect(shop.cluster.apply(.changeUnit(pieces)) == .version(3))
        shop.cut()
        #expect(shop.submit(.receive(Receive(lines: [Shop.line(2_000)]))).receipt != nil)
        shop.reconnect()
        shop.pass(60_000)
        shop.pass(60_000)
        #expect(shop.level().onHand == 102 && shop.stock().usableAllotment == shop.level().allotted)
        shop.expectAgreement()
    }

    @Test mutating func `a unit that comes back leaves no more allotment than the ledger has`() {
        changeUnit()
        shop.pass(60_000)
        shop.pass(60_000)
        let all = ItemLine(sku: Shop.tea, quantity: LedgerLimits.quantityMax)
        shop.cluster.apply(.recallAllotment(RecallAllotment(location: Shop.location, lines: [all])))
        shop.settle()
        let coarser = ChangeUnit(sku: Shop.tea, measure: Measure(unit: "kg", decimals: 1))
        #expect(shop.cluster.apply(.changeUnit(coarser)) == .version(3))
        // The ledger sets this delivery aside, because it is no whole number of 100 g.
        _ = shop.begin(.receive(Receive(lines: [Shop.line(2_050)])))
        while !shop.calls.isEmpty {
            let call = shop.calls.removeFirst()
            shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
        }
        #expect(shop.cluster.state.journal.contains { $0.kind == .setAsideFact })
        #expect(shop.cluster.apply(Self.weigh) == .version(4))
        shop.pass(60_000)
        shop.pass(60_000)
        #expect(shop.stock().usableAllotment == shop.level().allotted)
    }

    @Test mutating func `the ledger sets aside what a delivery in the former unit has allotted`() {
        changeUnit()
        shop.cut()
        #expect(shop.submit(.receive(Receive(lines: [Shop.line(5)]))).receipt != nil)
        #expect(shop.sell(2).receipt != nil)
        shop.reconnect()
        shop.pass(60_000)
        shop.pass(60_000)
        #expect(shop.level().onHand == 103_000)
        #expect(shop.stock().usableAllotment == shop.level().allotted)
        shop.expectAgreement()
    }

    @Test mutating func `an open count follows a change of unit`() {
        let line = CountLine(sku: Shop.tea, location: Shop.location, counted: 97, book: 100)
        shop.submit(.count(Count(lines: [line]))) { $0.countStep = .part }
        changeUnit()
        shop.settle()
        let total = shop.core.openCount(after: nil, limit: 5).first?.total
        #expect(total?.counted == 97_000 && total?.book == 100_000)
    }
}
