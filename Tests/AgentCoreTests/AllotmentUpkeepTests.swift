import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite("Keeping allotments between their watermarks")
struct AllotmentUpkeepTests {
    @Test(
        "An agent requests one grant below the low watermark, and returns the units above the high watermark"
    )
    func staysBetween() {
        var shop = Shop()
        #expect(shop.stock().usableAllotment == 8)
        shop.madeCalls = []
        shop.sell(7)
        #expect(shop.stock().usableAllotment > 2)
        let grants = shop.madeCalls.count { call in
            if case .command(let request) = call.payload, case .grantAllotment = request.command {
                true
            } else {
                false
            }
        }
        #expect(grants == 1)
        shop.submit(.receive(Receive(lines: [Shop.line(500)])))
        #expect(shop.stock().usableAllotment < 100, "the excess of a delivery is given back")
        shop.expectAgreement()
    }

    @Test("Watermarks follow an item's recent sales, within their bounds")
    func followsDemand() {
        let marks = AllotmentWatermarks()
        #expect(marks.watermarks(sold: 0, hours: 24) == (2, 8))
        #expect(marks.watermarks(sold: 240, hours: 24) == (20, 80))
        #expect(marks.watermarks(sold: .max / 16, hours: 1).high == marks.highMax)
    }

    @Test("An agent sends no second grant request while one is in flight")
    func requestsOnce() {
        var shop = Shop()
        _ = shop.begin(.sell(Sell(lines: [Shop.line(20)])))
        _ = shop.begin(.sell(Sell(lines: [Shop.line(20)])))
        _ = shop.begin(.sell(Sell(lines: [Shop.line(5, Shop.cup), Shop.line(1)])))
        let grants = shop.calls.filter { call in
            if case .command(let request) = call.payload, case .grantAllotment = request.command {
                true
            } else {
                false
            }
        }
        #expect(grants.count == 1)
        shop.settle()
        #expect(shop.answers.values.allSatisfy { if case .done = $0 { true } else { false } })
        shop.expectAgreement()
    }

    @Test("An agent gives recalled units back exactly once")
    func answersRecall() {
        var shop = Shop()
        let recall = RecallAllotment(
            location: Shop.location,
            lines: [ItemLine(sku: Shop.tea, quantity: 5)]
        )
        shop.cluster.apply(.recallAllotment(recall))
        shop.settle()
        #expect(shop.stock().usableAllotment == 3)
        #expect(shop.cluster.allotment(Shop.tea, Shop.location)?.recalled == 0)
        shop.expectAgreement()
    }

    @Test("A recall issued while the store is offline is answered after it reconnects")
    func answersLateRecall() {
        var shop = Shop()
        shop.cut()
        let recall = RecallAllotment(
            location: Shop.location,
            lines: [ItemLine(sku: Shop.tea, quantity: 8)]
        )
        shop.cluster.apply(.recallAllotment(recall))
        shop.sell(5)
        shop.reconnect()
        #expect(shop.cluster.allotment(Shop.tea, Shop.location)?.recalled == 0)
        shop.expectAgreement()
    }

    @Test("Units of a grant whose answer is lost stay unusable until the feed reports the grant")
    func losesAnswers() {
        var shop = Shop()
        let ticket = shop.begin(.sell(Sell(lines: [Shop.line(20)])))
        for call in shop.calls { _ = shop.cluster.answer(call.payload) }
        shop.cut()
        #expect(shop.answers[ticket].refusal != nil)
        #expect(shop.stock().usableAllotment == 8)
        shop.reconnect()
        shop.expectAgreement()
    }

    @Test(
        "An archived item is not requested repeatedly, and does not block the grants of other items"
    )
    func skipsArchived() {
        var shop = Shop()
        shop.sell(10, Shop.cup)
        shop.cluster.apply(
            .upsertItem(UpsertItem(sku: Shop.cup, title: "Cup", state: .archived))
        )
        shop.settle()
        #expect(shop.sell(30).receipt != nil)
        shop.expectAgreement()
    }

    @Test(
        "After its allotment is revoked, an agent resubmits its offline sales unchanged in the next epoch"
    )
    func goesOnAfterRevocation() {
        var shop = Shop()
        shop.cut()
        shop.sell(5)
        shop.cluster.apply(
            .revokeAllotment(
                RevokeAllotment(
                    location: Shop.location,
                    epoch: 1,
                    skus: [Shop.tea, Shop.cup],
                    reason: Reference(unchecked: "GONE")
                )
            )
        )
        let before = shop.core.rows.fact(1)
        shop.reconnect()
        let after = shop.core.rows.fact(1)
        #expect(shop.core.head.epoch == 2)
        #expect(after?.epoch == 2)
        #expect(after?.fact == before?.fact, "payloads never change")
        #expect(after?.hash != before?.hash)
        #expect(shop.level().onHand == 95)
        #expect(shop.stock().usableAllotment > 0)
        shop.expectAgreement()
    }

    @Test("A connected agent learns from the feed that its allotment was revoked")
    func noticesRevocation() {
        var shop = Shop()
        shop.cluster.apply(
            .revokeAllotment(
                RevokeAllotment(
                    location: Shop.location,
                    epoch: 1,
                    skus: [Shop.tea],
                    reason: Reference(unchecked: "GONE")
                )
            )
        )
        shop.settle()
        shop.pass(300)
        #expect(shop.core.head.epoch == 2)
        #expect(shop.sell(3).receipt != nil)
        shop.expectAgreement()
    }
}
