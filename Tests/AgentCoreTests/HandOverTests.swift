import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Handing over orders` {
    private var shop = Shop.withCheckedReturns()

    private mutating func handOver(
        _ id: ReservationID,
        _ quantity: Quantity,
        paying amount: Int64?,
        releasesRest: Bool = false
    ) -> TillAnswer? {
        let command = Fulfill(
            reservation: id,
            lines: [Shop.line(quantity)],
            releasesRest: releasesRest
        )
        return shop.submit(.fulfill(command)) { $0.payment = amount.map { .paying($0) } }
    }

    @Test
    mutating func `an order is paid at its agreed price, in as many parts as it is handed over`() {
        let id = shop.order([Shop.line(3)])
        let dearer = Money(amount: 400, currency: "EUR")
        shop.cluster.apply(
            .setOffer(SetOffer(sku: Shop.tea, location: Shop.location, price: dearer))
        )
        shop.settle()
        #expect(handOver(id, 1, paying: 400).refusal?.reason == .malformed)
        #expect(handOver(id, 1, paying: 250).receipt?.payment?.receipt.text == "shop-261225-1")
        #expect(shop.core.pickUp(id)?.isPaid == false)
        #expect(handOver(id, 2, paying: 500).receipt?.lines.map(\.price?.amount) == [250])
        #expect(shop.cluster.state.reservation(id)?.isPaid == true)
        #expect(shop.takings().sales == 2 && shop.takings().amounts == ["taken CASH": 750])
        shop.expectTakingsMatchJournal()
    }

    @Test mutating func `a paid order takes no second payment, and adds nothing to the takings`() {
        let id = shop.order([Shop.line(1)])
        let reference = Reference(unchecked: "pi")
        shop.cluster.apply(.markPaid(MarkPaid(reservation: id, payment: reference)))
        shop.settle()
        #expect(handOver(id, 1, paying: 250).refusal == .alreadyPaid(id, reference))
        #expect(handOver(id, 1, paying: nil).receipt?.lines.map(\.price?.amount) == [250])
        #expect(shop.takings() == Takings())
    }

    @Test mutating func `an order without recorded prices is paid at the store's price`() {
        shop.cluster.featureVersion = .first
        let id = shop.order([Shop.line(2)])
        shop.cluster.featureVersion = .newest
        #expect(shop.core.pickUp(id)?.terms == nil)
        #expect(handOver(id, 2, paying: 500).receipt != nil)
        shop.expectTakingsMatchJournal()
    }

    @Test mutating func `an offline till hands over a part and cancels the rest`() {
        let id = shop.order([Shop.line(3), Shop.line(1, Shop.cup)])
        shop.cut()
        #expect(handOver(id, 2, paying: 500, releasesRest: true).receipt != nil)
        shop.restart()
        #expect(shop.core.pickUps(limit: 9).first?.lines.map(\.released) == [1, 1])
        #expect(handOver(id, 1, paying: 250).refusal?.reason == .exceedsOpenQuantity)
        shop.reconnect()
        #expect(shop.core.pickUps(limit: 9).isEmpty && shop.cluster.conflicts.isEmpty)
        #expect(shop.level().reserved == 0 && shop.level(Shop.cup).reserved == 0)
        shop.expectTakingsMatchJournal()
        shop.expectAgreement()
    }

    @Test
    mutating func
        `a payment for an order that was paid during an outage is booked, with a conflict`()
    {
        let id = shop.order([Shop.line(1)])
        shop.cut()
        shop.cluster.apply(
            .markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi")))
        )
        #expect(handOver(id, 1, paying: 250).receipt != nil)
        shop.reconnect()
        #expect(shop.cluster.conflicts.map(\.mismatch) == [.alreadyPaid])
        shop.expectTakingsMatchJournal()
    }

    @Test
    mutating func `an offline till finds its hand-over by either number, and takes it back once`()
        throws
    {
        let id = shop.order([Shop.line(2)])
        for _ in 1...2 { #expect(handOver(id, 1, paying: 250).receipt != nil) }
        let number = try #require(shop.cluster.state.reservation(id)?.orderReference)
        shop.cut()
        for name in [number, Reference(unchecked: "261225-1")] {
            let found = shop.core.basket(numbered: name)
            #expect(found?.origin == .reservation(id) && found?.basket.lines.map(\.units) == [2])
        }
        #expect(shop.refund(.sale(SaleID(unchecked: number.text)), 2, 500).receipt != nil)
        #expect(shop.refund(.reservation(id), 1, 250).refusal?.reason == .exceedsSoldQuantity)
        shop.reconnect()
        #expect(shop.cluster.state.reservation(id)?.lines.map(\.returned) == [2])
        #expect(shop.cluster.conflicts.isEmpty)
    }

    // MARK: Recipients

    /// Gives the agent an order's recipient, which only a real node's feed would have.
    private mutating func orderWithRecipient(followsErasures: Bool) throws -> ReservationID {
        let recipient = Recipient(name: "Ana Lima", contact: "ana@example.com", address: "Rua A")
        let id = shop.order([Shop.line(1)], recipient: recipient)
        var order = try #require(shop.cluster.state.reservation(id))
        order.recipient = recipient
        var writes = AgentWrites()
        writes.records[AgentKey(.reservation, id.text)] = .reservation(order)
        if !followsErasures { writes.cleared = [.completeMirror] }
        shop.core.rows.commit(writes)
        return id
    }

    @Test mutating func `an erasure during an outage reaches the order, which stays a delivery`()
        throws
    {
        let id = try orderWithRecipient(followsErasures: true)
        shop.cut()
        shop.restart()
        shop.cluster.apply(.eraseRecipients(EraseRecipients(orders: [id])))
        #expect(shop.core.pickUp(id)?.recipient?.name == "Ana Lima")
        shop.calls = []
        shop.cut()
        shop.reconnect()
        #expect(shop.core.pickUp(id)?.recipient == Recipient(redactedForDelivery: true))
        #expect(shop.core.counts.resyncs == 0)
    }

    @Test
    mutating func
        `recipients from an earlier release are fetched again, because it ignored erasures`()
        throws
    {
        let id = try orderWithRecipient(followsErasures: false)
        shop.restart()
        shop.settle()
        #expect(shop.core.pickUp(id)?.recipient?.isRedacted == true)
    }
}
