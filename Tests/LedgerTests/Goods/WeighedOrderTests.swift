import Ledger
import TestSupport
import Testing

@Suite struct WeighedOrderTests {
    private var scene = Scene.deli()
    private var chain = Chain()

    private mutating func order(_ grams: Quantity) {
        scene.run(.reserve(.first, .line(grams, .ham)), .confirm(.first))
    }

    private func handOver(_ grams: Quantity) -> Command { .fulfill(.first, .line(grams, .ham)) }

    @Test(
        arguments: [(450, 1_121), (480, 1_195), (520, 1_295), (550, 1_370)] as [(Quantity, Int64)]
    )
    mutating func `a hand-over within the tolerance closes the line at its own total`(
        grams: Quantity,
        cents: Int64
    ) throws {
        order(500)
        scene.run(handOver(grams))
        let order = try scene.reservation(.first)
        #expect(order.state == .fulfilled && order.lines[0].fulfilled == grams)
        #expect(
            order.agreedTotal == [.euros(cents: 1_245)] && order.amountDue == [.euros(cents: cents)]
        )
        #expect(scene.level(.ham).onHand == 2_000 - grams && scene.level(.ham).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `beyond the tolerance, more is refused and less leaves the line open`()
        throws
    {
        order(500)
        #expect(scene.send(handOver(551)).outcome.refusal?.reason == .exceedsOpenQuantity)
        scene.run(handOver(449))
        #expect(try scene.reservation(.first).lines[0].open == 51)
    }

    @Test mutating func `the tolerance applies once, and never to pieces`() {
        scene.run(
            .receive(.line(100)),
            .reserve(.first, .line(500, .ham), .line(50)),
            handOver(520)
        )
        #expect(scene.send(handOver(1)).outcome.refusal?.reason == .exceedsOpenQuantity)
        #expect(
            scene.send(.fulfill(.first, .line(51))).outcome.refusal?.reason == .exceedsOpenQuantity
        )
    }

    @Test mutating func `a heavier hand-over can't take what is promised to others`() throws {
        order(500)
        scene.run(.reserve(.second, .line(1_490, .ham)))
        #expect(scene.send(handOver(511)).outcome.refusal?.reason == .insufficientStock)
        scene.run(handOver(510))
        try scene.expectSoundJournal()
    }

    @Test mutating func `a heavier hand-over recalls the store's allotment`() {
        order(500)
        scene.run(.grant(1_500, .ham))
        scene.report(&chain)
        #expect(scene.send(handOver(520)).levelsToRecall.map(\.sku) == [.ham])
    }

    @Test mutating func `a fact beyond the tolerance is booked to the order, with a conflict`()
        throws
    {
        order(500)
        #expect(scene.report(&chain, .weighed(handOver(600), total: 1_494)) == [.unmatched])
        let order = try scene.reservation(.first)
        #expect(order.isPaid && order.lines[0].fulfilled == 600)
        #expect(scene.mismatches == [.exceedsOpenQuantity])
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order that was paid elsewhere is priced by the kilo`() throws {
        let line = OrderLine(
            sku: .ham,
            location: .north,
            quantity: 350,
            price: .euros(cents: 2_490)
        )
        let order = BookPaidOrder(source: .till, number: .order, lines: [line], payment: .order)
        scene.run(order.command)
        #expect(try scene.reservation(order.reservation).agreedTotal == [.euros(cents: 872)])
    }

    @Test mutating func `a part of a price label is refunded as its share of the printed price`()
        throws
    {
        scene.report(&chain, .weighed(.sell(as: .sale, .line(350, .ham)), total: 900))
        let sale = try #require(scene.state.sale(.sale))
        #expect(sale.receipt?.total(ofLine: 0, quantity: 350) == .euros(cents: 900))
        #expect(sale.basket.refund(for: [.back(100, .ham)]) == [.euros(cents: 257)])
        #expect(
            scene.send(.refund(901, for: .back(350, .ham))).outcome.refusal?.reason
                == .exceedsPayment
        )
    }

    @Test(arguments: 1...40 as ClosedRange<UInt64>)
    mutating func `an order that tills hand over in parts is paid, and refunded to the cent`(
        seed: UInt64
    ) throws {
        var random = SplitMix(seed: seed)
        order(Quantity.random(in: 100...1_500, using: &random))
        var (handed, paid) = (Quantity(0), Int64(0))
        while case let open = try scene.reservation(.first).lines[0].open, open > 0 {
            let grams = Quantity.random(in: 1...open + 10, using: &random)
            let total = Measure.kilos.total(of: grams, at: 2_490)
            #expect(scene.report(&chain, .weighed(handOver(grams), total: total)) == [[]])
            (handed, paid) = (handed + grams, paid + total)
        }
        #expect(try scene.reservation(.first).isPaid)
        // Parts that were rounded one by one can add up to more than the line, whose total limits the refund.
        let expected = min(paid, Measure.kilos.total(of: handed, at: 2_490))
        #expect(try returnAll(handed, of: .reservation(.first), &random) == expected)
    }

    @Test(arguments: 1...40 as ClosedRange<UInt64>)
    mutating func `the refunds of all parts of a weighed sale add up to its payment`(
        seed: UInt64
    ) throws {
        var random = SplitMix(seed: seed)
        let (grams, total) = (
            Quantity.random(in: 1...2_000, using: &random),
            Int64.random(in: 1...5_000, using: &random)
        )
        var fact = Fact.weighed(.sell(as: .sale, .line(grams, .ham)), total: total)
        let discount = Int64.random(in: 0..<total, using: &random)
        fact.payment = .cash(total - discount, discount: discount)
        scene.report(&chain, fact)
        #expect(try returnAll(grams, of: .sale(.sale), &random) == total - discount)
    }

    /// Returns the ham in random parts at the refunds that the ledger suggests, and returns their sum.
    private mutating func returnAll(
        _ grams: Quantity,
        of origin: ReturnGoods.Origin,
        _ random: inout SplitMix
    ) throws -> Int64 {
        var (left, refunded) = (grams, Int64(0))
        while left > 0 {
            let part = ReturnLine.back(Quantity.random(in: 1...left, using: &random), .ham)
            let basket =
                scene.state.sale(.sale)?.basket ?? scene.state.reservation(.first)?.basket
            let refund = try #require(basket?.refund(for: [part]).first).amount
            scene.run(.refund(refund, for: part, of: origin))
            (left, refunded) = (left - part.quantity, refunded + refund)
        }
        try scene.expectSoundJournal()
        return refunded
    }
}
