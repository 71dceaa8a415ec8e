import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Answering orders that wait for the store` {
    private var shop = Shop.withWholeShelf()

    @Test
    mutating func `requests are decided after the offline sales, and the rest is allotted again`() {
        shop.goOffline()
        let (first, second) = (shop.request(3), shop.request(4))
        shop.sell(95)
        shop.reconnect()
        #expect(shop.booked(first)?.routing?.lastStep == .accepted)
        #expect(shop.booked(second)?.routing?.lastStep == .declined)
        #expect(shop.core.pickUps(limit: 9).map(\.id) == [first])
        #expect(shop.stock().usableAllotment == 2 && shop.cluster.conflicts.isEmpty)
        shop.expectAgreement()
    }

    @Test mutating func `a request is no pick-up, and is answered after a restart`() {
        shop.goOffline()
        let id = shop.request(3)
        shop.reconnectUntilFeed()
        shop.cut()
        #expect(shop.core.pickUps(limit: 9).isEmpty && shop.core.openOrders().isEmpty)
        #expect(shop.handOver(id, 1).refusal == .reservationNotFound(id))
        shop.restart()
        shop.reconnect()
        #expect(shop.booked(id)?.state == .confirmed && shop.stock().usableAllotment == 97)
    }

    @Test mutating func `a request is found in a mirror that is downloaded again`() {
        shop.goOffline()
        let id = shop.request(3)
        shop.handle([.feedLost(.compacted)])
        shop.reconnect()
        #expect(shop.booked(id)?.state == .confirmed)
    }

    @Test mutating func `many requests are answered oldest first, and later heartbeats name none`()
    {
        shop.goOffline()
        let ids = (0..<70).map { _ in shop.request(1) }
        shop.sell(34)
        shop.reconnect()
        #expect(ids.filter { shop.booked($0)?.state == .confirmed } == Array(ids.prefix(66)))
        #expect(shop.submissions.map(\.reviewedOrders.count).filter { $0 > 0 } == [64, 6])
        shop.madeCalls = []
        shop.pass(shop.core.settings.heartbeatInterval.rawValue)
        #expect(shop.submissions.map(\.reviewedThrough) == [Position(0)])
    }

    @Test mutating func `units that the store has given up stay back after a crash`() {
        let id = shop.recallAndOrder(3)
        shop.cancel(id, 2)
        shop.feed()
        #expect(shop.submissions.last?.reviewedOrders == [id])
        for call in shop.calls { _ = shop.cluster.answer(call.payload) }
        shop.restart()
        shop.cut()
        #expect(shop.handOver(id, 2).refusal?.reason == .exceedsOpenQuantity)
        #expect(shop.handOver(id, 1).receipt != nil)
        shop.reconnect()
        #expect(shop.booked(id)?.lines.map { [$0.fulfilled, $0.released] } == [[1, 2]])
        #expect(shop.cluster.conflicts.isEmpty)
    }

    @Test mutating func `an order that is given up leaves the list, whose pages stay full`() {
        let ids = (0..<3).map { _ in shop.recallAndOrder(1) }
        shop.cancel(ids[0])
        shop.feed()
        #expect(shop.core.pickUps(limit: 2).map(\.id) == Array(ids[1...]))
    }

    @Test mutating func `a search for pick-ups goes on over several steps, until its page is full`()
    {
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(300)])))
        shop.settle()
        let ids = (0..<250).map { _ in shop.recallAndOrder(1) }.sorted { $0.text < $1.text }
        let wanted = [ids[0], ids[3], ids[120], ids[230], ids[249]]
        let found = AgentScan.whole(from: [Reservation](), after: ids[0].text) { scan in
            shop.core.findPickUps(limit: 3, where: { wanted.contains($0.id) }, &scan)
        }
        #expect(found.map(\.id) == Array(wanted[1...3]))
    }

    @Test mutating func `a hand-over during an outage comes before a cancellation`() {
        let id = shop.recallAndOrder(3)
        shop.goOffline()
        shop.cancel(id)
        #expect(shop.handOver(id, 2).receipt != nil)
        shop.reconnect()
        #expect(shop.booked(id)?.lines.map { [$0.fulfilled, $0.released] } == [[2, 1]])
        #expect(shop.cluster.conflicts.isEmpty && shop.stock().usableAllotment == 98)
    }

    @Test mutating func `a move takes effect at once, and the order leaves the mirror`() {
        let id = shop.recallAndOrder(3)
        let stock = StockLine(sku: Shop.tea, location: Shop.depot, quantity: 3)
        shop.cluster.apply(.receive(Receive(lines: [stock])))
        shop.cluster.apply(.moveOrder(MoveOrder(reservation: id, destination: Shop.depot)))
        shop.settle()
        #expect(shop.booked(id)?.routing?.lastStep == .moved)
        #expect(shop.core.rows.record(AgentKey(.reservation, id.text)) == nil)
        #expect(shop.stock().usableAllotment == 100)
    }
}

extension Shop {
    /// Registers and delivers the feed, but answers no other call.
    fileprivate mutating func reconnectUntilFeed() {
        handle([.connected(to: nil)])
        let registration = calls.removeFirst()
        handle([.answered(call: registration.id, cluster.answer(registration.payload))])
        feed()
    }
}
