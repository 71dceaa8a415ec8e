import Ledger
import Testing

@Suite struct OrderPriceTests {
    @Test func `invariant 15: an order keeps the prices of the moment of its confirmation`() throws
    {
        var scene = Scene.shop()
        scene.run(
            .offer(90),
            .reserve(.first, .line(2), .line(3, .pear)),
            .confirm(.first),
            .offer(500),
            .price(700, of: .pear),
            .forceRelease(.first, .line(1, .pear))
        )
        let order = try scene.reservation(.first)
        #expect(order.terms?.prices == [.euros(cents: 90), .euros(cents: 100)])
        #expect(order.agreedTotal == [.euros(cents: 480)])
        #expect(order.currentTotal == [.euros(cents: 380)] && order.amountDue == order.currentTotal)
        try scene.expectSoundJournal()
    }

    @Test
    func `an old order may have a line without a price, and each currency has its own total`()
        throws
    {
        var scene = Scene.shop()
        scene.featureVersion = .thirdRelease
        scene.run(
            .price(0, currency: "", of: .late),
            .price(30, currency: "USD", of: .pear),
            .receive(.line(1, .late)),
            .reserve(.first, .line(1, .late), .line(2), .line(2, .pear)),
            .release(.first, .line(1)),
            .confirm(.first)
        )
        let order = try scene.reservation(.first)
        #expect(order.terms?.prices.map { $0?.amount } == [nil, 100, 30])
        #expect(order.agreedTotal == [.euros(cents: 100), Money(amount: 60, currency: "USD")])
    }

    @Test
    func `a price that differs from the expected one refuses the confirmation, and the hold stays`()
        throws
    {
        var scene = Scene.shop()
        scene.run(.reserve(.first, .line(1), .line(1, .pear)), .offer(120))
        func prices(_ cents: Int64?, at location: LocationID = .north) -> [LinePrice] {
            [LinePrice(sku: .apple, location: location, price: cents.map(Money.euros))]
        }
        func confirm(_ expected: [LinePrice]) -> Outcome {
            scene.send(.confirm(Confirm(reservation: .first, expectedPrices: expected))).outcome
        }
        #expect(confirm(prices(100)) == .refused(.priceChanged(.first, prices(120))))
        #expect(confirm(prices(nil)) == .refused(.priceChanged(.first, prices(120))))
        #expect(
            confirm(prices(120, at: .south))
                == .refused(.priceChanged(.first, prices(nil, at: .south)))
        )
        #expect(confirm(prices(120)).reservation?.agreedTotal == [.euros(cents: 220)])
        try scene.expectSoundJournal()
    }

    @Test func `a changed price doesn't take the stock of an expired hold again`() throws {
        var scene = Scene.shop()
        scene.run(.reserve(.first, .line(1), ttl: 1))
        scene.pass(milliseconds: 5)
        let stale = [LinePrice(sku: .apple, location: .north, price: .euros(cents: 1))]
        #expect(
            scene.send(.confirm(Confirm(reservation: .first, expectedPrices: stale))).outcome
                .isRefusal
        )
        #expect(scene.level().reserved == 0)
    }

    @Test func `an order from an older feature version has no recorded price`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(2)), .confirm(.first))
        let order = try scene.reservation(.first)
        #expect(order.terms == nil && order.agreedTotal == [] && order.basket.paid == nil)
    }

    @Test
    func `the largest order of the third release replays with its total at the largest amount`()
        throws
    {
        var scene = Scene.shop()
        scene.featureVersion = .thirdRelease
        let all = StockLine.line(LedgerLimits.quantityMax)
        scene.run(
            .price(LedgerLimits.priceMax),
            .receive(all),
            .reserve(.first, all),
            .confirm(.first)
        )
        scene.run(.markPaid(.first), .fulfill(.first))
        let order = try scene.reservation(.first)
        #expect(order.agreedTotal == [.euros(cents: .max)])
        #expect(
            order.basket.refund(for: [.back(LedgerLimits.quantityMax)]) == [.euros(cents: .max)]
        )
    }

    @Test func `two restores of one backup give their orders different numbers`() throws {
        var original = Scene.shop()
        original.run(.reserve(.first, .line(1), ttl: 86_400_000))
        let numbers = [nil, 1_024, 2_079].map { (seconds: UInt64?) in
            var scene = original
            if let seconds {
                scene.state.header.position = Position(
                    scene.state.header.position.rawValue + Position.restoreGap
                )
                scene.clock = seconds * 1_000_000
            }
            return scene.send(.confirm(Confirm(reservation: .first, recipient: .ana))).outcome
                .reservation?.orderReference?.text
        }
        #expect(numbers == ["W9", "W9-100", "W9-20Z"])
    }
}
