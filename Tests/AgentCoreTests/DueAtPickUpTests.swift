import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Charging what is due` {
    private var shop = Shop.deli()

    private static func euros(_ cents: Int64) -> Money { Money(amount: cents, currency: "EUR") }

    private mutating func handOver(
        _ line: StockLine,
        of order: ReservationID,
        paying amount: Int64
    ) -> TillAnswer? {
        shop.weigh(.fulfill(Fulfill(reservation: order, lines: [line])), paying: amount)
    }

    @Test mutating func `a prepaid order that weighs more is charged the difference`() throws {
        let order = shop.order([Shop.line(500, Shop.ham)])
        shop.cluster.apply(
            .markPaid(MarkPaid(reservation: order, payment: Reference(unchecked: "pi")))
        )
        shop.settle()
        shop.cut()
        let heavier = Shop.line(550, Shop.ham)
        #expect(handOver(heavier, of: order, paying: 1_370).refusal?.reason == .malformed)
        #expect(handOver(heavier, of: order, paying: 125).receipt?.lines.map(\.total) == [1_370])
        // Offline, the store must not take the difference for all that was paid.
        let own = shop.core.basket(numbered: Reference(unchecked: order.text))
        let back = ReturnLine(sku: Shop.ham, soldAt: Shop.location, quantity: 550)
        #expect(own?.quote([back]) == .refund(Self.euros(1_370)))
        shop.reconnect()
        let balance = try #require(shop.cluster.state.reservation(order)?.balance.first)
        #expect([balance.paid, balance.due, balance.owed] == [1_370, 0, 0])
        shop.expectHam(7_950)
    }

    @Test mutating func `an offline till charges an offer, shipping and a discount in two parts`()
        throws
    {
        let order = ReservationID(unchecked: "offer")
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "web"))
        let hold = Reserve(
            reservation: order,
            owner: owner,
            lines: [Shop.line(3)],
            ttl: LedgerLimits.ttlMax
        )
        let total = LineTotal(sku: Shop.tea, location: Shop.location, total: Self.euros(700))
        shop.cluster.apply(.reserve(hold))
        shop.cluster.apply(
            .confirm(
                Confirm(
                    reservation: order,
                    lineTotals: [total],
                    shipping: Self.euros(90),
                    discount: Self.euros(70)
                )
            )
        )
        shop.settle()
        shop.cut()
        #expect(handOver(Shop.line(1), of: order, paying: 250).refusal?.reason == .malformed)
        #expect(handOver(Shop.line(1), of: order, paying: 233 - 23 + 90).receipt != nil)
        shop.restart()
        #expect(shop.core.pickUp(order)?.amountDue == [Self.euros(420)])
        #expect(handOver(Shop.line(2), of: order, paying: 420).receipt != nil)
        shop.reconnect()
        let booked = try #require(shop.cluster.state.reservation(order))
        #expect(booked.isPaid && booked.unsettled == [] && shop.cluster.conflicts.isEmpty)
        shop.expectTakingsMatchJournal()
    }

    @Test mutating func `a paid sale is refused if one of its items has no price`() {
        let sofa = SKU(unchecked: "SOFA")
        shop.add(sofa, price: 0, stock: 5) { $0.currency = "" }
        let sale = Command.sell(Sell(lines: [Shop.line(1), Shop.line(1, sofa)]))
        #expect(shop.weigh(sale, paying: 250).refusal == .itemNotPriced(sofa))
        #expect(shop.weigh(sale).receipt != nil)
    }
}
