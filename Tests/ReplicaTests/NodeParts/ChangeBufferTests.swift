import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import Synchronization
import TestSupport
import Testing

@testable import JournalFeed
@testable import Node
@testable import Replica

/// Which changes `ChangeBuffer` delivers to which subscribers, and how much work that takes.
struct ChangeBufferTests {
    /// A `ChangeBuffer` under test, with a record of the answers that it gave.
    private struct Desk {
        var buffer = ChangeBuffer(bytesRetained: 1 << 20)
        let reader: DatabaseReader
        var now = NIODeadline.now()
        private var last: UInt64 = 0
        var names = ChangedNames(skus: [ItemKey(1): "tea"])
        private let told = Told()
        private let directory: TemporaryDirectory

        init() throws {
            directory = try TemporaryDirectory()
            let file = DatabaseFile(path: directory.path("ledger.db"), cluster: "test")
            try file.prepare()
            reader = try file.openReader()
        }

        var steps: Int { buffer.summary.steps }

        /// Submits a query for the changes after `cursor`; its answer is recorded under `name`.
        mutating func ask(
            _ name: String,
            after cursor: ChangeCursor,
            of location: LocationID? = nil,
            limit: Int = 100,
            timeout: TimeAmount = .seconds(1)
        ) {
            let query = ChangeQuery(
                cursor: cursor,
                location: location,
                limit: limit,
                deadline: now + timeout,
                completion: { [told] in told.add(name, $0) }
            )
            pass([], [query])
        }

        /// Publishes one batch with a sale at each given location, where nil stands for a change to an item.
        mutating func write(_ locations: [LocationID?], entries: Int? = nil, lines: Int = 1) {
            let rows = locations.map { location in
                last += 1
                // If `entries` is set, all rows belong to that one entry; otherwise each row has its own.
                var row = JournalRow.sample(last, at: location, entries.map(UInt64.init) ?? last)
                // A row's location is read from its first movement if it has one, and otherwise from the whole row.
                if let location, !last.isMultiple(of: 3) {
                    row.movements = Array(repeating: movement(at: location), count: lines)
                }
                return row
            }
            pass([AppendedRows(rows)], [])
        }

        private mutating func movement(at location: LocationID) -> Movement {
            let known = names.locations.first { $0.value == location }?.key
            let key = known ?? LocationKey(UInt32(names.locations.count + 1))
            names.locations[key] = location
            let level = LevelKey(location: key, item: ItemKey(1))
            return Movement(key: level, onHand: -1, after: StockLevel())
        }

        mutating func wait(_ time: TimeAmount) {
            now = now + time
            pass([], [])
        }

        mutating func pass(_ rows: [AppendedRows], _ queries: [ChangeQuery]) {
            let turn = ChangeBuffer.AppliedBatch(rows: rows, names: names, position: Position(last))
            let updates = ChangeBuffer.Updates(
                batches: rows.isEmpty ? [] : [turn],
                queries: queries,
                applied: Position(last)
            )
            for answer in buffer.take(updates, now: now, reader) {
                answer.completion(answer.result)
            }
        }

        /// Returns the row numbers of the answers since the last call, by query name.
        func answers() -> [String: [UInt64]] { told.take() }
    }

    private final class Told: Sendable {
        private let rows = Mutex<[String: [UInt64]]>([:])

        func add(_ name: String, _ result: ChangeQuery.Result) {
            let found = (try? result.get())?.changes.map(\.entry.row.sequence)
            rows.withLock { rows in
                #expect(rows[name] == nil, "\(name) was answered twice")
                rows[name] = found ?? [0]
            }
        }

        func take() -> [String: [UInt64]] {
            rows.withLock { rows in
                defer { rows = [:] }
                return rows
            }
        }
    }

    @Test func `a subscriber to one location gets that location's changes and all item changes`()
        throws
    {
        var publisher = try Desk()
        publisher.write(["s1", "s2", nil, "s1"])
        publisher.ask("late", after: .position(Position(0)), of: "s1")
        #expect(publisher.answers() == ["late": [1, 3, 4]])
        publisher.ask("s1", after: .sequence(4), of: "s1")
        publisher.ask("s2", after: .sequence(3), of: "s2")
        publisher.ask("all", after: .sequence(4))
        #expect(publisher.answers() == [:])
        publisher.write(["s2"])
        #expect(publisher.answers() == ["s2": [5], "all": [5]])
        publisher.write([nil, "s2"])
        #expect(publisher.answers() == ["s1": [6]])
    }

    @Test func `a subscriber gets an empty answer at its timeout if nothing has changed`() throws {
        var publisher = try Desk()
        publisher.write(["s1"])
        publisher.ask("s2", after: .sequence(0), of: "s2", timeout: .seconds(2))
        publisher.ask("all", after: .sequence(1), timeout: .seconds(1))
        publisher.ask("at once", after: .sequence(1), timeout: .zero)
        publisher.ask("ahead", after: .sequence(2))
        #expect(publisher.answers() == ["at once": [], "ahead": [0]])
        publisher.wait(.seconds(1))
        #expect(publisher.answers() == ["all": []])
        publisher.wait(.seconds(1))
        #expect(publisher.answers() == ["s2": []])
        #expect(publisher.buffer.summary.waiting == 0)
    }

    @Test(arguments: [0, 100, 195, 199, 201] as [UInt64])
    func `a change query returns exactly its limit of rows, even across applied batches`(
        after: UInt64
    ) throws {
        var publisher = try Desk()
        publisher.write(Array(repeating: "s1", count: 200))
        for _ in 0..<15 { publisher.write(["s1", "s1"]) }
        for location in [nil, "s1"] as [LocationID?] {
            publisher.ask("it", after: .sequence(after), of: location, limit: 20)
            #expect(publisher.answers() == ["it": Array(after + 1...after + 20)])
        }
    }

    @Test func `the rows of one log entry are delivered together, even beyond the query's limit`()
        throws
    {
        var publisher = try Desk()
        publisher.write(["s1", "s2", "s1", "s1"], entries: 4)
        publisher.write(["s1"])
        publisher.ask("s1", after: .sequence(0), of: "s1", limit: 2)
        publisher.ask("all", after: .sequence(0), limit: 2)
        #expect(publisher.answers() == ["s1": [1, 3, 4], "all": [1, 2, 3, 4]])
    }

    @Test func `large rows are delivered a few at a time, but one entry's rows are never split`()
        throws
    {
        var publisher = try Desk()
        for _ in 0..<3 { publisher.write(["s1", "s1", "s1"], lines: 1_500) }
        publisher.write(Array(repeating: "s1", count: 9), entries: 18, lines: 1_500)
        for location in [nil, "s1"] as [LocationID?] {
            publisher.ask("first", after: .sequence(0), of: location)
            publisher.ask("entry", after: .sequence(9), of: location)
            #expect(publisher.answers() == ["first": [1, 2, 3, 4], "entry": Array(10...18)])
        }
    }

    /// The test removes the item's name, so fully decoding a sale fails.
    @Test func `a sale's row is fully decoded only for subscribers to its location`() throws {
        var publisher = try Desk()
        publisher.names.skus = [:]
        publisher.ask("s1", after: .sequence(0), of: "s1")
        publisher.write(["s2", "s3"])
        #expect(publisher.answers() == [:])
        publisher.ask("s2", after: .sequence(0), of: "s2")
        #expect(publisher.answers() == ["s2": [0]])
    }

    @Test func `subscribers share one decoded copy of a journal row`() throws {
        var publisher = try Desk()
        publisher.write(["s1", "s2", "s1", "s1", "s2", "s2"])
        let shared = Mutex<[UInt64: [SharedChange]]>([:])
        let queries = (["s2", nil, "s1", nil] as [LocationID?]).map { location in
            ChangeQuery(cursor: .sequence(0), location: location, limit: 9, deadline: publisher.now)
            {
                for change in (try? $0.get())?.changes ?? [] {
                    shared.withLock { $0[change.entry.row.sequence, default: []].append(change) }
                }
            }
        }
        publisher.pass([], queries)
        for sequence in 1...6 as ClosedRange<UInt64> {
            let told = shared.withLock { $0[sequence] ?? [] }
            #expect(told.count == 3 && told.allSatisfy { $0 === told[0] })
        }
    }

    /// The test counts steps instead of measuring time.
    ///
    /// A write's cost must grow neither with the number of unaffected subscribers nor with the number of retained rows.
    @Test func `publishing a change costs the same however many subscribers and rows there are`()
        throws
    {
        func steps(followers: Int, before: Int) throws -> Int {
            var publisher = try Desk()
            for _ in 0..<before { publisher.write(["elsewhere"]) }
            var last = UInt64(before)
            for store in 0..<followers {
                publisher.ask(
                    "\(store)",
                    after: .sequence(last),
                    of: LocationID(unchecked: "s\(store)")
                )
            }
            let begin = publisher.steps
            for write in 0..<20 {
                let store = write % 10
                publisher.write([LocationID(unchecked: "s\(store)")])
                last += 1
                #expect(publisher.answers() == ["\(store)": [last]])
                publisher.ask(
                    "\(store)",
                    after: .sequence(last),
                    of: LocationID(unchecked: "s\(store)")
                )
            }
            return publisher.steps - begin
        }
        let few = try steps(followers: 10, before: 0)
        #expect(few <= 20 * 5)
        #expect(try steps(followers: 200, before: 0) == few)
        #expect(try steps(followers: 10, before: 500) == few)
    }
}
