import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite("Selling")
struct SellingTests {
    @Test("A new agent registers, downloads its mirror, and requests an initial allotment")
    func opens() {
        var shop = Shop()
        #expect(shop.core.head.epoch == 1)
        #expect(shop.core.head.mirror != nil)
        #expect(shop.stock().usableAllotment == 8)
        #expect(shop.stock().onHand == 100)
        #expect(shop.stock().price == Money(amount: 250, currency: "EUR"))
        shop.expectAgreement()
    }

    @Test(
        "An offline sale within the allotment is answered immediately, and reaches the ledger after reconnecting"
    )
    func sellsAtOnce() throws {
        var shop = Shop()
        shop.cut()
        let receipt = try #require(shop.sell(3).receipt)
        #expect(receipt.lines.map(\.onHand) == [97])
        #expect(receipt.lines.map(\.overdrawn) == [0])
        #expect(receipt.lines.map(\.price) == [Money(amount: 250, currency: "EUR")])
        #expect(shop.level().onHand == 100)
        shop.reconnect()
        #expect(shop.level().onHand == 97)
        shop.expectAgreement()
    }

    @Test("An online sale beyond the allotment waits for a grant")
    func waitsForGrant() {
        var shop = Shop()
        let ticket = shop.begin(.sell(Sell(lines: [Shop.line(60)])))
        #expect(shop.answers[ticket] == nil)
        shop.settle()
        #expect(shop.answers[ticket].receipt != nil)
        shop.expectAgreement()
        #expect(shop.level().onHand == 40)
    }

    @Test(
        "A sale beyond the stock is refused with the units left, and a retry gets the same refusal"
    )
    func refuses() {
        var shop = Shop()
        let id = shop.mint()
        let answer = shop.sell(101, id: id)
        guard case .insufficientStock(let shortages)? = answer.refusal else {
            Issue.record("\(String(describing: answer))")
            return
        }
        #expect(shortages.map(\.available) == [100])
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(50)])))
        shop.settle()
        #expect(shop.sell(101, id: id) == answer)
        shop.restart()
        shop.settle()
        #expect(shop.sell(101, id: id) == answer)
        #expect(shop.sell(101).receipt != nil)
    }

    @Test("A repeated request id makes only one sale, even after a crash")
    func isIdempotent() {
        var shop = Shop()
        shop.cut()
        let id = shop.mint()
        let answer = shop.sell(2, id: id)
        #expect(shop.sell(2, id: id) == answer)
        shop.restart()
        #expect(shop.sell(2, id: id) == answer)
        #expect(shop.sell(3, id: id).refusal == .idempotencyKeyReused(id))
        #expect(shop.stock().onHand == 98)
        shop.reconnect()
        #expect(shop.sell(2, id: id) == answer)
        shop.expectAgreement()
    }

    @Test(
        "Two tills that send the same request while it waits for a grant both get the same answer"
    )
    func attaches() {
        var shop = Shop()
        let id = shop.mint()
        let first = shop.begin(.sell(Sell(lines: [Shop.line(20)])), id: id)
        let second = shop.begin(.sell(Sell(lines: [Shop.line(20)])), id: id)
        let other = shop.begin(.sell(Sell(lines: [Shop.line(21)])), id: id)
        #expect(shop.answers[other].refusal == .idempotencyKeyReused(id))
        shop.settle()
        #expect(shop.answers[first].receipt != nil)
        #expect(shop.answers[first] == shop.answers[second])
        #expect(shop.level().onHand == 80)
    }

    @Test("Offline with the block policy, a sale beyond the allotment is refused")
    func blocks() {
        var shop = Shop()
        shop.cut()
        guard case .insufficientStock(let shortages)? = shop.sell(9).refusal else {
            Issue.record("not refused")
            return
        }
        #expect(shortages.map(\.available) == [8])
        #expect(shop.sell(8).receipt != nil)
    }

    @Test(
        "Offline with the overdraw policy, a sale beyond the allotment is flagged on the receipt and in the ledger"
    )
    func overdraws() {
        var settings = AgentSettings.withWatermarks
        settings.policy = .overdraw
        var shop = Shop(settings: settings)
        shop.cut()
        #expect(shop.sell(11).receipt?.lines.map(\.overdrawn) == [3])
        #expect(shop.core.counts.overdrawnUnits == 3)
        shop.reconnect()
        let fates = shop.cluster.state.journal.compactMap { row -> FactFate? in
            guard row.kind == .sell, case .fact(let trace, _, _) = row.cause else { return nil }
            return trace.fate
        }
        #expect(fates.map { $0.contains(.overdrawn) } == [true])
        shop.expectAgreement()
    }

    @Test("A sale whose grant times out is decided as if the agent were offline")
    func endsWait() {
        var shop = Shop()
        let ticket = shop.begin(.sell(Sell(lines: [Shop.line(60)])))
        shop.calls = []
        shop.isConnected = false
        shop.pass(1_999)
        #expect(shop.answers[ticket] == nil)
        shop.pass(1)
        #expect(shop.answers[ticket].refusal != nil)
    }

    @Test("Two copies of one database generate different sale ids")
    func namesSales() throws {
        var shop = Shop()
        shop.cut()
        let rows = shop.core.rows
        let first = try #require(shop.sell(1).receipt?.sale)
        shop.restart(from: rows)
        let second = try #require(shop.sell(1).receipt?.sale)
        #expect(first != second)
        #expect(SaleID(first.text) != nil)
        #expect(first.text.hasPrefix("0123456789abcdef0123456789abcdef-1-1-"))
    }

    @Test("An agent with a full outbox answers sales as unavailable until the outbox drains")
    func fills() {
        var settings = AgentSettings.withWatermarks
        settings.outboxRowsMax = 2
        var shop = Shop(settings: settings)
        shop.cut()
        #expect(shop.sell(1).receipt != nil)
        #expect(shop.sell(1).receipt != nil)
        #expect(shop.sell(1) == .unavailable(.outboxFull))
        shop.reconnect()
        #expect(shop.sell(1).receipt != nil)
    }

    @Test(
        "On a full disk an agent refuses sales but serves reads, and resumes by itself when space is freed"
    )
    func waitsForSpace() throws {
        var shop = Shop()
        shop.cut()
        var clock = shop.clock
        var core = try AgentCore(
            rows: CrashingRows(shop.core.rows),
            codec: EntryFactCodec(),
            settings: shop.core.settings,
            seed: 7,
            clock: clock
        )
        func sell(_ quantity: Quantity, _ id: String) throws -> TillAnswer? {
            let command = Command.sell(Sell(lines: [Shop.line(quantity)]))
            let request = TillRequest(id: RequestID(unchecked: id), command: command)
            var effects: [AgentEffect] = []
            try core.handle([.till(ticket: 1, request)], at: clock, into: &effects)
            for case .answer(ticket: 1, let answer) in effects { return answer }
            return nil
        }
        let first = try sell(2, "first")
        #expect(first.receipt != nil)
        core.rows.commitsUntilFull = 0
        #expect(try sell(1, "second") == .unavailable(.diskFull("the disk")))
        #expect(try sell(2, "first") == first, "a retry gets the same answer")
        let stock = try core.stock(Shop.tea)
        #expect(stock?.onHand == 98)
        let status = try core.status()
        #expect(status.trouble == .diskFull("the disk"))
        core.rows.commitsUntilFull = nil
        clock.steady = Milliseconds(
            clock.steady.rawValue + shop.core.settings.fullDiskRetryInterval.rawValue
        )
        #expect(try sell(1, "second").receipt?.sequence == 2)
    }

    @Test("An agent refuses sales until it has downloaded its mirror")
    func isNotReady() {
        var shop = Shop(isOpen: false)
        #expect(shop.sell(1) == .unavailable(.notReady))
    }
}
