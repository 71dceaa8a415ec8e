import Ledger
import Testing

@Suite struct RefundTests {
    private var scene = Scene.shop()
    private var chain = Chain()

    private func sale() throws -> Sale { try #require(scene.state.sale(.sale)) }

    @Test
    mutating func `the refunds of single units add up to exactly what was paid after the discount`()
        throws
    {
        scene.report(&chain, .paidSale(3, discount: 100))
        var amounts: [Int64] = []
        for _ in 0..<3 {
            let due = try #require(sale().basket.refund(for: [.back(1)]).first)
            scene.run(.refund(due.amount, for: .back(1, to: .south)))
            #expect(scene.state.journal.last?.refund?.amount == due)
            amounts.append(due.amount)
        }
        #expect(amounts == [66, 67, 67])
        #expect(try sale().basket.refund(for: [.back(1)]) == [.euros(cents: 0)])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a unit that came back without a refund is not refunded with the next one`()
        throws
    {
        scene.report(&chain, .paidSale(2))
        scene.run(.refund(100, for: .back(1)), .back(.back(1)))
        #expect(scene.state.journal.last?.refund == nil)
        var basket = try sale().basket
        (basket.refunds, basket.lines[0].returned) = ([], 1)
        #expect(basket.refund(for: [.back(5), .back(1, .pear)]) == [.euros(cents: 100)])
    }

    @Test
    func
        `a payment without prices is shared equally, and prices without a payment are only a suggestion`()
    {
        let line = Basket.Line(sku: .apple, location: .north, units: 4, returned: 0, price: nil)
        var basket = Basket(lines: [line], paid: [.euros(cents: 90)], refunds: [])
        #expect(basket.refund(for: [.back(2)]) == [.euros(cents: 45)])
        basket.paid = nil
        #expect(basket.refund(for: [.back(2)]) == [])
        basket.lines[0].price = .euros(cents: 7)
        #expect(
            basket.refund(for: [.back(2)]) == [.euros(cents: 14)]
                && basket.refundable(in: "EUR") == nil
        )
    }

    @Test mutating func `invariant 13: a refund beyond what remains of the payment is refused`()
        throws
    {
        scene.report(&chain, .paidSale(2))
        scene.run(.refund(150, for: .back(1)))
        #expect(
            scene.send(.refund(51, for: .back(1))).outcome
                == .refused(.exceedsPayment(remaining: .euros(cents: 50)))
        )
        var dollars = Payment.cash(1)
        dollars.currency = "USD"
        let command = ReturnGoods(origin: .sale(.sale), lines: [.back(1)], refund: dollars)
        #expect(scene.send(.returnGoods(command)).outcome.refusal?.reason == .exceedsPayment)
        #expect(scene.level().onHand == 9)
    }

    @Test mutating func `invariant 13: a fact that refunds too much is booked with a conflict`()
        throws
    {
        scene.report(&chain, .paidSale(2))
        #expect(
            scene.report(&chain, Fact(command: .back(.back(1)), payment: .cash(201))) == [
                .unmatched
            ]
        )
        #expect(try scene.mismatches == [.exceedsPayment] && sale().lines[0].returned == 1)
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `invariant 13: the audit reports an excessive refund and a repeated return`()
        throws
    {
        scene.report(&chain, .paidSale(2))
        scene.run(.refund(100, for: .back(1), id: "a"), .refund(100, for: .back(1), id: "b"))
        var (row, wrong) = (try #require(scene.state.journal.last), try sale())
        wrong.refunds[1].id = wrong.refunds[0].id
        wrong.refunds[1].payment = .cash(101)
        row.cause = .request(
            RequestID(unchecked: "r"),
            digest: 0,
            actor: .anonymous,
            outcome: .sale(wrong)
        )
        #expect(row.violations().map(\.invariant) == [13, 13])
    }

    @Test mutating func `an order is refunded only once it is paid`() throws {
        scene.run(
            .reserve(.first, .line(3)),
            .confirm(.first),
            .fulfill(.first, .line(2)),
            .price(900)
        )
        let refund = Command.refund(200, for: .back(2), of: .reservation(.first))
        #expect(
            scene.send(refund).outcome == .refused(.exceedsPayment(remaining: .euros(cents: 0)))
        )
        scene.run(.markPaid(.first), refund)
        #expect(try scene.reservation(.first).basket.refundable(in: "EUR") == .euros(cents: 100))
        try scene.expectSoundJournal()
    }

    @Test(arguments: [true, false])
    mutating func `a return that arrives as a command and as a fact is booked once`(
        commandFirst: Bool
    ) throws {
        scene.report(&chain, .paidSale(3))
        let command = Command.refund(100, for: .back(1), id: "back-1")
        let fact = Fact(command: .refund(nil, for: .back(1), id: "back-1"), payment: .cash(100))
        if commandFirst { scene.run(command) }
        #expect(scene.report(&chain, fact) == [[]])
        #expect(
            scene.send(command).outcome == .refused(.returnExists(Reference(unchecked: "back-1")))
        )
        #expect(scene.state.journal.compactMap(\.refund?.amount) == [.euros(cents: 100)])
        let reported = scene.state.journal.count {
            if case .fact(let trace, _, _) = $0.cause {
                $0.kind == .returnGoods && trace.payment != nil
            } else {
                false
            }
        }
        #expect(
            reported == (commandFirst ? 0 : 1) && scene.level().onHand == 8
                && scene.mismatches == []
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `an offline store's return matches the sale of another store`() throws {
        scene.run(.receive(.line(5, at: .south)), .sell(as: .sale, .line(1, at: .south)))
        #expect(
            scene.report(&chain, .told(.back(.back(1))), .told(.back(.back(1)))) == [
                [], .unmatched,
            ]
        )
        #expect(try sale().lines[0].returned == 1 && scene.mismatches == [.exceedsSoldQuantity])
        #expect(scene.level(at: .south).onHand == 4)
        try scene.expectSoundJournal()
    }

    @Test(arguments: [true, false])
    mutating func `an archived item can be returned as damaged from the newest feature version on`(
        isNewest: Bool
    ) {
        scene.featureVersion = isNewest ? .newest : .first
        scene.run(.sell(as: .sale, .line(10)), .item(.apple, state: .archived))
        #expect(
            scene.send(.back(.back(1), as: .damaged)).outcome.refusal
                == (isNewest ? nil : .itemArchived(.apple))
        )
        #expect(scene.level().unavailable == (isNewest ? 1 : 0))
    }

    @Test
    mutating func
        `below the newest feature version a returned sale is stored without receipt and refunds`()
        throws
    {
        scene.featureVersion = .first
        scene.report(&chain, .paidSale(2), Fact(command: .back(.back(1)), payment: .cash(900)))
        let lines = [SaleLine(sku: .apple, location: .north, sold: 2, returned: 1)]
        #expect(try sale() == Sale(id: .sale, lines: lines, version: 2) && scene.mismatches == [])
    }

    @Test func `a negative refund is invalid, and so is a refund inside a fact's command`() {
        #expect(
            Request(.refund(-1, for: .back(1))).validate().map(\.field) == ["refund.tenders.amount"]
        )
        #expect(
            Fact(command: .refund(1, for: .back(1))).violations(at: .north).map(\.field) == [
                "refund"
            ]
        )
    }
}
