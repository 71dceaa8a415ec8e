import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Allotting the whole shelf` {
    private var shop = Shop.withWholeShelf()

    @Test mutating func `an offline till sells all that is promised to nobody, also in grams`() {
        shop.add(Shop.ham, stock: 8_500) { $0.unit = "g" }
        _ = shop.recallAndOrder(3)
        shop.cut()
        #expect(shop.sell(98).refusal?.reason == .insufficientStock)
        #expect(shop.sell(97).receipt != nil && shop.sell(8_500, Shop.ham).receipt != nil)
        shop.reconnect()
        #expect(shop.cluster.conflicts.isEmpty)
        shop.expectAgreement()
    }

    @Test mutating func `one grant takes the units that become free, and sales need none`() {
        let grants = shop.core.counts.grants
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(1)])))
        shop.settle()
        #expect(shop.stock().usableAllotment == 101)
        for _ in 1...5 { shop.sell(2) }
        shop.pass(shop.core.settings.reviewEvery.rawValue)
        #expect(shop.core.counts.grants == grants + 1)
    }

    @Test mutating func `a grant request that is lost is repeated on reconnecting`() {
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(1)])))
        shop.feed()
        shop.cut()
        shop.reconnect()
        #expect(shop.stock().usableAllotment == 101)
    }

    @Test mutating func `the online share is neither held nor requested`() {
        let share = RegisterStore(
            location: Shop.location,
            instance: shop.core.head.instance,
            settings: StoreSettings(onlineShare: 20)
        )
        shop.cluster.apply(.registerStore(share))
        shop.settle()
        let grants = shop.core.counts.grants
        shop.sell(1)
        shop.pass(shop.core.settings.reviewEvery.rawValue)
        #expect(shop.stock().usableAllotment == 79 && shop.core.counts.grants == grants)
    }

    @Test mutating func `an allotment stops at what one fact can give back`() {
        let most = LedgerLimits.quantityMax
        for _ in 1...3 { shop.cluster.apply(.receive(Receive(lines: [Shop.line(most)]))) }
        shop.settle()
        let grants = shop.core.counts.grants
        shop.sell(1)
        #expect(shop.stock().usableAllotment == most - 1 && shop.core.counts.grants == grants)
    }
}
