import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Goods that a till can't find` {
    private var shop = Shop.withWholeShelf()
    private let order: ReservationID

    init() { order = shop.recallAndOrder(3) }

    private mutating func count(_ counted: Quantity, damaged: Quantity?, step: CountStep? = nil) {
        let line = CountLine(sku: Shop.tea, location: Shop.location, counted: counted, book: 100)
        let answer = shop.submit(.count(Count(lines: [line]))) {
            $0.damaged = damaged.map { [ItemLine(sku: Shop.tea, quantity: $0)] } ?? []
            $0.countStep = step
        }
        #expect(answer.receipt != nil)
    }

    private mutating func expectAfterReconnecting(unavailable: Quantity, allotted: Quantity) {
        #expect(shop.stock().unavailable == unavailable)
        shop.reconnect()
        #expect(shop.level().unavailable == unavailable && shop.level().allotted == allotted)
        #expect(shop.cluster.conflicts.isEmpty)
        shop.expectAgreement()
    }

    @Test mutating func `an offline report stops sales and the hand-over, also after a restart`() {
        shop.cut()
        #expect(shop.reportMissing(order, 4).refusal?.reason == .exceedsOpenQuantity)
        #expect(shop.reportMissing(order, 2).receipt != nil)
        shop.restart()
        #expect(shop.core.pickUp(order)?.lines.map(\.waiting) == [2])
        #expect(shop.core.pickUp(order)?.isAtRisk == true)
        #expect(shop.sell(1).refusal?.reason == .insufficientStock)
        #expect(shop.handOver(order, 2).refusal?.reason == .exceedsOpenQuantity)
        #expect(shop.handOver(order, 1).receipt != nil)
        expectAfterReconnecting(unavailable: 99, allotted: 0)
        #expect(shop.core.pickUp(order)?.isAtRisk == true)
    }

    @Test mutating func `a unit that is sold anyway is no longer missing`() {
        shop.cut()
        shop.reportMissing(order, 2)
        #expect(
            shop.submit(.sell(Sell(lines: [Shop.line(1)]))) { $0.isInHand = true }.receipt != nil
        )
        expectAfterReconnecting(unavailable: 98, allotted: 0)
    }

    @Test(arguments: [false, true], [nil, 0, 5, 99] as [Quantity?])
    mutating func `a count puts missing units back on sale, except the damaged ones`(
        isOffline: Bool,
        damaged: Quantity?
    ) {
        if isOffline { shop.cut() }
        shop.reportMissing(order, 2)
        count(100, damaged: damaged)
        expectAfterReconnecting(unavailable: damaged ?? 0, allotted: 99 - (damaged ?? 0))
    }

    @Test(arguments: [false, true])
    mutating func `an open count settles units that go missing before it is booked`(atTill: Bool) {
        let broken = MarkUnavailable(lines: [Shop.line(2)], reason: Reference(unchecked: "broken"))
        shop.submit(.markUnavailable(broken))
        count(100, damaged: 2, step: .part)
        let report = Command.reportMissing(ReportMissing(reservation: order, lines: [Shop.line(3)]))
        if atTill { shop.submit(report) } else { shop.cluster.apply(report) }
        shop.settle()
        count(100, damaged: nil, step: .book)
        expectAfterReconnecting(unavailable: 2, allotted: 98)
    }

    @Test mutating func `a hold that another has replaced takes no order's place in a shortage`() {
        let all = ItemLine(sku: Shop.tea, quantity: shop.level().allotted)
        shop.cluster.apply(.recallAllotment(RecallAllotment(location: Shop.location, lines: [all])))
        shop.settle()
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "cart"))
        let (first, second) = (ReservationID(unchecked: "a"), ReservationID(unchecked: "b"))
        for (id, units, replaced) in [(first, Quantity(2), nil), (second, 1, first)] {
            var hold = Reserve(
                reservation: id,
                owner: owner,
                lines: [Shop.line(units)],
                ttl: LedgerLimits.ttlMax
            )
            hold.replaces = replaced
            #expect(!shop.cluster.apply(.reserve(hold)).isRefusal)
        }
        shop.cluster.apply(.confirm(Confirm(reservation: second)))
        shop.settle()
        shop.cut()
        shop.submit(.sell(Sell(lines: [Shop.line(97)]))) { $0.isInHand = true }
        let shown = shop.core.pickUps(limit: 9)
        #expect(Set(shown.map(\.id)) == [order, second])
        #expect(shown.filter(\.isAtRisk).count == 1)
    }

    @Test mutating func `a shortage puts the newest orders at risk`() {
        let newer = shop.recallAndOrder(2)
        shop.cut()
        for (sold, atRisk) in [(95, []), (2, [newer]), (1, [order, newer])] {
            shop.submit(.sell(Sell(lines: [Shop.line(Quantity(sold))]))) { $0.isInHand = true }
            #expect(Set(shop.core.pickUps(limit: 9).filter(\.isAtRisk).map(\.id)) == Set(atRisk))
        }
    }
}
