import Ledger
import NIOCore
import NodeInterface
import Raft
import TestSupport
import Testing

@testable import Node

/// Tests of item reads on real nodes, both from the view and after a cache miss.
@Suite(.serialized) struct ItemReadTests {
    private func receive(_ skus: [String]) -> Command {
        .receive(
            Receive(
                lines: skus.map {
                    StockLine(
                        sku: SKU(unchecked: $0),
                        location: LocationID(unchecked: "s1"),
                        quantity: 1
                    )
                }
            )
        )
    }

    @Test(arguments: [3, 1_000])
    func `uncached items are fetched in small steps, yet are all read at one position`(
        viewItemsMax: Int
    ) async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.viewItemsMax = viewItemsMax
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            let names = (0..<40).map { "item-\($0)" }
            let skus = names.map { SKU(unchecked: $0) }
            try await cluster.commit(.place("s1"), at: id)
            for name in names { try await cluster.commit(.item(name), at: id) }
            node.shared.view.removeAll(at: Position(0))
            try await withThrowingTaskGroup { group in
                group.addTask {
                    for _ in 0..<150 {
                        // Each write changes the first and the last item together, so their stock is always equal.
                        try await cluster.commit(receive([names[0], names[39]]), at: id)
                    }
                }
                for _ in 0..<8 {
                    group.addTask {
                        for _ in 0..<40 {
                            let read = try await node.read(skus)
                            let units = read.value.map { $0?.levels.first?.level.onHand ?? 0 }
                            #expect(read.value.allSatisfy { $0 != nil })
                            #expect(units.first == units.last)
                        }
                    }
                }
                try await group.waitForAll()
            }
            let last = try await node.read(skus)
            #expect(last.value.first??.levels.first?.level.onHand == 150)
            #expect(node.shared.view.count <= viewItemsMax)
        }
    }

    @Test func `an uncached item is fetched only once for many concurrent readers`() async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            let skus = (0..<50).map { SKU(unchecked: "cold-\($0)") }
            try await withThrowingTaskGroup { group in
                for start in 0..<200 {
                    // Each reader requests the items in a different order.
                    let requested = Array(skus[(start % 50)...] + skus[..<(start % 50)])
                    group.addTask { _ = try await node.read(requested) }
                }
                try await group.waitForAll()
            }
            let loop = node.loop
            let fetched = try await node.eventLoop.submit { loop.value.counters.itemsFetched }.get()
            #expect(fetched == 50)
        }
    }

    @Test func `fetching a request's uncached items doesn't evict its cached items`() async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.viewItemsMax = 4
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            _ = try await node.read(["old", "warm", "other", "last"])
            let page = ["cold", "warm", "colder"].map { SKU(unchecked: $0) }
            _ = try await node.read(page)
            #expect(node.itemsInView(page) != nil)
        }
    }

    @Test func `reads over the limit on waiting item fetches are refused as overloaded`()
        async throws
    {
        try await NodeCluster.run(1) { settings in
            settings.limits.runQueueBudget = .zero
            settings.limits.itemFetchesMax = 4
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            let skus = (0..<200).map { SKU(unchecked: "none-\($0)") }
            let results = await withTaskGroup { group in
                for _ in 0..<40 {
                    group.addTask { await node.tryToRead(skus) }
                }
                return await group.reduce(into: []) { $0.append($1) }
            }
            let refused = results.count {
                if case .failure(.overloaded) = $0 { true } else { false }
            }
            let answered = results.count { if case .success = $0 { true } else { false } }
            #expect(answered >= 1)
            #expect(answered + refused == 40)
            #expect(try await node.read(skus).value.count == 200)
        }
    }

    @Test func `a read of uncached items doesn't wait behind queued dry runs`() async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.runQueueBudget = .zero
            settings.limits.itemFetchesMax = 4
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            let page = (0..<20).map { SKU(unchecked: "cold-\($0)") }
            let triedBefore: Int = try await withCheckedThrowingContinuation { continuation in
                node.onLoop { loop in
                    var tried = 0
                    let deadline = NIODeadline.now() + .minutes(1)
                    for row in 0..<500 {
                        let request = Request("row-\(row)", .item("item-\(row)"))
                        loop.reads.validate(request, deadline: deadline) { _ in tried += 1 }
                    }
                    loop.reads.readItems(page, deadline: deadline) {
                        continuation.resume(with: $0.map { _ in tried })
                    }
                }
            }
            #expect(1...page.count ~= triedBefore)
        }
    }

    @Test
    func `writes and reads overtake a long queue of background tasks, and every task still runs`()
        async throws
    {
        try await NodeCluster.run(3) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            let (done, all) = (Tally(), 60_000)
            node.onLoop { loop in
                for _ in 0..<all { loop.reads.runBackgroundTask { done.add() } }
            }
            try await cluster.commit(.item("tea"), at: id)
            _ = try await node.read(["tea", "cold"])
            #expect(1..<all ~= done.count)
            await cluster.stop(id)
            #expect(done.count == all)
        }
    }

    @Test func `a node keeps committing writes during a long item fetch`() async throws {
        try await NodeCluster.run(3) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            let skus = (0..<90_000).map { SKU(unchecked: "none-\($0)") }
            node.onLoop { $0.reads.readItems(skus, deadline: .now() + .minutes(1)) { _ in } }
            try await cluster.commit(.item("tea"), at: id)
            #expect(1..<skus.count ~= node.shared.view.count)
        }
    }

    @Test func `an item cached as unknown appears in the view with its stock once it is created`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            let node = try await cluster.node(try await cluster.leader())
            let skus = [SKU(unchecked: "tea")]
            #expect(try await node.read(skus).value == [nil])
            let requests = [Command.item("tea"), .place("s1"), receive(["tea"])].enumerated()
                .map { Request("together-\($0)", $1) }
            node.submit(requests, deadline: .now() + .minutes(1)) { _, _ in }
            try await eventually("the item is in stock") {
                node.itemsInView(skus)?.value[0]?.levels.map(\.level.onHand) == [1]
            }
            try await cluster.commit(receive(["tea"]), at: cluster.leader())
            #expect(node.itemsInView(skus)?.value[0]?.levels.map(\.level.onHand) == [2])
        }
    }

    @Test func `a new item is in the view without a fetch, and as a fetch would find it`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            let skus = ["tea", "rice"].map { SKU(unchecked: $0) }
            let commands = [Command.item("tea"), .place("s1"), receive(["tea"]), .item("rice")]
            let requests = commands.enumerated().map { Request("together-\($0)", $1) }
            node.submit(requests, deadline: .now() + .minutes(1)) { _, _ in }
            try await cluster.commit(receive(["rice"]), at: id)
            let cached = try #require(node.itemsInView(skus)).value
            #expect(cached.map { $0?.levels.map(\.level.onHand) } == [[1], [1]])
            node.shared.view.removeAll(at: Position(0))
            // An item that is edited may have stock, so it must not enter the view like a new one.
            try await cluster.commit(UpsertItem(sku: skus[0], title: "Green tea").command, at: id)
            #expect(node.itemsInView([skus[0]]) == nil)
            #expect(try await node.read(skus).value.map { $0?.levels } == cached.map { $0?.levels })
        }
    }

    @Test func `the catalogue counts as unchanged until any item is added or edited`() async throws
    {
        try await NodeCluster.run(1) { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            try await cluster.commit(.place("s1"), at: id)
            let edit = UpsertItem(sku: SKU(unchecked: "tea"), title: "Green tea").command
            for command in [Command.item("tea"), edit] {
                let edited = try await cluster.commit(command, at: id).position
                let received = try await cluster.commit(receive(["tea"]), at: id).position
                #expect(node.stamp(ifCatalogueUnchangedSince: edited)?.position == received)
                #expect(node.stamp(ifCatalogueUnchangedSince: Position(edited.rawValue - 1)) == nil)
            }
        }
    }

    @Test func `changes to offers and locations appear in the view immediately`() async throws {
        try await NodeCluster.run(1) { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            for command in [Command.item("tea"), .place("s1"), .place("s2"), receive(["tea"])] {
                try await cluster.commit(command, at: id)
            }
            _ = try await node.read(["tea"])
            let price = Money(amount: 590, currency: "GBP")
            for place in ["s1", "s2"] {
                let offer = SetOffer(
                    sku: SKU(unchecked: "tea"),
                    location: LocationID(unchecked: place),
                    price: price
                )
                try await cluster.commit(.setOffer(offer), at: id)
            }
            let renamed = UpsertLocation(id: LocationID(unchecked: "s1"), name: "Lisbon")
            try await cluster.commit(.upsertLocation(renamed), at: id)
            // The item is still cached, because renaming a location evicts nothing.
            let items = try #require(node.itemsInView([SKU(unchecked: "tea")])).value
            let tea = try #require(items.first.flatMap { $0 })
            #expect(tea.levels.map(\.place.name) == ["Lisbon"])
            for place in ["s1", "s2"] {
                #expect(tea.price(at: LocationID(unchecked: place)) == price)
                #expect(Availability(tea, at: LocationID(unchecked: place)).price == price)
            }
            #expect(tea.price(at: nil) == nil)
            // Fetching the item from the state again gives the same result.
            node.shared.view.removeAll(at: Position(0))
            #expect(try await node.read(["tea"]).value == [tea])
        }
    }
}
