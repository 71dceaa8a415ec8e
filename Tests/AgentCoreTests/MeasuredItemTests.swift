import AgentCore
import AgentTesting
import Doubles
import Ledger
import TestSupport
import Testing

@Suite struct `Selling by weight` {
    private var shop = Shop.deli()

    private static func sale(_ grams: Quantity...) -> Command {
        .sell(Sell(lines: grams.map { Shop.line($0, Shop.ham) }))
    }

    private static func back(_ grams: Quantity, from sale: SaleID) -> ReturnGoods {
        let line = ReturnLine(sku: Shop.ham, soldAt: Shop.location, quantity: grams)
        return ReturnGoods(origin: .sale(sale), lines: [line])
    }

    private static func handOver(_ grams: Quantity, of order: ReservationID) -> Command {
        .fulfill(Fulfill(reservation: order, lines: [Shop.line(grams, Shop.ham)]))
    }

    @Test mutating func `each weighing is rounded once, and a printed price is charged as it is`() {
        // 0.350 kg cost 8.715, so two packages cost a cent more than 0.700 kg in one.
        #expect(shop.weigh(Self.sale(350, 350), paying: 1_743).refusal?.reason == .malformed)
        let receipt = shop.weigh(Self.sale(350, 350), paying: 1_744).receipt
        #expect(receipt?.lines.map(\.quantity) == [700] && receipt?.lines.map(\.total) == [1_744])
        let labelled = shop.weigh(Self.sale(100, 201), paying: 749, totals: [1: 500]).receipt
        #expect(labelled?.lines.map(\.total) == [749])
        shop.expectHam(7_499)
    }

    @Test mutating func `a total is refused for an item that no scale knows`() {
        let answer = shop.weigh(.sell(Sell(lines: [Shop.line(1)])), paying: 1, totals: [0: 1])
        #expect(answer.refusal?.reason == .malformed)
    }

    @Test mutating func `a sale of pieces has no totals`() {
        let receipt = shop.weigh(.sell(Sell(lines: [Shop.line(2)])), paying: 500).receipt
        #expect(receipt?.lines.map(\.total) == [nil])
    }

    @Test mutating func `allotments and the quantity bound count whole kilograms`() {
        #expect(shop.stock(Shop.ham).usableAllotment == 8_000)
        shop.describe { $0.quantityBound = 50 }
        #expect(shop.weigh(.receive(Receive(lines: [Shop.line(50_000, Shop.ham)]))).receipt != nil)
        let tooMuch = shop.weigh(.receive(Receive(lines: [Shop.line(50_001, Shop.ham)])))
        #expect(tooMuch.refusal?.reason == .quantityUnusual)
    }

    @Test(arguments: [false, true])
    mutating func `the refunds of parts add up to exactly what was paid`(isOffline: Bool) throws {
        var random = SplitMix(seed: 84)
        if isOffline { shop.cut() }
        for _ in 0..<10 {
            var left = Quantity.random(in: 3...400, using: &random)
            var paid = Int64.random(in: 1...1_000, using: &random)
            let receipt = shop.weigh(Self.sale(left), paying: paid, totals: [0: paid]).receipt
            let sale = try #require(receipt?.sale)
            while left > 0 {
                let goods = Self.back(Quantity.random(in: 1...left, using: &random), from: sale)
                let found = shop.core.basket(numbered: Reference(unchecked: sale.text))
                guard case .refund(let refund?)? = found?.quote(goods.lines) else {
                    Issue.record("the return has no refund")
                    return
                }
                #expect(shop.weigh(.returnGoods(goods), paying: refund.amount).receipt != nil)
                left -= goods.lines[0].quantity
                paid -= refund.amount
            }
            #expect(paid == 0)
        }
        shop.reconnect()
        shop.expectHam(8_500)
    }

    @Test mutating func `an exchange keeps its totals across a crash`() throws {
        let sale = try #require(shop.weigh(Self.sale(200), paying: 498).receipt?.sale)
        var request = TillRequest(id: shop.mint(), command: Self.sale(301))
        request.totals = [0: 750]
        request.payment = .paying(750, credit: 498)
        request.exchanged = ExchangedGoods(
            goods: Self.back(200, from: sale),
            refund: .paying(498, credit: 498)
        )
        shop.handle([.till(ticket: 1_000, request)])
        shop.restart()
        shop.settle()
        #expect(shop.submit(request).receipt?.lines.map(\.total) == [750])
        shop.expectHam(8_199)
    }

    @Test(arguments: [(520, 1_295), (550, 1_370), (450, 1_121)] as [(Quantity, Int64)])
    mutating func `a hand-over within the tolerance completes the order at its real weight`(
        grams: Quantity,
        due: Int64
    ) {
        let order = shop.order([Shop.line(500, Shop.ham)])
        shop.cut()
        #expect(shop.weigh(Self.handOver(551, of: order)).refusal?.reason == .exceedsOpenQuantity)
        let receipt = shop.weigh(Self.handOver(grams, of: order), paying: due).receipt
        #expect(receipt?.lines.map(\.total) == [due])
        #expect(shop.core.pickUp(order)?.lines.map(\.open) == [0])
        shop.reconnect()
        #expect(shop.cluster.state.reservation(order)?.state == .fulfilled)
        #expect(shop.cluster.state.reservation(order)?.isPaid == true)
        #expect(shop.level(Shop.ham).reserved == 0 && shop.level(Shop.ham).available >= 0)
        shop.expectHam(8_500 - grams)
    }

    @Test mutating func `a paid order that weighs more shows head office the difference`() {
        let order = shop.order([Shop.line(500, Shop.ham)])
        shop.cluster.apply(
            .markPaid(MarkPaid(reservation: order, payment: Reference(unchecked: "pi")))
        )
        shop.settle()
        #expect(shop.weigh(Self.handOver(520, of: order)).receipt?.lines.map(\.total) == [1_295])
        let handed = shop.cluster.state.reservation(order)
        #expect(handed?.agreedTotal.map(\.amount) == [1_245])
        #expect(handed?.currentTotal.map(\.amount) == [1_295])
        shop.expectHam(7_980)
    }

    @Test mutating func `a hand-over below the tolerance leaves the rest open`() {
        let order = shop.order([Shop.line(500, Shop.ham)])
        #expect(shop.weigh(Self.handOver(350, of: order), paying: 872).receipt != nil)
        #expect(shop.core.pickUp(order)?.lines.map(\.open) == [150])
        #expect(shop.weigh(Self.handOver(150, of: order), paying: 374).receipt != nil)
        #expect(shop.cluster.state.reservation(order)?.isPaid == true)
        shop.expectHam(8_000)
    }

    @Test mutating func `an upgraded agent fetches the items that were hidden from it`() {
        // An earlier release has such an item as archived, without its unit or any stock.
        var hidden = shop.stock(Shop.ham).item
        (hidden.measure, hidden.state, hidden.scaleCode) = (.piece, .archived, "")
        var writes = AgentWrites()
        writes.cleared = [.completeMirror, .measure, .level]
        writes.records[AgentKey(.item, Shop.ham.text)] = .item(hidden)
        shop.core.rows.commit(writes)
        shop.restart()
        #expect(shop.core.measures.isEmpty)
        shop.settle()
        #expect(shop.weigh(Self.sale(350), paying: 872).receipt != nil)
        shop.restart()
        shop.settle()
        #expect(shop.core.counts.resyncs == 0 && shop.core.measures[Shop.ham].unit == "kg")
        shop.expectHam(8_150)
    }
}
