import AgentCore
import AgentTesting
import Ledger
import Testing

@Suite("Stock movements and counts at a store")
struct GoodsTests {
    private let reason = Reference(unchecked: "CHECK")
    private let depot = LocationID(unchecked: "depot")

    @Test("Goods received offline join the agent's allotment, and can be sold immediately")
    func receives() {
        var shop = Shop()
        shop.cut()
        #expect(shop.sell(9, Shop.cup).refusal != nil)
        #expect(shop.submit(.receive(Receive(lines: [Shop.line(5, Shop.cup)]))).receipt != nil)
        #expect(shop.stock(Shop.cup).usableAllotment == 13)
        #expect(shop.sell(13, Shop.cup).receipt?.lines.map(\.overdrawn) == [0])
        shop.reconnect()
        #expect(shop.level(Shop.cup).onHand == 2)
        shop.expectAgreement()
    }

    @Test(
        "Negative adjustments and damage reduce the allotment, but writing off damaged units does not"
    )
    func usesAllotmentFirst() {
        var shop = Shop()
        shop.cut()
        shop.submit(.adjust(Adjust(lines: [Shop.line(-2)], reason: reason)))
        #expect(shop.stock().usableAllotment == 6)
        shop.submit(.markUnavailable(MarkUnavailable(lines: [Shop.line(3)], reason: reason)))
        #expect(shop.stock().usableAllotment == 3)
        #expect(shop.stock().unavailable == 3)
        shop.submit(.writeOff(WriteOff(lines: [Shop.line(2)], reason: reason)))
        #expect(
            shop.stock().usableAllotment == 3,
            "damaged units have already left the allotment"
        )
        #expect(shop.stock().onHand == 96)
        shop.submit(.adjust(Adjust(lines: [Shop.line(-20)], reason: reason)))
        #expect(shop.stock().usableAllotment == 0)
        shop.reconnect()
        #expect(shop.level().available >= 0)
        shop.expectAgreement()
    }

    @Test("A store can't write off or restore more units than are marked unavailable")
    func bindsWriteOff() {
        var shop = Shop()
        let writeOff = shop.submit(.writeOff(WriteOff(lines: [Shop.line(1)], reason: reason)))
        guard case .exceedsUnavailable? = writeOff.refusal else {
            Issue.record("\(String(describing: writeOff))")
            return
        }
        let mark = MarkUnavailable(lines: [Shop.line(-1)], reason: reason)
        guard case .exceedsUnavailable? = shop.submit(.markUnavailable(mark)).refusal else {
            Issue.record("more units were restored than were unavailable")
            return
        }
    }

    @Test("An adjustment, a damage report or a write-off without a reason is refused")
    func wantsReasons() {
        var shop = Shop()
        for command in [
            Command.adjust(Adjust(lines: [Shop.line(1)], reason: nil)),
            .markUnavailable(MarkUnavailable(lines: [Shop.line(1)], reason: nil)),
            .writeOff(WriteOff(lines: [Shop.line(1)], reason: nil)),
        ] {
            #expect(shop.submit(command).refusal == .reasonRequired)
        }
    }

    @Test(
        "A count is booked as the difference from the agent's own stock, which includes its offline sales"
    )
    func counts() {
        var shop = Shop()
        shop.cut()
        shop.sell(3)
        let line = CountLine(sku: Shop.tea, location: Shop.location, counted: 95, book: 0)
        let command = Command.count(Count(lines: [line]))
        #expect(shop.submit(command, countsAgainstBook: true).receipt?.lines.map(\.onHand) == [95])
        #expect(shop.stock().usableAllotment == 3, "the two missing units reduce the allotment")
        let more = CountLine(sku: Shop.tea, location: Shop.location, counted: 99, book: 95)
        shop.submit(.count(Count(lines: [more])))
        #expect(shop.stock().usableAllotment == 7)
        shop.reconnect()
        #expect(shop.level().onHand == 99)
        shop.expectAgreement()
    }

    @Test(
        "Units of a store's own sale can be returned only once, and restocked units can be sold again"
    )
    func takesBack() throws {
        var shop = Shop()
        shop.cut()
        let sale = try #require(shop.sell(4).receipt?.sale)
        func back(_ quantity: Quantity, _ disposition: ReturnGoods.Disposition) -> Command {
            .returnGoods(
                ReturnGoods(
                    origin: .sale(sale),
                    lines: [
                        ReturnLine(
                            sku: Shop.tea,
                            soldAt: Shop.location,
                            quantity: quantity
                        )
                    ],
                    disposition: disposition
                )
            )
        }
        #expect(shop.submit(back(2, .restock)).receipt != nil)
        #expect(shop.stock().usableAllotment == 6)
        #expect(shop.submit(back(1, .damaged)).receipt != nil)
        #expect(shop.stock().usableAllotment == 6)
        #expect(shop.stock().unavailable == 1)
        guard case .exceedsSoldQuantity(let excess)? = shop.submit(back(2, .restock)).refusal else {
            Issue.record("the same units were returned twice")
            return
        }
        #expect(excess.map(\.available) == [1])
        shop.reconnect()
        #expect(shop.level().onHand == 99)
        #expect(shop.level().unavailable == 1)
        #expect(shop.cluster.conflicts.isEmpty)
        shop.expectAgreement()
    }

    @Test("An offline return of an unknown sale is accepted, and opens a conflict in the ledger")
    func takesBackOthers() {
        var shop = Shop()
        shop.cut()
        let command = Command.returnGoods(
            ReturnGoods(
                origin: .sale(SaleID(unchecked: "elsewhere-1")),
                lines: [ReturnLine(sku: Shop.tea, soldAt: depot, quantity: 1)]
            )
        )
        #expect(shop.submit(command).receipt != nil)
        shop.reconnect()
        #expect(shop.level().onHand == 101)
        #expect(shop.cluster.conflicts.map(\.kind) == [.unmatched])
        #expect(shop.core.counts.conflicts == 1)
        shop.expectAgreement()
    }

    @Test("A reservation can be picked up offline, but only once")
    func handsOver() {
        var shop = Shop()
        let id = ReservationID(unchecked: "order-1")
        shop.cluster.apply(
            .reserve(
                Reserve(
                    reservation: id,
                    owner: Owner(kind: .customer, reference: Reference(unchecked: "web")),
                    lines: [Shop.line(2)],
                    ttl: LedgerLimits.ttlMax
                )
            )
        )
        shop.settle()
        #expect(shop.core.pickUps(limit: 9).map(\.id) == [id])
        shop.cut()
        #expect(shop.submit(.fulfill(Fulfill(reservation: id))).receipt != nil)
        #expect(
            shop.stock().usableAllotment == 8,
            "a pick-up uses reserved units, not the allotment"
        )
        #expect(shop.core.pickUps(limit: 9).first?.lines.map(\.open) == [0])
        #expect(shop.submit(.fulfill(Fulfill(reservation: id))).refusal != nil)
        let other = ReservationID(unchecked: "order-2")
        #expect(
            shop.submit(.fulfill(Fulfill(reservation: other))).refusal
                == .reservationNotFound(other)
        )
        shop.reconnect()
        #expect(shop.core.pickUps(limit: 9).isEmpty)
        #expect(shop.level().reserved == 0)
        shop.expectAgreement()
    }

    @Test("An offline store can ship and receive transfers, up to their requested quantities")
    func transfers() {
        var shop = Shop()
        let out = TransferID(unchecked: "out")
        let back = TransferID(unchecked: "back")
        shop.cluster.apply(
            .receive(
                Receive(lines: [
                    StockLine(sku: Shop.tea, location: depot, quantity: 10)
                ])
            )
        )
        for (id, from, to) in [(out, Shop.location, depot), (back, depot, Shop.location)] {
            shop.cluster.apply(
                .createTransfer(
                    CreateTransfer(
                        transfer: id,
                        from: from,
                        to: to,
                        lines: [ItemLine(sku: Shop.tea, quantity: 3)]
                    )
                )
            )
        }
        shop.settle()
        shop.cut()
        let tooMuch = ShipTransfer(transfer: out, lines: [ItemLine(sku: Shop.tea, quantity: 4)])
        #expect(shop.submit(.shipTransfer(tooMuch)).refusal != nil)
        #expect(shop.submit(.shipTransfer(ShipTransfer(transfer: out))).receipt != nil)
        #expect(shop.stock().usableAllotment == 5)
        #expect(shop.submit(.shipTransfer(ShipTransfer(transfer: out))).refusal != nil)
        shop.cluster.apply(.shipTransfer(ShipTransfer(transfer: back)))
        let arrival = ReceiveTransfer(
            transfer: back,
            lines: [ArrivalLine(sku: Shop.tea, ok: 2, rejected: 1)]
        )
        // The goods arrive although the mirror doesn't show them as shipped yet.
        #expect(shop.submit(.receiveTransfer(arrival)).receipt != nil)
        #expect(shop.stock().usableAllotment == 7)
        #expect(shop.stock().unavailable == 1)
        #expect(shop.submit(.receiveTransfer(arrival)).refusal != nil)
        shop.reconnect()
        #expect(shop.cluster.conflicts.isEmpty)
        #expect(shop.level().onHand == 100)
        shop.expectAgreement()
    }

    @Test("An item that isn't in the catalogue can be received but not sold, and opens a conflict")
    func receivesUnknown() {
        var shop = Shop()
        let sku = SKU(unchecked: "NEW")
        #expect(shop.submit(.receive(Receive(lines: [Shop.line(3, sku)]))).receipt != nil)
        #expect(shop.sell(1, sku).refusal == .itemNotFound(sku))
        #expect(shop.cluster.conflicts.map(\.kind) == [.unknownItem])
    }

    @Test func `a delivery keeps its costs`() {
        var shop = Shop.withCheckedReturns()
        let cost = Money(amount: 900, currency: "EUR")
        shop.submit(.receive(Receive(lines: [Shop.line(3)], costs: [cost])))
        #expect(shop.cluster.state.journal.flatMap(\.values).map(\.flow.amount) == [900])
        let twice = Receive(lines: [Shop.line(1), Shop.line(2)], costs: [cost, nil])
        #expect(shop.submit(.receive(twice)).refusal?.reason == .malformed)
    }

    @Test("Malformed till requests are refused without using up their request id")
    func refusesNonsense() {
        var shop = Shop()
        let elsewhere = StockLine(sku: Shop.tea, location: depot, quantity: 1)
        let id = shop.mint()
        for command in [
            Command.sell(Sell(lines: [])),
            .sell(Sell(lines: [elsewhere])),
            .sell(Sell(lines: [Shop.line(0)])),
            .sell(Sell(lines: [Shop.line(.max), Shop.line(1, Shop.cup)])),
            .sell(Sell(lines: (0...200).map { Shop.line(1, SKU(unchecked: "S\($0)")) })),
            .confirm(Confirm(reservation: ReservationID(unchecked: "r"))),
            .adjust(Adjust(lines: [Shop.line(.min)], reason: reason)),
        ] {
            let answer = shop.submit(command, id: id)
            switch answer.refusal {
            case .malformed?: break
            default: Issue.record("\(command): \(String(describing: answer))")
            }
        }
    }
}
