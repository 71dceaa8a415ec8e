import Ledger
import Testing

/// Tests totals of the largest quantities and prices that the ledger accepts.
struct LargeTotalTests {
    private let most = LedgerLimits.totalMax

    @Test func `a total is exact below the limit, and stays too large once it was`() {
        #expect((most - 2).plus(1).ifExact == most - 1)
        #expect((2 - most).minus(1).ifExact == 1 - most)
        #expect((most - 1).plus(1).minus(5).isTooLarge)
        #expect((1 - most).minus(1).plus(5).isTooLarge)
        #expect(Int64.max.minus(.max).isTooLarge)
        #expect(Int64.zero.minus(.min).isTooLarge)
    }

    @Test(arguments: [(999_999, false), (1_000_000, true)] as [(Quantity, Bool)])
    func `an order is refused if its total is too large`(units: Quantity, isRefused: Bool) throws {
        var scene = Scene.shop()
        let price = Money.euros(cents: LedgerLimits.priceMax)
        scene.run(.price(price.amount), .receive(.line(units)), .reserve(.first, .line(units)))
        let paid = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: Reference(unchecked: "1"),
            lines: [OrderLine(sku: .apple, location: .north, quantity: units, price: price)],
            payment: Reference(unchecked: "pi_1")
        )
        for command in [.confirm(.first), Command.bookPaidOrder(paid)] {
            let outcome = scene.send(command).outcome
            #expect(outcome.refusal?.reason == (isRefused ? .malformed : nil))
            guard !isRefused else { continue }
            #expect(outcome.reservation?.agreedTotal == [.euros(cents: units * price.amount)])
        }
        #expect(scene.level().reserved == (isRefused ? units : 2 * units))
        try scene.expectSoundJournal()
    }

    @Test func `a receipt's line has no total if that is too large`() {
        let receipt = SaleReceipt(prices: [.euros(cents: LedgerLimits.priceMax)], payment: nil)
        #expect(receipt.total(ofLine: 0, quantity: 2) == .euros(cents: 2 * LedgerLimits.priceMax))
        #expect(receipt.total(ofLine: 0, quantity: LedgerLimits.quantityMax) == nil)
    }

    @Test func `a store gets no allotment that would overflow its total`() throws {
        var scene = Scene.shop()
        var agent = try scene.storeAgent()
        agent.allottedUnits = .max - 2
        scene.state.setStoreRecord(.agent(agent), key: .agent(LocationKey(1)))
        scene.run(.grant(2))
        #expect(scene.send(.grant(1)).outcome.refusal == .quantityOverflow(.apple, .north))
    }
}
