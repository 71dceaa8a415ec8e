import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct SourceTests {
    private func batch(_ kind: SourceEntry.Kind, _ quantity: Quantity) -> SourceBatch {
        var batch = SourceBatch()
        batch.entries = [SourceEntry(kind, lines: [.init(sku: Shop.tea, quantity: quantity)])]
        batch.records = ["cursor": "7"]
        return batch
    }

    private func book(_ batch: SourceBatch, at shop: inout Shop) {
        #expect(shop.core.book(batch) == nil)
        shop.pass(0)
    }

    @Test func `a source's sales and deliveries are booked without any allotment`() {
        var shop = Shop(settings: .forSource)
        book(batch(.count, 40), at: &shop)
        book(batch(.receipt, 5), at: &shop)
        book(batch(.sale(order: nil), 46), at: &shop)
        #expect((shop.level().onHand, shop.level().allotted) == (-1, 0))
        #expect(shop.core.counts.grants == 0)
        book(batch(.count, -4), at: &shop)
        #expect(shop.level().onHand == -4)
        shop.expectAgreement()
    }

    @Test func `a weighed sale whose total is beyond the limit is booked without its price`() {
        var shop = Shop.withCheckedReturns(.forSource)
        shop.add(Shop.ham) { ($0.unit, $0.decimals) = ("kg", 3) }
        let price = Money(amount: LedgerLimits.priceMax, currency: "EUR")
        var batch = SourceBatch()
        batch.entries = [
            SourceEntry(
                .sale(order: nil),
                lines: [.init(sku: Shop.ham, quantity: 2_000, price: price)]
            )
        ]
        book(batch, at: &shop)
        #expect(shop.level(Shop.ham).onHand == -2_000)
    }

    @Test func `a sale that names an order fulfils it once, and the other units are sold`() {
        var shop = Shop(settings: .forSource)
        let (id, number) = (ReservationID(unchecked: "cart"), Reference(unchecked: "W1"))
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "c"))
        shop.cluster.apply(
            .reserve(
                Reserve(
                    reservation: id,
                    owner: owner,
                    lines: [Shop.line(3)],
                    ttl: Milliseconds(60_000)
                )
            )
        )
        shop.cluster.apply(.confirm(Confirm(reservation: id, order: number)))
        shop.settle()
        shop.cut()
        book(batch(.sale(order: number), 2), at: &shop)
        book(batch(.sale(order: number), 2), at: &shop)
        shop.reconnect()
        shop.pass(60_000)
        #expect((shop.level().onHand, shop.level().reserved) == (96, 0))
        #expect(shop.cluster.state.reservation(id)?.state == .fulfilled)
        #expect(shop.cluster.conflicts.isEmpty)
    }

    @Test(arguments: [false, true])
    func `a void opens its order again, which the next sale fulfils`(isOffline: Bool) {
        var shop = Shop.withCheckedReturns(.forSource)
        let (id, number) = (ReservationID(unchecked: "cart"), Reference(unchecked: "W1"))
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "c"))
        let ttl = Milliseconds(60_000)
        shop.cluster.apply(
            .reserve(Reserve(reservation: id, owner: owner, lines: [Shop.line(2)], ttl: ttl))
        )
        shop.cluster.apply(.confirm(Confirm(reservation: id, order: number)))
        shop.settle()
        let sale = batch(.sale(order: number), 2)
        var void = batch(.adjustment(reason: .sourceReturn), 2)
        void.entries[0].voidedOrder = number
        // The order is rung up twice, so the first void concerns the second sale.
        for batch in [sale, sale, void] { book(batch, at: &shop) }
        #expect(shop.cluster.state.reservation(id)?.state == .fulfilled)
        if isOffline { shop.cut() }
        book(void, at: &shop)
        #expect(shop.level().reserved == (isOffline ? 0 : 2))
        book(sale, at: &shop)
        if isOffline { shop.reconnect() }
        shop.pass(60_000)
        #expect((shop.level().onHand, shop.level().reserved) == (98, 0))
        #expect(shop.cluster.state.reservation(id)?.lines[0].fulfilled == 2)
        #expect(shop.cluster.conflicts.isEmpty)
    }

    @Test func `a halt reaches the ledger once, although the source isn't read`() {
        var shop = Shop.withCheckedReturns(.forSource)
        shop.core.report(SourceHealth(isHalted: true))
        shop.pass(0)
        #expect(shop.cluster.agent(Shop.location)?.sourceHealth.isHalted == true)
        let calls = shop.madeCalls.count
        shop.pass(20_000)
        #expect(shop.madeCalls.count == calls)
    }

    @Test func `the store is known only as far as its source was read, and is silent meanwhile`() {
        var shop = Shop(settings: .forSource)
        var read = SourceBatch()
        read.readThrough = shop.core.head.lastSeenTime
        shop.pass(20_000)
        book(read, at: &shop)
        #expect(shop.cluster.agent(Shop.location)?.knownThrough == read.readThrough)
        let calls = shop.madeCalls.count
        shop.pass(20_000)
        #expect(shop.madeCalls.count == calls)
        book(batch(.receipt, 1), at: &shop)
        #expect(shop.level().onHand == 101)
        #expect(shop.cluster.agent(Shop.location)?.knownThrough == read.readThrough)
    }

    @Test(arguments: 0...2, [false, true])
    func `a crash or a full disk keeps both the facts and the cursor, or neither`(
        commits: Int,
        isDiskFull: Bool
    ) throws {
        let shop = Shop(settings: .forSource)
        var rows = CrashingRows(shop.core.rows)
        if isDiskFull { rows.commitsUntilFull = commits } else { rows.lifetime = commits }
        var core = try Device.Core(
            rows: rows,
            codec: EntryFactCodec(),
            settings: .forSource,
            seed: 1,
            clock: shop.clock
        )
        var both = batch(.receipt, 1)
        both.entries += batch(.sale(order: Reference(unchecked: "W1")), 1).entries
        let answer = Result { try core.book(both) }
        var restarted = Shop.core(core.rows.rows, .forSource, seed: 2, shop.clock)
        let isKept = commits > 0
        #expect(restarted.head.outboxDepth == (isKept ? 2 : 0))
        #expect(restarted.sourceRecords(named: ["cursor"]) == (isKept ? ["cursor": "7"] : [:]))
        if isDiskFull { #expect(try answer.get() == (isKept ? nil : .diskFull("the disk"))) }
    }
}
