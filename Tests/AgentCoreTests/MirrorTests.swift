import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite("The agent's mirror of its location")
struct MirrorTests {
    private func pages(_ calls: [ClusterCall]) -> Int {
        calls.count { if case .page = $0.payload { true } else { false } }
    }

    @Test(
        "The feed brings other clients' stock changes, and the agent's own facts are counted only once"
    )
    func follows() {
        var shop = Shop()
        shop.cut()
        shop.sell(3)
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(10)])))
        #expect(shop.stock().onHand == 97)
        shop.reconnect()
        #expect(shop.stock().onHand == 107)
        #expect(pages(shop.madeCalls) == 7, "the feed resumes without a new download")
        shop.expectAgreement()
    }

    @Test(
        "A compacted feed makes the agent download its mirror again, without losing offline sales"
    )
    func resyncsAfterCompaction() {
        var shop = Shop()
        shop.cut()
        shop.sell(3)
        shop.isConnected = true
        shop.handle([.connected(to: nil)])
        shop.handle([.feedLost(.compacted)])
        shop.pass(300)
        #expect(shop.core.counts.resyncs == 2)
        #expect(shop.stock().onHand == 97)
        shop.expectAgreement()
    }

    @Test(
        "Log entries of other locations make the agent save its position only after very many of them"
    )
    func passesOthers() throws {
        var shop = Shop()
        let start = try #require(shop.core.head.mirror?.position)
        func saved(after entries: UInt64) throws -> Position? {
            let after = try #require(shop.core.head.mirror?.position)
            shop.handle([.changes([], after: after, through: Position(start.rawValue + entries))])
            guard case .head(let head)? = shop.core.rows.record(.head) else { return nil }
            return head.mirror?.position
        }
        let first = try saved(after: 1)
        #expect(try saved(after: 40_000) == first)
        #expect(shop.core.head.mirror?.position == Position(start.rawValue + 40_000))
        #expect(try saved(after: 60_000) == Position(start.rawValue + 60_000))
    }

    @Test(
        "An agent that is far behind downloads a new mirror instead of following the feed",
        arguments: [5, 30]
    )
    func resyncsWhenFarBehind(entries: Int) {
        var settings = AgentSettings.withWatermarks
        settings.behindEntriesMax = 20
        var shop = Shop(settings: settings)
        shop.cut()
        shop.sell(3)
        for _ in 0..<entries { shop.cluster.apply(.receive(Receive(lines: [Shop.line(1)]))) }
        shop.reconnect()
        #expect(shop.core.counts.resyncs == (entries > 20 ? 2 : 1))
        #expect(shop.stock().onHand == 97 + Quantity(entries))
        shop.expectAgreement()
    }

    @Test(
        "An agent detects a gap in the feed, and catches up without applying the rows after the gap first"
    )
    func noticesGap() {
        var shop = Shop()
        let start = shop.cluster.state.header.position
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(10)])))
        let lost = shop.cluster.state.header.position
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(1)])))
        let end = shop.cluster.state.header.position
        let rows = shop.cluster.feed(of: Shop.location, after: lost, through: end)
        shop.handle([.changes(rows, after: lost, through: end)])
        #expect(shop.stock().onHand == 100)
        #expect(shop.core.head.mirror?.position == start)
        shop.pass(300)
        #expect(shop.stock().onHand == 111)
        shop.expectAgreement()
    }

    @Test("A sale made during a mirror download is counted once, whichever page it coincides with")
    func syncsWhileSelling() {
        for when in 0..<9 {
            var shop = Shop()
            shop.handle([.feedLost(.compacted)])
            shop.clock.steady = Milliseconds(shop.clock.steady.rawValue + 300)
            shop.handle([.tick])
            var hasSold = false
            for step in 0..<9 where !shop.calls.isEmpty {
                if step == when {
                    hasSold = true
                    _ = shop.begin(.sell(Sell(lines: [Shop.line(2)])))
                    shop.cluster.apply(.receive(Receive(lines: [Shop.line(5)])))
                }
                let call = shop.calls.removeFirst()
                shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
                #expect([98, 100, 103, 105].contains(shop.stock().onHand))
            }
            shop.settle()
            shop.pass(300)
            #expect(shop.level().onHand == (hasSold ? 103 : 100))
            shop.expectAgreement()
        }
    }

    @Test("A mirror download resumes at the next page after a broken connection")
    func resumes() {
        var shop = Shop(isOpen: false)
        shop.handle([.connected(to: nil)])
        while pages(shop.madeCalls) < 4, !shop.calls.isEmpty {
            let call = shop.calls.removeFirst()
            shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
        }
        shop.cut()
        shop.madeCalls = []
        shop.reconnect()
        #expect(shop.core.head.mirror != nil)
        #expect(pages(shop.madeCalls) == 4)
        shop.expectAgreement()
    }

    @Test("An item that was edited in the catalogue is fetched again, even after the agent crashes")
    func fetchesEdits() {
        var shop = Shop()
        announce(Shop.tea, "Black tea", in: &shop)
        #expect(shop.stock().item.title == "Green tea")
        shop.restart()
        shop.settle()
        #expect(shop.stock().item.title == "Black tea")
        #expect(shop.find("black TEA") == [Shop.tea])
        #expect(shop.find("CU") == [Shop.cup])
    }

    private func edit(_ sku: SKU, to title: String, in shop: inout Shop) {
        shop.cluster.apply(
            .upsertItem(UpsertItem(sku: sku, title: title, price: 300, currency: "EUR"))
        )
    }

    /// Edits an item and delivers the feed's row for it, but answers none of the agent's calls.
    private func announce(_ sku: SKU, _ title: String, in shop: inout Shop) {
        let start = shop.cluster.state.header.position
        edit(sku, to: title, in: &shop)
        let end = shop.cluster.state.header.position
        let rows = shop.cluster.feed(of: Shop.location, after: start, through: end)
        shop.handle([.changes(rows, after: start, through: end)])
    }

    @Test("An agent fetches many edited items in calls of a hundred each")
    func fetchesMany() {
        var shop = Shop()
        let skus = (0..<250).map { SKU(unchecked: "NEW-\($0)") }
        for sku in skus { edit(sku, to: "Title of \(sku)", in: &shop) }
        shop.settle()
        let sizes = shop.madeCalls.compactMap {
            if case .items(let requested, _) = $0.payload { requested.count } else { nil }
        }
        #expect(sizes == [100, 100, 50])
        for sku in skus { #expect(shop.stock(sku).item.title == "Title of \(sku)") }
    }

    @Test(
        "Items that an answer omits, or that were edited again in the meantime, are fetched again"
    )
    func fetchesRemainder() throws {
        var shop = Shop()
        announce(Shop.tea, "Black tea", in: &shop)
        let first = shop.calls.removeFirst()
        let early = shop.cluster.answer(first.payload)
        announce(Shop.tea, "White tea", in: &shop)
        announce(Shop.cup, "Mug", in: &shop)
        shop.handle([.answered(call: first.id, early)])
        #expect(shop.stock().item.title == "Black tea")

        let second = shop.calls.removeFirst()
        let position = shop.cluster.state.header.position
        try #require(second.payload == .items([Shop.cup, Shop.tea], atLeast: position))
        let half = shop.cluster.answer(.items([Shop.cup], atLeast: position))
        shop.handle([.answered(call: second.id, half)])
        #expect(shop.stock(Shop.cup).item.title == "Mug")
        shop.settle()
        #expect(shop.stock().item.title == "White tea")
    }

    @Test("A new mirror download writes only the rows that differ, and drops closed reservations")
    func syncsDifferences() throws {
        var settings = AgentSettings.withWatermarks
        settings.behindEntriesMax = 2
        var shop = Shop(settings: settings)
        let order = ReservationID(unchecked: "order")
        shop.cluster.apply(
            .reserve(
                Reserve(
                    reservation: order,
                    owner: Owner(kind: .order, reference: Reference(unchecked: "web")),
                    lines: [Shop.line(1, Shop.cup)],
                    ttl: Milliseconds(600_000)
                )
            )
        )
        shop.settle()
        try #require(shop.core.rows.record(AgentKey(.reservation, "order")) != nil)
        shop.cut()
        shop.cluster.apply(.release(Release(reservation: order)))
        edit(Shop.tea, to: "Black tea", in: &shop)
        shop.handle([.connected(to: nil)])
        var written: Set<AgentKey> = []
        while !shop.calls.isEmpty {
            let call = shop.calls.removeFirst()
            shop.handle([.answered(call: call.id, shop.cluster.answer(call.payload))])
            for kind in AgentKey.Kind.next {
                let entries = shop.core.rows.records(kind, after: nil, limit: 9)
                written.formUnion(entries.map { AgentKey(kind, $0.name) })
            }
        }
        shop.reconnect()
        #expect(shop.core.counts.resyncs == 2)
        #expect(written == [AgentKey(.nextItem, "TEA"), AgentKey(.nextLevel, "CUP")])
        #expect(shop.stock().item.title == "Black tea")
        #expect(shop.stock(Shop.cup).reserved == 0)
        #expect(shop.core.rows.record(AgentKey(.reservation, "order")) == nil)
        shop.expectAgreement()
    }

    @Test(
        "Items that a restored ledger has lost are removed from the mirror, and not requested again"
    )
    func forgetsLost() {
        var shop = Shop()
        shop.handle([.connected(to: Reference(unchecked: "first"))])
        let backup = shop.cluster
        let pot = SKU(unchecked: "POT")
        edit(pot, to: "Pot", in: &shop)
        shop.cluster.apply(.receive(Receive(lines: [Shop.line(1, pot)])))
        let price = Money(amount: 199, currency: "EUR")
        shop.cluster.apply(
            .setOffer(SetOffer(sku: pot, location: Shop.location, price: price, fields: .price))
        )
        shop.settle()
        let keys = [AgentKey.Kind.item, .offer, .level].map { AgentKey($0, "POT") }
        #expect(keys.allSatisfy { shop.core.rows.record($0) != nil })
        for number in 0..<20 { announce(Shop.tea, "Tea \(number)", in: &shop) }
        shop.cut()
        shop.cluster = backup
        shop.isConnected = true
        shop.handle([.connected(to: Reference(unchecked: "second"))])
        shop.settle()
        #expect(keys.allSatisfy { shop.core.rows.record($0) == nil })
        #expect(shop.stock().item.title == "Green tea")
        #expect(!shop.core.status().isCutOff)
        shop.expectAgreement()
    }

    @Test(
        "A price edit at the store applies immediately, and is sent to the ledger after the pending facts"
    )
    func editsPrices() {
        var shop = Shop()
        let price = Money(amount: 199, currency: "EUR")
        shop.cut()
        shop.sell(1)
        let edit = SetOffer(
            sku: Shop.tea,
            location: Shop.location,
            price: price,
            fields: .price
        )
        let id = shop.mint()
        let answer = shop.submit(.setOffer(edit), id: id)
        #expect(answer.receipt?.lines.map(\.price) == [price])
        #expect(shop.sell(1).receipt?.lines.map(\.price) == [price])
        shop.restart()
        #expect(shop.stock().price == price)
        #expect(shop.submit(.setOffer(edit), id: id) == answer)
        shop.madeCalls = []
        shop.reconnect()
        #expect(shop.core.status().edits == 0)
        #expect(shop.stock().price == price)
        let key = shop.cluster.levelKey(Shop.tea, Shop.location)
        #expect(key.flatMap { shop.cluster.state.offer($0) }?.price == price)
        let edits = shop.madeCalls.indices.filter { index in
            guard case .command(let request) = shop.madeCalls[index].payload,
                case .setOffer = request.command
            else { return false }
            return true
        }
        let facts = shop.madeCalls.indices.filter { index in
            guard case .submit(let submission) = shop.madeCalls[index].payload else {
                return false
            }
            return submission.facts.contains { $0.till != nil }
        }
        #expect((facts.last ?? 0) < (edits.first ?? 0))
    }

    @Test(
        "When the store and head office change the same price, the ledger's price wins and a conflict opens"
    )
    func losesEdit() {
        var shop = Shop()
        shop.cut()
        let mine = Money(amount: 199, currency: "EUR")
        let theirs = Money(amount: 222, currency: "EUR")
        func edit(_ price: Money) -> SetOffer {
            SetOffer(sku: Shop.tea, location: Shop.location, price: price, fields: .price)
        }
        shop.submit(.setOffer(edit(mine)))
        shop.cluster.apply(.setOffer(edit(theirs)))
        shop.reconnect()
        #expect(shop.stock().price == theirs)
        #expect(shop.cluster.conflicts.map(\.kind) == [.edit])
    }

    @Test("An offline agent refuses price edits beyond its limit of pending edits")
    func boundsEdits() {
        var settings = AgentSettings.withWatermarks
        settings.editsMax = 1
        var shop = Shop(settings: settings)
        shop.cut()
        let edit = SetOffer(
            sku: Shop.tea,
            location: Shop.location,
            price: Money(amount: 1, currency: "EUR"),
            fields: .price
        )
        #expect(shop.submit(.setOffer(edit)).receipt != nil)
        #expect(shop.submit(.setOffer(edit)) == .unavailable(.tooManyEdits))
    }
}
