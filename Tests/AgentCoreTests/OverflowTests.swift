import AgentCore
import AgentTesting
import Ledger
import Testing

@Suite struct `An agent refuses what the ledger can't hold` {
    private var shop = Shop.withCheckedReturns()
    private let overflow = Refusal.quantityOverflow(Shop.tea, Shop.location)
    private let largest = LedgerLimits.bucketMax

    private func count(_ counted: Quantity, book: Quantity) -> Command {
        let line = CountLine(sku: Shop.tea, location: Shop.location, counted: counted, book: book)
        return .count(Count(lines: [line], really: true))
    }

    @Test mutating func `a count beyond the largest stock is refused, upwards and downwards`() {
        shop.cut()
        #expect(shop.submit(count(largest, book: -largest)).refusal == overflow)
        #expect(shop.submit(count(0, book: largest)).receipt != nil)
        #expect(shop.submit(count(0, book: largest)).refusal == overflow)
        shop.reconnect()
        #expect(shop.core.counts.quarantined == 0 && shop.level().onHand == 100 - largest)
    }

    @Test(arguments: [false, true])
    mutating func `no goods arrive at the largest stock, but some may leave`(isOffline: Bool) throws
    {
        let sale = try shop.sellPaid(1)
        if isOffline { shop.cut() }
        #expect(shop.submit(count(largest, book: 99)).receipt != nil)
        let found = Adjust(lines: [Shop.line(1)], reason: Reference(unchecked: "FOUND"))
        for command in [
            .receive(Receive(lines: [Shop.line(1)])), .adjust(found),
            .returnGoods(Shop.goods(.sale(sale), 1)),
        ] as [Command] {
            #expect(shop.submit(command).refusal == overflow)
        }
        #expect(shop.sell(1).receipt != nil)
        shop.reconnect()
        #expect(shop.core.counts.quarantined == 0 && shop.level().onHand == largest - 1)
    }

    @Test mutating func `a delivery leaves room for a return that waits for the ledger`() throws {
        let sale = try shop.sellPaid(1)
        shop.submit(count(largest - 1, book: 99))
        let back = shop.begin(.returnGoods(Shop.goods(.sale(sale), 1)))
        let delivery = shop.begin(.receive(Receive(lines: [Shop.line(1)])))
        shop.settle()
        #expect(shop.answers[back].receipt != nil && shop.answers[delivery].refusal == overflow)
    }

    @Test mutating func `the parts of a count can't have more damaged units than a fact can`() {
        let most = LedgerLimits.quantityMax
        let answers = [most, 1].map { units in
            shop.submit(count(units, book: 100)) {
                ($0.countStep, $0.damaged) = (.part, [ItemLine(sku: Shop.tea, quantity: units)])
            }
        }
        #expect(answers.map(\.refusal) == [nil, overflow])
    }
}
