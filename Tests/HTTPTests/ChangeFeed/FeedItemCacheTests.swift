import Ledger
import Node
import NodeInterface
import NodeRoutes
import Testing

@testable import ChangeFeed
@testable import NodeHTTP

/// Tests the feed's item cache, and the events that are sent when the cache is too small.
@Suite struct `the feed's item cache` {
    private func shop(_ skus: [String], shops: Int) -> FakeNode {
        let node = FakeNode()
        let levels = (0..<shops).map { level("s\(1_000 + $0)", onHand: 9) }
        for sku in skus { node.put(sku, levels: levels) }
        return node
    }

    @Test func `the item cache tracks an allotment, unless a movement's effect on it is ambiguous`()
    {
        let agent = StoreAgent(
            location: "x",
            epoch: 1,
            instance: Reference(unchecked: "a"),
            settings: StoreSettings(),
            lastSeen: LogTime(microseconds: 1)
        )
        var before = StockLevel()
        (before.onHand, before.allotted) = (9, 5)
        var grant = Movement(key: LevelKey(rawValue: 1), after: before.returning(-3))
        grant.allotted = 3
        for (allotment, movesHold, expected) in [(5, false, 8), (5, true, nil), (4, false, nil)]
            as [(Quantity, Bool, Quantity?)]
        {
            var items = FeedItemCache(countMax: 10, bytesMax: 10_000)
            let shelf = LocatedLevel(
                place: LocationInfo(place("x"), agent: agent),
                level: before,
                allotment: allotment
            )
            let view = ItemView(item: Item(blank: "a"), levels: [shelf])
            items.set(FeedItemCache.Entry(view: view, asOf: Position(10)), for: "a")
            let isKnown = items.apply(grant, movesHold: movesHold, of: "a", at: "x", Position(11))
            let after = isKnown ? items["a"]?.view?.levels[0].allotment : nil
            #expect(after == expected)
        }
    }

    @Test func `the item cache applies only the movements after an item's cached position`() {
        var items = FeedItemCache(countMax: 10, bytesMax: 10_000)
        var view = ItemView(
            item: Item(
                sku: "a",
                title: "T",
                attributes: [],
                price: 1,
                currency: "EUR",
                state: .active,
                version: 1
            ),
            levels: [level("x", onHand: 5)]
        )
        items.set(FeedItemCache.Entry(view: view, asOf: Position(10)), for: "a")
        var after = StockLevel()
        after.onHand = 8
        let moved = Movement(key: LevelKey(rawValue: 1), after: after)
        // A movement that the cached item already includes isn't applied again.
        let wasThere = items.apply(moved, movesHold: false, of: "a", at: "x", Position(10))
        #expect(wasThere)
        #expect(items["a"]?.view == view)
        let isTold = items.apply(moved, movesHold: false, of: "a", at: "x", Position(11))
        #expect(isTold)
        view.set(LocatedLevel(place: view.levels[0].place, level: after))
        #expect(items["a"]?.view == view)
        // An unknown location or item must be read from the node.
        let knowsPlace = items.apply(moved, movesHold: false, of: "a", at: "y", Position(12))
        let knowsItem = items.apply(moved, movesHold: false, of: "b", at: "x", Position(12))
        #expect(!knowsPlace && !knowsItem)
    }

    @Test func `the item cache evicts items that aren't used`() {
        var items = FeedItemCache(countMax: 4, bytesMax: 10_000)
        let none = FeedItemCache.Entry(view: nil, asOf: Position(1))
        items.set(none, for: "needed")
        items.set(none, for: "asked-about")
        let others = (0..<20).map { SKU(unchecked: "\($0)") }
        for sku in others {
            items.set(none, for: sku)
            #expect(items["needed"] != nil)
            _ = items.contains("asked-about")
            items.evictIfFull()
            #expect((others + ["needed", "asked-about"]).count(where: items.contains) <= 4)
        }
        #expect(items.contains("needed"))
        #expect(!items.contains("asked-about") && !items.contains("0"))
    }

    /// An item takes about 400 bytes with one store, and about 16,500 with 200 stores.
    @Test(arguments: [(1, 50...100), (200, 5...12)])
    func `the item cache is bounded by both its count and its bytes`(
        shops: Int,
        kept: ClosedRange<Int>
    ) {
        let view = shop(["a"], shops: shops).with { $0.items["a"] }
        let skus = (0..<1_000).map { SKU(unchecked: "item-\($0)") }
        var items = FeedItemCache(countMax: 100, bytesMax: 165_000)
        for sku in skus {
            // Replacing a cached item doesn't use more memory.
            for _ in 0..<3 { items.set(.init(view: view, asOf: Position(1)), for: sku) }
            items.evictIfFull()
        }
        #expect(kept ~= skus.count(where: items.contains))
        #expect(skus.suffix(kept.lowerBound).allSatisfy(items.contains))
    }

    @Test(arguments: [true, false])
    func `the feed converts a row that has more items than the cache's limit`(
        servesView: Bool
    ) async throws {
        let skus = (0..<150).map { "item-\($0)" }
        let node = shop(skus, shops: 3)
        node.with { $0.servesView = servesView }
        let limits = changed {
            $0.feed.cachedItemsMax = 2
            $0.feed.cachedItemBytesMax = 1
        }
        try await withServer(node, limits: limits) { server in
            try await server.connect { connection in
                _ = try await connection.follow("?after=42")
                for onHand in Int64(1)...3 {
                    node.apply(.delivery(skus.map { SKU(unchecked: $0) }, "s1000", onHand: onHand))
                    let events = try await connection.changes(skus.count)
                    for (sku, event) in zip(skus, events) {
                        #expect(event.data.hasPrefix("{\"sku\":\"\(sku)\""))
                        #expect(event.data.contains("\"available\":\(18 + onHand),"))
                    }
                }
            }
        }
    }
}

extension FeedItemCache {
    fileprivate func contains(_ sku: SKU) -> Bool { isUsable(sku, at: Position(0)) }
}
