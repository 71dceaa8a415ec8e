import Ledger
import Testing

/// Tests discounts on one line of a till's sale.
@Suite struct LineDiscountTests {
    private var scene = Scene.shop()
    private var chain = Chain()

    /// Returns a sale of three apples and a pear at 100 cents each.
    private static func sale(off cents: Int64, _ sku: SKU = .apple, shared: Int64 = 0) -> Fact {
        var payment = Payment.cash(400 - cents - shared, discount: shared)
        var own = Payment.Part(label: Reference(unchecked: "BRUISED"), amount: cents)
        own.sku = sku
        payment.discounts.append(own)
        return Fact(
            command: .sell(as: .sale, .line(3), .line(1, .pear)),
            prices: [.euros(cents: 100), .euros(cents: 100)],
            payment: payment
        )
    }

    private mutating func refunds(of lines: ReturnLine...) throws -> [Int64] {
        var amounts: [Int64] = []
        for line in lines {
            let basket = try #require(scene.state.sale(.sale)).basket
            let due = try #require(basket.refund(for: [line]).first)
            scene.run(.refund(due.amount, for: line))
            #expect(scene.state.journal.last?.refund?.amount == due)
            amounts.append(due.amount)
        }
        try scene.expectSoundJournal()
        return amounts
    }

    @Test
    mutating func `another line is refunded in full, and the discounted one with what was paid`()
        throws
    {
        scene.report(&chain, Self.sale(off: 100))
        #expect(try refunds(of: .back(1), .back(1, .pear), .back(2)) == [67, 100, 133])
    }

    @Test
    mutating func `a discount on the whole sale is shared by what the lines cost after their own`()
        throws
    {
        scene.report(&chain, Self.sale(off: 200, shared: 20))
        #expect(try refunds(of: .back(1, .pear), .back(3)) == [90, 90])
    }

    @Test mutating func `a line's discount follows its item through a rename`() throws {
        let new = SKU(unchecked: "gala")
        scene.run(.renameItem(RenameItem(sku: .apple, newSKU: new, expectedVersion: nil)))
        var fact = Self.sale(off: 300, new)
        fact.command = .sell(as: .sale, .line(3, new), .line(1, .pear))
        scene.report(&chain, fact)
        let stored = try #require(scene.state.sale(.sale))
        #expect(stored.basket.lines.map(\.discount) == [300, 0])
        #expect(
            stored.withPresentSKUs(scene.state.renames).basket.lines.map(\.discount) == [300, 0]
        )
    }

    @Test func `a line's discount must name a line of a sale, and not exceed it`() {
        func fields(_ fact: Fact) -> [String] { fact.violations(at: .north).map(\.field) }
        #expect(fields(Self.sale(off: 100, .pear)) == [])
        #expect(fields(Self.sale(off: 101, .pear)) == ["payment.discounts.amount"])
        #expect(fields(Self.sale(off: 1, SKU(unchecked: "plum"))) == ["payment.discounts.sku"])
        var other = Self.sale(off: 1)
        other.payment?.tenders[0].sku = .apple
        #expect(fields(other) == ["payment.tenders.sku"])
        other = Fact(command: .back(.back(1)), payment: Self.sale(off: 1).payment)
        #expect(fields(other) == ["payment.discounts.sku"])
    }
}
