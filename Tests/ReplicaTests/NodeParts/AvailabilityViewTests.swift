import Ledger
import NodeInterface
import TestSupport
import Testing

@testable import Node
@testable import Replica

@Suite struct `the availability view` {
    private func item(_ sku: String, title: String = "A thing", price: Int64 = 100) -> Item {
        Item(
            sku: SKU(unchecked: sku),
            title: title,
            attributes: [],
            price: price,
            currency: "EUR",
            state: .active,
            version: 1
        )
    }

    private func location(
        _ id: String,
        name: String = "Store",
        online: Bool = true,
        version: UInt64 = 1
    ) -> Location {
        Location(
            id: LocationID(unchecked: id),
            name: name,
            kind: .store,
            priority: 0,
            sellsOnline: online,
            state: .active,
            version: version
        )
    }

    private func level(_ id: String, onHand: Int64) -> LocatedLevel {
        var level = StockLevel()
        level.onHand = onHand
        return LocatedLevel(place: LocationInfo(location(id)), level: level)
    }

    private func name(_ number: Int) -> SKU { SKU(unchecked: "s\(number)") }

    @Test func `the availability cache reports items as unchanged only if their data is unchanged`()
    {
        let view = AvailabilityView(countMax: 10, bytesMax: .max)
        let offer = LocatedOffer(Offer(blank: name(1), at: LocationID(unchecked: "l")))
        func insert(_ number: Int) {
            let levels = [level("l", onHand: 1)]
            let item = ItemView(item: item("s\(number)"), levels: levels)
            view.insert(item, for: name(number), key: ItemKey(UInt32(number)))
        }
        func unchanged(_ numbers: Int..., since position: UInt64) -> UInt64? {
            view.position(ifUnchanged: numbers.map(name), since: Position(position))?.rawValue
        }
        for number in 0...1 { insert(number) }
        let changes: [AvailabilityView.Change] = [
            .level(ItemKey(1), level("l", onHand: 2)), .offer(ItemKey(1), offer),
            .item(item("s1"), ItemKey(1)),
        ]
        for (position, change) in zip(UInt64(1)..., changes) {
            view.advance(to: Position(position), by: [change])
            #expect(unchanged(0, since: 0) == position)
            #expect(unchanged(0, 1, since: position - 1) == nil)
            #expect(unchanged(0, 1, since: position) == position)
        }
        view.advance(to: Position(4), by: [.location(LocationInfo(location("l", online: false)))])
        #expect(unchanged(0, since: 3) == nil)
        // An item that was not in the cache may have changed in the meantime.
        view.removeAll(at: Position(5))
        #expect(unchanged(0, since: 4) == nil)
        insert(0)
        #expect(unchanged(0, since: 4) == nil)
        #expect(unchanged(0, since: 5) == 5)
        #expect(unchanged(0, since: 6) == nil)
    }

    @Test
    func `an item's cached availability and version follow every change of a level or a location`()
    {
        var chance = SplitMix(seed: 1)
        var view = ItemView(item: item("a"), levels: [])
        var statuses: Set<Availability.Status> = []
        for version in 2..<2_000 as Range<UInt64> {
            let id = "l\(Int.random(in: 0..<4, using: &chance))"
            let place = LocationInfo(
                location(id, online: .random(using: &chance), version: version)
            )
            var level = StockLevel()
            level.onHand = [-2, 0, 3, 60, 500][.random(in: 0..<5, using: &chance)]
            level.backorderLimit = .random(in: 0...1, using: &chance)
            level.version = version
            if version.isMultiple(of: 3) {
                view.refreshLocations([place.location: place])
            } else {
                view.set(LocatedLevel(place: place, level: level))
            }
            let units = view.levels.filter(\.place.sellsOnline).map { max(0, $0.level.onHand) }
            #expect(Availability(view).available == min(100, units.reduce(0, +)))
            let versions = view.levels.map { $0.level.version + $0.place.version }
            #expect(view.version == versions.reduce(1, +))
            #expect(view == ItemView(item: view.item, levels: view.levels))
            statuses.insert(Availability(view).status)
        }
        #expect(statuses == [.inStock, .lowStock, .outOfStock, .backorder])
    }

    @Test func `a cached item takes less than 90 bytes per shop, even after a shop is added`() {
        var view = ItemView(item: item("a"), levels: (0..<200).map { level("l\($0)", onHand: 1) })
        view.set(level("new", onHand: 1))
        #expect(70..<90 ~= view.memoryBytes / 201)
    }

    @Test func `the availability cache never holds more entries than its limit`() {
        let view = AvailabilityView(countMax: 10, bytesMax: .max)
        for number in 0..<1_000 { view.insert(nil, for: name(number)) }
        #expect(view.count == 10)
        #expect((0..<1_000).count { view.read([name($0)]) != nil } == 10)
    }

    @Test func `the availability cache never exceeds its byte limit, even when cached items grow`()
    {
        let view = AvailabilityView(countMax: .max, bytesMax: 64 << 10)
        let title = String(repeating: "x", count: 400)
        for number in 0..<2_000 {
            let levels = (0..<(number % 7)).map { level("l\($0)", onHand: 1) }
            let item = item("s\(number)", title: title)
            let key = ItemKey(UInt32(number))
            view.insert(ItemView(item: item, levels: levels), for: name(number), key: key)
            #expect(view.bytes <= 64 << 10)
        }
        #expect(view.count > 10)
        // Levels that are added later count too.
        let kept = (0..<UInt32(2_000)).map { ItemKey($0) }.filter(view.contains(key:))
        for turn in 0..<100 {
            view.advance(
                to: Position(UInt64(turn)),
                by: kept.map { .level($0, level("m\(turn)", onHand: 1)) }
            )
            #expect(view.bytes <= 64 << 10)
        }
        #expect(view.count < kept.count)
    }

    @Test func `an item larger than the whole availability cache is simply not cached`() {
        let view = AvailabilityView(countMax: 10, bytesMax: 4_096)
        let levels = (0..<1_000).map { level("l\($0)", onHand: 1) }
        view.insert(ItemView(item: item("big"), levels: levels), for: "big")
        #expect(view.count == 0)
        #expect(view.bytes == 0)
        view.insert(ItemView(item: item("small"), levels: []), for: "small")
        #expect(view.read(["small"]) != nil)
    }

    @Test func `the availability cache evicts unread entries before frequently read ones`() {
        let view = AvailabilityView(countMax: 100, bytesMax: .max)
        for number in 0..<100 { view.insert(nil, for: name(number)) }
        var misses = 0
        for number in 100..<5_000 {
            view.insert(nil, for: name(number))
            // Ten hot items are read again and again.
            for hot in 0..<10 where view.read([name(hot)]) == nil {
                misses += 1
                view.insert(nil, for: name(hot))
            }
        }
        #expect(misses <= 10)
    }

    @Test(arguments: [100, 3_000])
    func `a full availability cache keeps all items of the page that is being fetched`(room: Int) {
        let view = AvailabilityView(countMax: room, bytesMax: .max)
        let lost = stride(from: 0, to: 12_000, by: 30).count { first in
            let page = (first..<first + 30).map(name)
            for sku in page { view.insert(nil, for: sku) }
            return view.read(page) == nil
        }
        #expect(lost == 0)
    }

    @Test
    func `the oldest cache entry is not evicted if a page needs it together with a missing entry`()
    {
        let view = AvailabilityView(countMax: 3, bytesMax: .max)
        for number in 0..<3 { view.insert(nil, for: name(number)) }
        let page = [name(3), name(0)]
        #expect(view.read(page) == nil)
        view.insert(nil, for: name(3))
        #expect(view.read(page)?.items.count == 2)
    }

    @Test func `new items use the free space of the availability cache, and evict nothing`() {
        let view = AvailabilityView(countMax: 4, bytesMax: .max)
        for number in 0..<2 { view.insert(nil, for: name(number)) }
        let added = (2..<10).map {
            AvailabilityView.Change.newItem(item("s\($0)"), ItemKey(UInt32($0)))
        }
        view.advance(to: Position(1), by: added + [.level(ItemKey(3), level("l", onHand: 7))])
        #expect((0..<10).filter { view.contains(name($0)) } == [0, 1, 2, 3])
        #expect(view.read([name(3)])?.items[0]?.levels.map(\.level.onHand) == [7])
    }

    @Test func `a new item leaves the availability cache if it sells before anyone has read it`() {
        let view = AvailabilityView(countMax: 4, bytesMax: .max)
        let keys = [ItemKey(0), ItemKey(1)]
        view.advance(to: Position(1), by: keys.map { .newItem(item("s\($0.rawValue)"), $0) })
        for store in ["l", "m"] {
            view.advance(to: Position(2), by: keys.map { .level($0, level(store, onHand: 7)) })
        }
        #expect(view.count == 2)
        #expect(view.read([name(1)]) != nil)
        view.advance(to: Position(3), by: keys.map { .level($0, level("l", onHand: 6)) })
        #expect(view.read([name(0)]) == nil)
        #expect(view.read([name(1)])?.items[0]?.levels.map(\.level.onHand) == [6, 7])
    }

    @Test func `inserting the same SKU repeatedly counts as one cache entry`() {
        let view = AvailabilityView(countMax: 3, bytesMax: .max)
        for _ in 0..<50 { view.insert(nil, for: "a") }
        let bytes = view.bytes
        view.insert(ItemView(item: item("a"), levels: [level("l", onHand: 1)]), for: "a")
        view.insert(nil, for: "a")
        #expect(view.bytes == bytes)
        #expect(view.count == 1)
    }

    @Test
    func `changes update the items in the availability cache, and never add older items to it`()
        throws
    {
        let view = AvailabilityView(countMax: 10, bytesMax: .max)
        view.insert(
            ItemView(item: item("a"), levels: [level("l2", onHand: 1)]),
            for: "a",
            key: ItemKey(1)
        )
        let offer = Offer(
            sku: "a",
            location: "l1",
            price: Money(amount: 7, currency: "EUR"),
            attributes: [],
            version: 1
        )
        view.advance(
            to: Position(9),
            by: [
                .level(ItemKey(1), level("l1", onHand: 5)),
                .level(ItemKey(1), level("l2", onHand: 6)),
                .level(ItemKey(2), level("l1", onHand: 1)), .offer(ItemKey(1), LocatedOffer(offer)),
                .location(LocationInfo(location("l2", name: "Renamed", online: false, version: 2))),
                .location(LocationInfo(location("l9", name: "Elsewhere"))),
            ]
        )
        let (items, position) = try #require(view.read(["a"]))
        let found = try #require(items.first.flatMap { $0 })
        #expect(position == Position(9))
        #expect(found.levels.map(\.place.location) == ["l1", "l2"])
        #expect(found.levels.map(\.level.onHand) == [5, 6])
        #expect(found.levels.map(\.place.name) == ["Store", "Renamed"])
        #expect(found.levels.map(\.place.sellsOnline) == [true, false])
        #expect(found.price(at: "l1") == Money(amount: 7, currency: "EUR"))
        #expect(found.price(at: "l2") == Money(amount: 100, currency: "EUR"))
        #expect(view.read(["b"]) == nil)
        view.advance(to: Position(10), by: [.item(item("a", price: 5), ItemKey(1))])
        let cheaper = ItemView(
            item: item("a", price: 5),
            levels: found.levels,
            offers: found.offers
        )
        #expect(try #require(view.read(["a"])).items == [cheaper])
    }

    @Test
    func `the availability cache finds an item by its key exactly as long as the item is cached`() {
        let view = AvailabilityView(countMax: 20, bytesMax: .max)
        var chance = SplitMix(seed: 1)
        var found = 0
        for step in 1...2_000 as ClosedRange<UInt64> {
            let number = Int.random(in: 1...60, using: &chance)
            let (item, key) = (item("s\(number)"), ItemKey(UInt32(number)))
            switch Int.random(in: 0..<3, using: &chance) {
            case 0: view.insert(ItemView(item: item, levels: []), for: item.sku, key: key)
            case 1: view.insert(nil, for: item.sku, key: nil)
            default: view.advance(to: Position(step), by: [.item(item, key)])
            }
            for number in 1...60 {
                let isCached = view.read([name(number)])?.items[0] != nil
                #expect(view.contains(key: ItemKey(UInt32(number))) == isCached)
                if isCached { found += 1 }
            }
        }
        #expect(found > 10_000)
    }

    /// An empty cache gets no changes, so the last version that it saw of a location may be outdated.
    @Test
    func `an older version of a location in the availability cache never replaces a newer one`() {
        let view = AvailabilityView(countMax: 10, bytesMax: .max)
        view.advance(
            to: Position(1),
            by: [.location(LocationInfo(location("l", name: "Old", version: 2)))]
        )
        let place = LocationInfo(location("l", name: "New", version: 3))
        let levels = [LocatedLevel(place: place, level: StockLevel()), level("m", onHand: 1)]
        view.insert(ItemView(item: item("a"), levels: levels), for: "a")
        for version in 2...UInt64(3) {
            let other = location("m", name: "Name \(version)", version: version)
            view.advance(to: Position(version), by: [.location(LocationInfo(other))])
            #expect(
                view.read(["a"])?.items[0]?.levels.map(\.place) == [place, LocationInfo(other)]
            )
        }
    }

    @Test func `evicting an item frees exactly the bytes that were counted for it`() {
        let view = AvailabilityView(countMax: 1, bytesMax: .max)
        view.insert(nil, for: "b")
        let before = view.bytes
        var levels = [level("l", onHand: 1)]
        levels.reserveCapacity(100)
        view.insert(ItemView(item: item("a"), levels: levels), for: "a")
        // The next read copies the item's levels, to pick up the location's new name.
        view.advance(
            to: Position(1),
            by: [.location(LocationInfo(location("l", name: "New", version: 2)))]
        )
        #expect(view.read(["a"])?.items[0]?.levels != levels)
        view.insert(nil, for: "b")
        #expect(view.bytes == before)
    }

    @Test
    func `a cache read returns all requested items at one position, or nothing if any is missing`()
    {
        let view = AvailabilityView(countMax: 10, bytesMax: .max)
        view.insert(nil, for: "a")
        #expect(view.read(["a", "b"]) == nil)
        view.insert(nil, for: "b")
        view.advance(to: Position(3), by: [])
        #expect(view.read(["b", "a"])?.position == Position(3))
        view.removeAll(at: Position(4))
        #expect(view.read(["a"]) == nil)
        #expect(view.bytes == 0)
    }
}

extension AvailabilityView {
    /// Inserts an item without a key, for tests that identify items by SKU alone.
    fileprivate func insert(_ view: ItemView?, for sku: SKU) { insert(view, for: sku, key: nil) }
}
