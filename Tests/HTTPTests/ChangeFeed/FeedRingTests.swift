import Ledger
import NIOCore
import Node
import NodeInterface
import TestSupport
import Testing

@testable import ChangeFeed
@testable import NodeHTTP

@Suite struct `the feed's ring buffer` {
    private func record(_ sku: SKU, _ position: UInt64, at location: LocationID = "x") -> FeedRecord
    {
        let view = ItemView(
            item: Item(
                sku: sku,
                title: "T",
                attributes: [],
                price: 1,
                currency: "EUR",
                state: .active,
                version: position
            ),
            levels: [level(location.text, onHand: 5)]
        )
        let facts = StockChange(sku, view, overall: true, at: location)
        return FeedRecord(.stock(facts), at: Position(position))
    }

    private func positions(_ search: FeedRing.Search) -> [UInt64]? {
        guard case .found(let events, _) = search else { return nil }
        return events.map(\.record.position.rawValue)
    }

    private func search(
        _ ring: FeedRing,
        _ skus: [SKU] = [],
        at locations: [LocationID] = [],
        after cursor: UInt64,
        _ mode: FeedMode = .log,
        countMax: Int = .max
    ) -> FeedRing.Search {
        let filter = FeedFilter(skus: skus, locations: locations)
        return ring.search(filter, after: Position(cursor), mode, countMax: countMax)
    }

    @Test func `the ring keeps a fixed number of records and rejects cursors outside their range`()
    {
        let ring = FeedRing(recordsMax: 3)
        for position in 1...5 as ClosedRange<UInt64> {
            ring.append([record("a", position)], through: Position(position))
        }
        #expect(ring.count == 3)
        #expect(ring.progress.floor == Position(2))
        #expect(positions(search(ring, ["a"], after: 2)) == [3, 4, 5])
        guard case .compacted = search(ring, ["a"], after: 1) else {
            Issue.record("the second record is lost")
            return
        }
        guard case .ahead = search(ring, ["a"], after: 6) else {
            Issue.record("nothing is known of the sixth position")
            return
        }
        #expect(ring.updates(from: 2).first == 3)
        #expect(ring.updates(from: 3).items.map(\.number) == [3, 4, 5])
    }

    @Test func `the ring marks only the newest record of each key as the last`() {
        let ring = FeedRing(recordsMax: 10)
        ring.append(
            [record("a", 1), record("b", 1), record("a", 2), record("a", 3, at: "y")],
            through: Position(3)
        )
        let items = ring.updates(from: 1).items
        #expect(items.map(\.overallIsLast) == [false, true, false, true])
        #expect(items.map(\.atLocationIsLast) == [false, true, true, true])
    }

    @Test func `clearing the ring makes all earlier cursors too old`() {
        let ring = FeedRing(recordsMax: 10)
        ring.append([record("a", 1)], through: Position(1))
        ring.clear(at: Position(50))
        #expect(ring.updates(from: 2).first == 3)
        guard case .compacted = search(ring, ["a"], after: 49) else {
            Issue.record("nothing before is known")
            return
        }
        #expect(positions(search(ring, ["a"], after: 50)) == [])
    }

    private func isCompacted(_ search: FeedRing.Search, from floor: UInt64) -> Bool {
        guard case .compacted(let progress) = search else { return false }
        return progress.floor == Position(floor)
    }

    @Test func `a gap invalidates only earlier cursors whose filters it affects`() {
        let ring = FeedRing(recordsMax: 10)
        ring.append([record("a", 1)], through: Position(1))
        let gap = FeedGap(location: "x", reportedSKUs: ["a"], position: Position(2))
        ring.append([record("a", 2)], gaps: [gap], through: Position(2))
        ring.append([record("b", 3, at: "y")], through: Position(3))
        #expect(isCompacted(search(ring, after: 1), from: 2))
        #expect(isCompacted(search(ring, at: ["y", "x"], after: 1), from: 2))
        #expect(isCompacted(search(ring, ["a", "b"], after: 1), from: 2))
        #expect(positions(search(ring, ["a"], after: 1)) == [2])
        #expect(positions(search(ring, at: ["y"], after: 1)) == [3])
        #expect(positions(search(ring, after: 2)) == [3])
        #expect(ring.progress.floor == Position(0))
        // A hub that reads the ring sees each gap only once.
        #expect(ring.updates(from: 2).gaps.map(\.position) == [Position(2)])
        #expect(ring.updates(from: 3).gaps.isEmpty)
    }

    @Test func `with too many gaps, the ring drops the oldest gap and all records before it`() {
        let ring = FeedRing(recordsMax: 100, gapsMax: 2)
        for position in 1...4 as ClosedRange<UInt64> {
            let gap = FeedGap(location: "x", reportedSKUs: [], position: Position(position))
            ring.append([record("a", position)], gaps: [gap], through: Position(position))
        }
        #expect(ring.progress.floor == Position(2))
        #expect(ring.updates(from: 3).gaps.map(\.position) == [Position(3), Position(4)])
        #expect(ring.count == 2)
        #expect(positions(search(ring, at: ["y"], after: 2)) == [])
        #expect(isCompacted(search(ring, at: ["y"], after: 1), from: 2))
        #expect(isCompacted(search(ring, after: 3), from: 4))
        ring.clear(at: Position(9))
        #expect(positions(search(ring, after: 9)) == [])
    }

    @Test func `a gap is dropped when the records at its position are`() {
        let ring = FeedRing(recordsMax: 2)
        let gap = FeedGap(location: "x", reportedSKUs: [], position: Position(1))
        ring.append([record("a", 1)], gaps: [gap], through: Position(1))
        #expect(isCompacted(search(ring, after: 0), from: 1))
        for position in 2...3 as ClosedRange<UInt64> {
            ring.append([record("a", position)], through: Position(position))
        }
        #expect(ring.progress.floor == Position(1))
        #expect(ring.updates(from: 2).gaps.isEmpty)
    }

    /// Compares the indexed, chunked search with a scan of all records.
    @Test(arguments: 0..<40) func `the ring's indexed search finds the same events as a full scan`(
        seed: UInt64
    ) {
        var random = SplitMix(seed: seed)
        let ring = FeedRing(recordsMax: Int.random(in: 5...60, using: &random))
        let skus: [SKU] = ["a", "b", "c", "d"]
        let locations: [LocationID] = ["x", "y", "z"]
        var all: [FeedRecord] = []
        var position: UInt64 = 0
        for _ in 0..<100 {
            position += UInt64.random(in: 0...2, using: &random)
            let sku = skus[Int.random(in: 0..<skus.count, using: &random)]
            let place = locations[Int.random(in: 0..<locations.count, using: &random)]
            all.append(record(sku, max(position, 1), at: place))
        }
        ring.append(all, through: Position(max(position, 1)))
        let floor = ring.progress.floor.rawValue
        for _ in 0..<50 {
            let wanted = Array(
                skus.shuffled(using: &random).prefix(Int.random(in: 0...2, using: &random))
            )
            let at = Array(
                locations.shuffled(using: &random).prefix(Int.random(in: 0...2, using: &random))
            )
            let cursor = UInt64.random(in: floor...max(position, 1), using: &random)
            let naive = all.filter { record in
                record.position.rawValue > cursor
                    && (wanted.isEmpty || record.sku.map(wanted.contains) == true)
                    && (at.isEmpty || record.location.map(at.contains) == true)
            }
            let countMax = [1, 3, 10, 100][Int.random(in: 0..<4, using: &random)]
            func inParts(_ mode: FeedMode, after cursor: UInt64) -> [UInt64]? {
                let result = search(ring, wanted, at: at, after: cursor, mode, countMax: countMax)
                guard case .part(let events) = result else { return positions(result) }
                let part = events.map(\.record.position.rawValue)
                let last = part[countMax - 1]
                #expect(part.last == last)
                return inParts(mode, after: last).map { part + $0 }
            }
            #expect(inParts(.log, after: cursor) == naive.map(\.position.rawValue))
            var last: [String: UInt64] = [:]
            for record in naive {
                let place = at.isEmpty ? "" : record.location?.text ?? ""
                last["\(record.sku?.text ?? "")@\(place)"] = record.position.rawValue
            }
            #expect(inParts(.latest, after: cursor) == last.values.sorted())
        }
    }
}
