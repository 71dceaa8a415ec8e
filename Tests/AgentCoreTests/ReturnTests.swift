import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Returns at a till` {
    private var shop = Shop.withCheckedReturns()

    /// Submits a request, and delivers the calls before the one with the return's command, which it returns.
    private mutating func command(of request: TillRequest) throws -> ClusterCall {
        shop.handle([.till(ticket: 1_000, request)])
        while true {
            let call = try #require(shop.calls.first)
            shop.calls.removeFirst()
            if case .command(let sent) = call.payload, sent.command.kind == .returnGoods {
                return call
            }
            shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
        }
    }

    private func returned(_ sale: SaleID) -> Quantity? {
        shop.cluster.state.sale(sale)?.lines[0].returned
    }

    @Test mutating func `a connected till refuses units that came back elsewhere`() throws {
        let sale = try shop.sellPaid(1)
        var elsewhere = Shop.goods(.sale(sale), 1)
        elsewhere.lines[0].location = Shop.depot
        #expect(!shop.cluster.apply(.returnGoods(elsewhere)).isRefusal)
        #expect(shop.refund(.sale(sale), 1, 250).refusal?.reason == .exceedsSoldQuantity)
        #expect(shop.takings().amounts == ["taken CASH": 250])
        let next = try shop.sellPaid(1)
        #expect(shop.core.receipt(named: next)?.payment?.receipt.text == "shop-261225-2")
        shop.expectAgreement()
    }

    @Test mutating func `a checked return has a receipt and no fact, and is answered once`() throws
    {
        let sale = try shop.sellPaid(3, discount: 50)
        let request = shop.refundRequest(.sale(SaleID(unchecked: "261225-1")), 1, 233)
        let receipt = try #require(shop.submit(request).receipt)
        #expect(receipt.detail == .returned(.checked) && receipt.sequence == 0)
        #expect(receipt.payment?.receipt.text == "shop-261225-2")
        #expect(receipt.lines.map(\.onHand) == [98] && receipt.lines[0].price?.amount == 250)
        #expect(shop.core.head.sequence == 1)
        shop.restart()
        #expect(shop.submit(request).receipt == receipt)
        #expect(returned(sale) == 1)
        #expect(shop.takings().amounts == ["taken CASH": 700, "refunded CASH": 233])
        shop.expectTakingsMatchJournal()
        shop.expectAgreement()
    }

    @Test(arguments: [false, true])
    mutating func `a refund can't exceed what remains of the payment`(isOffline: Bool) throws {
        let sale = try shop.sellPaid(2, discount: 100)
        if isOffline { shop.cut() }
        #expect(shop.refund(.sale(sale), 1, 250).receipt != nil)
        let left = Money(amount: 150, currency: "EUR")
        #expect(shop.refund(.sale(sale), 1, 250).refusal == .exceedsPayment(remaining: left))
        #expect(shop.refund(.sale(sale), 1, 150).receipt != nil)
        shop.reconnect()
        #expect(shop.cluster.conflicts.isEmpty)
        shop.expectTakingsMatchJournal()
    }

    @Test
    mutating func
        `an order from two locations is returned by its number, as archived and damaged goods`()
        throws
    {
        let there = StockLine(sku: Shop.tea, location: Shop.depot, quantity: 2)
        shop.cluster.apply(.receive(Receive(lines: [there])))
        let id = shop.order([there, Shop.line(1)])
        shop.cluster.apply(
            .markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi")))
        )
        shop.cluster.apply(.fulfill(Fulfill(reservation: id)))
        shop.settle()
        shop.sell(99)
        var archive = UpsertItem(sku: Shop.tea, title: "", fields: .state)
        archive.state = .archived
        #expect(!shop.cluster.apply(archive.command).isRefusal)
        let number = try #require(shop.cluster.state.reservation(id)?.orderReference)
        var goods = Shop.goods(.sale(SaleID(unchecked: number.text)), 3)
        goods.disposition = .damaged
        let answer = shop.submit(.returnGoods(goods)) { $0.payment = .paying(750) }
        #expect(answer.receipt?.detail == .returned(.checked))
        #expect(shop.cluster.state.reservation(id)?.lines.map(\.returned) == [2, 1])
        #expect(shop.stock().unavailable == 3 && shop.cluster.conflicts.isEmpty)
    }

    @Test
    mutating func `an unknown number is accepted as earlier releases did, and the receipt says so`()
    {
        let answer = shop.refund(.sale(SaleID(unchecked: "nobody-1")), 1, 250)
        #expect(answer.receipt?.detail == .returned(.notFound))
        #expect(shop.cluster.conflicts.map(\.kind) == [.unmatched])
        shop.expectTakingsMatchJournal()
    }

    @Test mutating func `a return follows the sale that is still in the outbox`() throws {
        let sale = SaleID(unchecked: "s-1")
        _ = shop.begin(.sell(Sell(lines: [Shop.line(1)], sale: sale)))
        let ticket = shop.begin(.returnGoods(Shop.goods(.sale(sale), 1)))
        #expect(!shop.calls.contains { $0.payload == .find(Reference(unchecked: "s-1")) })
        shop.settle()
        #expect(shop.answers[ticket].receipt?.detail == .returned(.checked))
    }

    @Test
    mutating func `a write-off waits for the damaged return before it, and other sales don't`()
        throws
    {
        var goods = Shop.goods(.sale(try shop.sellPaid(1)), 1)
        goods.disposition = .damaged
        _ = shop.begin(.returnGoods(goods))
        let writeOff = shop.begin(
            .writeOff(WriteOff(lines: [Shop.line(1)], reason: Reference(unchecked: "BROKEN")))
        )
        let cup = shop.begin(.sell(Sell(lines: [Shop.line(1, Shop.cup)])))
        #expect(shop.answers[writeOff] == nil && shop.answers[cup].receipt != nil)
        shop.settle()
        #expect(shop.answers[writeOff].receipt != nil)
        shop.expectAgreement()
    }

    enum Arrival: CaseIterable { case beforeTheFact, afterTheFact, never }

    @Test(arguments: Arrival.allCases)
    mutating func
        `an unanswered return is unchecked, and is booked once whenever its command arrives`(
            arrival: Arrival
        ) throws
    {
        let sale = try shop.sellPaid(2)
        let call = try command(of: shop.refundRequest(.sale(sale), 1, 250))
        if arrival == .beforeTheFact { _ = shop.cluster.answer(call.payload) }
        shop.pass(shop.core.settings.returnWait.rawValue)
        if arrival == .afterTheFact { _ = shop.cluster.answer(call.payload) }
        shop.settle()
        #expect(shop.answers[1_000].receipt?.detail == .returned(.offline))
        #expect(returned(sale) == 1 && shop.level().onHand == 99 && shop.cluster.conflicts.isEmpty)
        #expect(shop.stock().usableAllotment == 6, "the unit may be promised elsewhere already")
        shop.expectTakingsMatchJournal()
        shop.expectAgreement()
    }

    @Test
    mutating func
        `a return that the ledger booked before a crash reaches the takings without a retry`()
        throws
    {
        let sale = try shop.sellPaid(1)
        let request = shop.refundRequest(.sale(sale), 1, 250)
        _ = shop.cluster.answer(try command(of: request).payload)
        shop.restart()
        shop.settle()
        #expect(shop.takings().amounts["refunded CASH"] == 250)
        shop.expectTakingsMatchJournal()
        #expect(shop.submit(request).receipt?.detail == .returned(.checked))
    }

    @Test(arguments: [false, true])
    mutating func `a cluster that can't check returns gets a fact`(
        findsSales: Bool
    ) throws {
        let request = shop.refundRequest(.sale(try shop.sellPaid(1)), 1, 250)
        if findsSales {
            shop.handle([.answered(call: try command(of: request).id, .declined)])
        } else {
            shop.cluster.featureVersion = .first
            shop.submit(request)
        }
        let row = try #require(shop.core.rows.fact(answering: request.id))
        let fact = try #require(EntryFactCodec().decode(row.fact, at: Shop.location))
        #expect(fact.command.kind == .returnGoods)
        #expect(!shop.core.status().isCutOff)
    }

    @Test
    mutating func `a restored ledger gets the checked returns that it lost, and no other twice`()
        throws
    {
        let sale = try shop.sellPaid(3)
        shop.refund(.sale(sale), 1, 250)
        shop.handle([.connected(to: Reference(unchecked: "old"))])
        let backup = shop.cluster
        shop.refund(.sale(sale), 1, 250)
        shop.cut()
        shop.cluster = backup
        shop.isConnected = true
        shop.handle([.connected(to: Reference(unchecked: "new"))])
        for _ in 1...3 { shop.pass(1_000) }
        #expect(returned(sale) == 2 && shop.cluster.conflicts.isEmpty)
        #expect(shop.stock().onHand == 99)
        shop.expectTakingsMatchJournal()
    }

    /// Hands over a paid order for one tea at the depot, and returns the order and its number as a till enters it.
    private mutating func fulfilledOrder() throws -> (ReservationID, ReturnGoods.Origin) {
        let there = StockLine(sku: Shop.tea, location: Shop.depot, quantity: 1)
        shop.cluster.apply(.receive(Receive(lines: [there])))
        let id = shop.order([there])
        shop.cluster.apply(
            .markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi")))
        )
        shop.cluster.apply(.fulfill(Fulfill(reservation: id)))
        let number = try #require(shop.cluster.state.reservation(id)?.orderReference)
        return (id, .sale(SaleID(unchecked: number.text)))
    }

    @Test mutating func `a second restore doesn't repeat a checked return again`() throws {
        let backup = shop.cluster
        shop.handle([.connected(to: Reference(unchecked: "old"))])
        let (_, number) = try fulfilledOrder()
        #expect(shop.refund(number, 1, 250).receipt?.detail == .returned(.checked))
        for name in ["first", "second"] {
            shop.restart()
            shop.cut()
            shop.cluster = backup
            shop.isConnected = true
            shop.handle([.connected(to: Reference(unchecked: name))])
            for _ in 1...3 { shop.pass(1_000) }
            #expect(shop.level().onHand == 101 && shop.stock().onHand == 101)
            #expect(shop.cluster.conflicts.map(\.kind) == [.unmatched])
        }
    }

    @Test
    mutating func `a return by number that was booked before a crash needs no second lookup`()
        throws
    {
        let (_, number) = try fulfilledOrder()
        let request = shop.refundRequest(number, 1, 250)
        _ = shop.cluster.answer(try command(of: request).payload)
        shop.restart()
        shop.cut()
        shop.pass(shop.core.settings.returnWait.rawValue)
        #expect(shop.submit(request).receipt?.detail == .returned(.offline))
        shop.handle([.connected(to: nil)])
        for _ in 0..<20 {
            shop.pass(500)
            guard !shop.calls.isEmpty else { continue }
            let call = shop.calls.removeFirst()
            let isFind = if case .find = call.payload { true } else { false }
            shop.handle([
                .answered(call: call.id, isFind ? .declined : shop.cluster.answer(call.payload))
            ])
        }
        #expect(shop.core.head.outboxDepth == 0)
        #expect(shop.level().onHand == 101 && shop.cluster.conflicts.isEmpty)
        shop.expectTakingsMatchJournal()
    }

    /// Returns a request for one tea whose refund is in the command, as a gRPC client sends it.
    private mutating func ownRefundRequest(_ sale: SaleID, _ amount: Int64) -> TillRequest {
        var goods = Shop.goods(.sale(sale), 1)
        goods.refund = .paying(amount)
        goods.refund?.receipt = Reference(unchecked: "own-7")
        return TillRequest(id: shop.mint(), command: .returnGoods(goods))
    }

    enum Route: CaseIterable { case connected, offline, restarted }

    @Test(arguments: Route.allCases)
    mutating func `a refund in the command is booked under the caller's receipt number`(
        route: Route
    ) throws {
        let sale = try shop.sellPaid(2, discount: 100)
        let request = ownRefundRequest(sale, 250)
        switch route {
        case .connected: break
        case .offline: shop.cut()
        case .restarted:
            _ = try command(of: request)
            shop.restart()
        }
        let receipt = try #require(shop.submit(request).receipt)
        #expect(receipt.detail == .returned(route == .offline ? .offline : .checked))
        #expect(receipt.payment == nil, "the agent has issued no receipt")
        let left = Money(amount: 150, currency: "EUR")
        #expect(
            shop.submit(ownRefundRequest(sale, 250)).refusal == .exceedsPayment(remaining: left)
        )
        shop.reconnect()
        let refunds = try #require(shop.cluster.state.sale(sale)).refunds
        #expect(refunds.map(\.payment?.receipt.text) == ["own-7"])
        #expect(refunds.map(\.payment?.amount.amount) == [250])
        shop.expectTakingsMatchJournal()
        shop.expectAgreement()
    }

    /// Takes back one unit of an order by its number while offline, between two sales, and returns the order.
    private mutating func returnOrderOffline() throws -> ReservationID {
        let (id, number) = try fulfilledOrder()
        shop.cut()
        shop.sell(1)
        #expect(shop.refund(number, 1, 250).receipt?.detail == .returned(.offline))
        shop.sell(1)
        return id
    }

    @Test(arguments: 0...6)
    mutating func `an offline return by number matches its order later, wherever the agent crashes`(
        calls: Int
    ) throws {
        let id = try returnOrderOffline()
        shop.restart()
        for _ in 0..<calls where !shop.calls.isEmpty {
            let call = shop.calls.removeFirst()
            shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
        }
        for call in shop.calls { _ = shop.cluster.answer(call.payload) }
        // A new request id also gives the next run a new seed.
        _ = shop.mint()
        shop.restart()
        shop.reconnect()
        #expect(shop.cluster.state.reservation(id)?.lines.map(\.returned) == [1])
        #expect(shop.cluster.conflicts.isEmpty && shop.core.head.frozen == nil)
        shop.expectTakingsMatchJournal()
        shop.expectAgreement()
    }

    @Test mutating func `a number that can't be looked up doesn't block the outbox`() throws {
        _ = try returnOrderOffline()
        shop.handle([.connected(to: nil)])
        for _ in 0..<60 {
            shop.pass(500)
            guard !shop.calls.isEmpty else { continue }
            let call = shop.calls.removeFirst()
            let isFind = if case .find = call.payload { true } else { false }
            shop.handle([
                .answered(call: call.id, isFind ? .failed : shop.cluster.answer(call.payload))
            ])
        }
        #expect(
            shop.core.head.outboxDepth == 0 && shop.cluster.conflicts.map(\.kind) == [.unmatched]
        )
    }

    @Test mutating func `a checked return is deleted after a hundred days`() throws {
        let sale = try shop.sellPaid(3)
        let name = SaleID(unchecked: "261225-2")
        for isKept in [true, true, false] {
            shop.refund(.sale(sale), 1, 250)
            #expect((shop.core.receipt(named: name) != nil) == isKept)
            shop.cluster.pass(60 * 86_400_000)
        }
    }

    // MARK: Exchanges

    /// Returns one tea, and buys cups that cost 3.00 each.
    private mutating func exchange(
        _ sale: SaleID,
        cups: Quantity,
        credit: Int64 = 250
    ) -> TillRequest {
        var request = TillRequest(
            id: shop.mint(),
            command: .sell(Sell(lines: [Shop.line(cups, Shop.cup)])),
            prices: [ItemPrice(sku: Shop.cup, price: Money(amount: 300, currency: "EUR"))]
        )
        request.payment = .paying(300 * cups, credit: credit)
        request.exchanged = ExchangedGoods(
            goods: Shop.goods(.sale(sale), 1),
            refund: .paying(250, credit: 250)
        )
        return request
    }

    @Test(arguments: [false, true])
    mutating func `an exchange has one receipt number, and only the difference changes hands`(
        isOffline: Bool
    )
        throws
    {
        let request = exchange(try shop.sellPaid(1), cups: 1)
        if isOffline { shop.cut() }
        let receipt = try #require(shop.submit(request).receipt)
        guard case .exchange(for: let back)? = receipt.detail else {
            Issue.record("the receipt lacks the return")
            return
        }
        #expect(back.detail == .returned(isOffline ? .offline : .checked))
        #expect(
            [back, receipt].map(\.payment?.receipt.text) == ["shop-261225-2", "shop-261225-2"]
        )
        #expect(shop.submit(request).receipt == receipt)
        shop.reconnect()
        #expect(
            shop.takings().amounts == [
                "taken CASH": 300, "taken EXCHANGE": 250, "refunded EXCHANGE": 250,
            ]
        )
        #expect(
            shop.core.basket(numbered: Reference(unchecked: "261225-2"))?.basket.paid?.first?
                .amount == 300
        )
        shop.expectTakingsMatchJournal()
        shop.expectAgreement()
    }

    @Test mutating func `an exchange records nothing if either half is refused`() throws {
        let sale = try shop.sellPaid(1)
        #expect(shop.submit(exchange(sale, cups: 11)).refusal?.reason == .insufficientStock)
        #expect(shop.submit(exchange(sale, cups: 1, credit: 300)).refusal?.reason == .malformed)
        #expect(returned(sale) == 0)
        shop.cluster.apply(.returnGoods(Shop.goods(.sale(sale), 1)))
        #expect(shop.submit(exchange(sale, cups: 1)).refusal?.reason == .exceedsSoldQuantity)
        #expect(shop.level(Shop.cup).onHand == 10 && shop.takings().amounts == ["taken CASH": 250])
    }

    @Test mutating func `a recall leaves an open exchange its units`() throws {
        let call = try command(of: exchange(try shop.sellPaid(1), cups: 1))
        let all = [ItemLine(sku: Shop.cup, quantity: 8)]
        shop.cluster.apply(.recallAllotment(RecallAllotment(location: Shop.location, lines: all)))
        shop.settle()
        #expect(shop.level(Shop.cup).allotted == 1 && shop.stock(Shop.cup).usableAllotment == 0)
        shop.calls.append(call)
        shop.settle()
        #expect(shop.answers[1_000].receipt?.lines.map(\.overdrawn) == [0])
    }

    @Test mutating func `a request isn't declined for units that an open exchange may leave`()
        throws
    {
        let call = try command(of: exchange(try shop.sellPaid(1), cups: 1))
        shop.countAsOffline()
        let id = shop.request(shop.level(Shop.cup).onHand, Shop.cup)
        shop.settle()
        #expect(shop.booked(id)?.state == .requested)
        shop.calls.append(call)
        shop.settle()
        shop.pass(10_000)
        #expect(shop.booked(id)?.routing?.lastStep == .declined)
    }

    @Test(arguments: [false, true])
    mutating func `an exchange and a sale that wait for the same grant don't share a unit`(
        saleIsFirst: Bool
    ) throws {
        let exchange = exchange(try shop.sellPaid(1), cups: 1)
        _ = shop.order([Shop.line(1, Shop.cup)])
        shop.sell(8, Shop.cup)
        let all = [ItemLine(sku: Shop.cup, quantity: 1)]
        shop.cluster.apply(.recallAllotment(RecallAllotment(location: Shop.location, lines: all)))
        shop.settle()
        try #require(shop.level(Shop.cup).available == 1)
        let sale = TillRequest(id: shop.mint(), command: exchange.command)
        let (first, second) = saleIsFirst ? (sale, exchange) : (exchange, sale)
        shop.handle([.till(ticket: 1_000, first), .till(ticket: 1_001, second)])
        shop.settle()
        #expect(shop.answers[1_000].receipt?.lines.map(\.overdrawn) == [0])
        #expect(shop.answers[1_001].refusal?.reason == .insufficientStock)
        #expect(shop.level(Shop.cup).onHand == 1 && shop.cluster.conflicts.isEmpty)
    }

    @Test mutating func `an open exchange keeps its units beyond the high watermark`() throws {
        let call = try command(of: exchange(try shop.sellPaid(1), cups: 10))
        shop.settle()
        #expect(shop.level(Shop.cup).allotted == 10)
        shop.calls.append(call)
        shop.settle()
        #expect(shop.answers[1_000].receipt?.lines.map(\.overdrawn) == [0])
    }

    @Test mutating func `two returns that wait for the ledger don't both refund the only unit`()
        throws
    {
        let sale = try shop.sellPaid(1)
        let (first, second) = (
            shop.refundRequest(.sale(sale), 1, 250), shop.refundRequest(.sale(sale), 1, 250)
        )
        shop.handle([.till(ticket: 1_000, first), .till(ticket: 1_001, second)])
        shop.cut()
        #expect(shop.answers[1_000].receipt?.detail == .returned(.offline))
        #expect(shop.answers[1_001].refusal?.reason == .exceedsSoldQuantity)
    }
}
