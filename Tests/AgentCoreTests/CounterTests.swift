import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Receipts and lookups at the till` {
    private let two = Command.sell(Sell(lines: [Shop.line(2)]))

    private func cash(_ amount: Int64, change: Int64 = 0, day: String = "261225") -> Payment {
        Payment(
            receipt: Reference(unchecked: day),
            currency: "EUR",
            tenders: [Payment.Part(label: Payment.cash, amount: amount)],
            change: change
        )
    }

    private func count(_ counted: Quantity, book: Quantity) -> Command {
        .count(
            Count(lines: [
                CountLine(sku: Shop.tea, location: Shop.location, counted: counted, book: book)
            ])
        )
    }

    @Test
    func `receipts are numbered per day without gaps, and their totals match the day's takings`() {
        var shop = Shop()
        shop.cut()
        var numbers: [String?] = []
        for payment in [
            cash(1_000, change: 500), cash(499), cash(.max), cash(400, change: -100), cash(500),
            cash(500, day: "261226"),
        ] {
            numbers.append(shop.submit(two) { $0.payment = payment }.receipt?.payment?.receipt.text)
            shop.restart()
        }
        #expect(numbers == ["shop-261225-1", nil, nil, nil, "shop-261225-2", "shop-261226-1"])
        let takings = AgentScan.whole(from: Takings()) { shop.core.addTakings(of: "261225", &$0) }
        #expect(takings.sales == 2 && takings.taken.map(\.amount) == [1_000])
        shop.reconnect()
        #expect(shop.level().onHand == 94)
        shop.expectAgreement()
    }

    @Test func `a receipt can be looked up for a hundred days, and is then deleted`() {
        var settings = AgentSettings.withWatermarks
        settings.retainedFactsMin = 2
        var shop = Shop(settings: settings)
        shop.clock.wall = shop.core.head.lastSeenTime
        let receipt = shop.submit(two) { $0.payment = cash(500) }.receipt
        #expect(receipt != nil)
        for kept in [receipt, nil] {
            for _ in 0..<9 {
                shop.cluster.pass(10 * 86_400_000)
                shop.sell(1)
            }
            #expect(shop.core.receipt(named: SaleID(unchecked: "261225-1")) == kept)
        }
    }

    @Test(arguments: [false, true])
    func `goods in the customer's hand are sold beyond the recorded stock, and marked as overdrawn`(
        isCutOff: Bool
    ) {
        var shop = Shop()
        if isCutOff { shop.cut() }
        let all = Command.sell(Sell(lines: [Shop.line(101)]))
        #expect(shop.submit(all).refusal?.reason == .insufficientStock)
        let receipt = shop.submit(all) { $0.isInHand = true }.receipt
        #expect(receipt?.lines.map(\.overdrawn) == [isCutOff ? 93 : 1])
        shop.reconnect()
        #expect(shop.level().onHand == -1)
    }

    @Test
    func
        `partial counts add up, and can be booked only once and only with the totals that were shown`()
    {
        var shop = Shop()
        let id = shop.mint()
        for _ in 1...2 { shop.submit(count(60, book: 100)) { ($0.id, $0.countStep) = (id, .part) } }
        shop.sell(1)
        shop.restart()
        shop.submit(count(35, book: 99)) { $0.countStep = .part }
        #expect(shop.stock().onHand == 99)
        let refusals = [60, 95, 95].map { counted in
            shop.submit(count(counted, book: 100)) { $0.countStep = .book }.refusal?.reason
        }
        #expect(refusals == [.countOutdated, nil, .countOutdated])
        for step in [CountStep.part, .discard] {
            shop.submit(count(3, book: 94)) { $0.countStep = step }
        }
        #expect(shop.core.openCount(after: nil, limit: 1).isEmpty)
        #expect(shop.level().onHand == 94)
    }

    @Test
    func `a count from the list is refused if the stock has moved since it began, also offline`() {
        var shop = Shop()
        shop.cut()
        shop.sell(1)
        #expect(
            shop.submit(count(98, book: 100)) { $0.countStep = .unmoved }.refusal?.reason
                == .countOutdated
        )
        #expect(shop.submit(count(98, book: 99)) { $0.countStep = .unmoved }.refusal == nil)
        shop.reconnect()
        #expect(shop.level().onHand == 98)
    }

    @Test(arguments: [true, false])
    func `a count from the list notices movements that cancel out`(isAtTill: Bool) {
        var shop = Shop()
        let line = CountLine(
            sku: Shop.tea,
            location: Shop.location,
            counted: 99,
            book: 100,
            bookVersion: shop.stock().version
        )
        for change in [-1, 1] as [Quantity] {
            let adjust = Adjust(lines: [Shop.line(change)], reason: Reference(unchecked: "X"))
                .command
            if isAtTill { shop.submit(adjust) } else { shop.cluster.apply(adjust) }
            shop.reconnect()
        }
        let answer = shop.submit(Count(lines: [line]).command) { $0.countStep = .unmoved }
        #expect(answer.refusal?.reason == .countOutdated && shop.stock().onHand == 100)
    }

    @Test
    func `a section that was scanned before another count doesn't book that count's loss again`() {
        var shop = Shop()
        let seen = shop.stock().corrections
        shop.submit(count(97, book: 100)) { $0.countStep = .unmoved }
        shop.sell(1)
        shop.restart()
        shop.submit(count(97, book: 100)) { ($0.countStep, $0.corrections) = (.part, [0: seen]) }
        #expect(shop.submit(count(97, book: 97)) { $0.countStep = .book }.refusal == nil)
        #expect(shop.stock().onHand == 96)
    }

    @Test(arguments: [nil, CountStep.unmoved])
    func `a loss that the open count and another count both find is booked once`(step: CountStep?) {
        var shop = Shop()
        shop.submit(count(97, book: 100)) { $0.countStep = .part }
        shop.submit(count(97, book: 100)) { $0.countStep = step }
        #expect(
            shop.submit(count(97, book: 100)) { $0.countStep = .book }.refusal?.reason
                == .countOutdated
        )
        #expect(shop.submit(count(97, book: 97)) { $0.countStep = .book }.refusal == nil)
        #expect(shop.level().onHand == 97)
    }

    @Test
    func
        `the store's quantity bound applies offline, but the ledger never applies it to recorded facts`()
    {
        var shop = Shop()
        var edit = UpsertLocation(id: Shop.location, name: "Porto")
        edit.quantityBound = 50
        shop.cluster.apply(edit.command)
        shop.handle([.described(edit.edited(nil))])
        shop.cut()
        shop.restart()
        let much = Command.receive(Receive(lines: [Shop.line(51)]))
        let refusal = Refusal.quantityUnusual(Shop.tea, Shop.location, bound: 50)
        #expect(shop.cluster.apply(much) == .refused(refusal))
        #expect(shop.submit(much).refusal == refusal)
        shop.submit(.receive(Receive(lines: [Shop.line(50)])))
        shop.submit(.receive(Receive(lines: [Shop.line(51)], really: true)))
        shop.reconnect()
        #expect(shop.level().onHand == 201)
    }
}
