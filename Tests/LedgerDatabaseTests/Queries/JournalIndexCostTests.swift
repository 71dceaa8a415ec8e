import LedgerQueries
import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Tests the journal index and the cost of its lookups, measured in SQLite page reads.
struct JournalIndexCostTests {
    private struct Shop {
        var twin: Twin
        let skus: [SKU]
        let place: LocationID

        init(_ directory: TemporaryDirectory, _ limits: DatabaseLimits = DatabaseLimits()) throws {
            twin = try Twin(directory.database(limits: limits))
            var history = RandomHistory(seed: 5)
            for entry in history.opening() { try twin.apply(entry) }
            (skus, place) = (history.skus, history.locations[0])
        }

        func key(_ item: Int) throws -> LevelKey {
            LevelKey(
                location: try #require(twin.memory.locationKey(place)),
                item: try #require(twin.memory.itemKey(skus[item]))
            )
        }

        mutating func receive(_ item: Int, times: Int, together: Int = 100) throws {
            for number in 1...times {
                try twin.run(.receive(Receive(lines: lines(item))))
                if number.isMultiple(of: together) || number == times { try twin.settle() }
            }
        }

        mutating func hold(_ item: Int) throws -> ReservationID {
            let id = ReservationID(unchecked: "hold-\(twin.log.count)")
            let owner = Owner(kind: .customer, reference: Reference(unchecked: "somebody"))
            try twin.run(
                .reserve(
                    Reserve(
                        reservation: id,
                        owner: owner,
                        lines: lines(item),
                        ttl: LedgerLimits.ttlMax
                    )
                )
            )
            return id
        }

        mutating func promises(_ item: Int, in state: Reservation.State) throws -> [ReservationID] {
            let key = try key(item)
            return try twin.state.promises(at: key, in: state, limit: 9).map(\.id)
        }

        private func lines(_ item: Int) -> [StockLine] {
            [StockLine(sku: skus[item], location: place, quantity: 1)]
        }
    }

    @Test(arguments: [100, 8_000])
    func `after a reader's first query, later ones read few pages of pending index entries`(
        batchRows: Int
    ) throws {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        try shop.receive(2, times: 8_000, together: batchRows)
        let reader = try shop.twin.file.openReader()
        func pages(_ subject: HistoryQuery.Subject) throws -> Int {
            _ = try HistoryReader(reader).history(HistoryQuery(subject))
            return reader.rows.connection.takePageCount()
        }
        #expect(try pages(.document(Reference(unchecked: "first"))) > 80)
        #expect(try pages(.document(Reference(unchecked: "second"))) < 40)
        #expect(try pages(.request(RequestID(unchecked: "request-4000"))) < 40)
    }

    @Test(arguments: [false, true])
    func
        `the index finds every row of a large write batch, even in an older release's single block`(
            isOneBlock: Bool
        ) throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        try shop.twin.settle()
        let first = shop.twin.state.header.journalSequence + 1
        try shop.receive(2, times: 769, together: .max)
        let term = IndexTerm(try shop.key(2))
        if isOneBlock {
            let connection = shop.twin.writer.connection
            try connection.execute("DELETE FROM trace_pending WHERE first >= \(first)")
            let insert = try connection.prepare("INSERT INTO trace_pending VALUES (\(first), ?1)")
            let level = withUnsafeBytes(of: term.rawValue.littleEndian) { Array($0) }
            let block = (0..<769 as Range<UInt32>).flatMap { distance in
                withUnsafeBytes(of: distance.littleEndian) { level + $0 }
            }
            insert.bind(1, block)
            try insert.run()
        }
        try shop.receive(2, times: 300, together: .max)
        let index = try JournalIndex(shop.twin.writer.connection)
        let location = IndexTerm(try #require(term.location))
        for range in [IndexTermRange(term), IndexTermRange(term.item), IndexTermRange(location)] {
            for row in first..<first + 1_068 {
                let found = try index.find(range, in: row...row + 1, newestFirst: true, limit: 9)
                try #require(found == [row + 1, row])
            }
        }
    }

    @Test
    func
        `a long-lived reader finds every row while pending index entries grow and become segments`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.indexSegmentRows = 600
        var shop = try Shop(directory, limits)
        let reader = try shop.twin.file.openReader()
        for round in 0..<40 {
            try shop.receive(round / 3 % 4, times: 1 + round * 37 % 90)
            let journal = shop.twin.memory.journal
            for key in try (0..<4).map(shop.key) {
                let bounds =
                    UInt64(1 + round % 3 * journal.count / 3)...UInt64(journal.count - round % 2)
                let expected = journal.filter { $0.movements.contains { $0.key == key } }
                    .map(\.sequence).filter { bounds.contains($0) }
                let found = try reader.snapshot { (reader) throws(DatabaseError) in
                    try reader.sequences(
                        IndexTermRange(IndexTerm(key)),
                        in: bounds,
                        newestFirst: false,
                        limit: .max
                    )
                }
                try #require(found == expected)
            }
        }
    }

    @Test func `the number of pending index entries stays within its limit, even across restarts`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.indexSegmentEntries = 300
        var shop = try Shop(directory, limits)
        let reader = try shop.twin.file.openReader()
        let connection = reader.rows.connection
        for _ in 0..<10 {
            try shop.receive(2, times: 50)
            try shop.twin.crash()
            let bytes = try connection.integer("SELECT total(length(entries)) FROM trace_pending")
            #expect(bytes <= 300 * JournalIndexBlock.entryBytes)
        }
        #expect(2...3 ~= (try connection.integer("SELECT count(*) FROM trace_segment")))
        #expect(try reader.verify().violations.isEmpty)
    }

    @Test func `the search for a level's reservations is cached until a new hold is taken there`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let holds = try (0..<3).map { _ in try shop.hold(2) }
        try shop.receive(2, times: 300)
        #expect(try shop.promises(2, in: .held) == holds.reversed())
        try shop.twin.run(.confirm(Confirm(reservation: holds[0])))
        try shop.twin.run(.release(Release(reservation: holds[1])))
        #expect(shop.twin.state.reader.connection.takePageCount() > 0)
        #expect(try shop.promises(2, in: .held) == [holds[2]])
        #expect(try shop.promises(2, in: .confirmed) == [holds[0]])
        #expect(shop.twin.state.reader.connection.takePageCount() == 0)
        let newest = try shop.hold(2)
        #expect(try shop.promises(2, in: .held) == [newest, holds[2]])
    }

    @Test
    func `a search among many holds reads only the newest, and skips ended ones in later searches`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        try shop.receive(2, times: 600)
        let holds = try (0..<600).map { _ in try shop.hold(2) }
        try shop.twin.settle()
        try shop.twin.crash()
        #expect(try shop.promises(2, in: .held) == holds.suffix(9).reversed())
        #expect(shop.twin.state.keysInUse.count < 100)
        for hold in holds[20...] { try shop.twin.run(.confirm(Confirm(reservation: hold))) }
        for hold in holds[40...] { try shop.twin.run(.release(Release(reservation: hold))) }
        #expect(try shop.promises(2, in: .held) == holds[11..<20].reversed())
        for hold in holds[30..<40] { try shop.twin.run(.release(Release(reservation: hold))) }
        #expect(try shop.promises(2, in: .confirmed) == holds[21..<30].reversed())
        let searched = try #require(shop.twin.state.searchedLevels[shop.key(2)])
        #expect(searched.keys.mapValues(\.count) == [.held: 20, .confirmed: 30])
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `cached searches for reservations return the same results as full searches`(
        seed: UInt64
    ) throws {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        var random = SplitMix(seed: seed)
        try shop.receive(2, times: 700)
        var holds = try (0..<560).map { _ in try shop.hold(2) }
        let key = try shop.key(2)
        for _ in 0..<60 {
            for _ in 0..<Int.random(in: 0...30, using: &random) {
                // Mostly pick recent holds, so that the results of a short cached search get used up.
                let reach = min(holds.count, Int.random(in: 0..<4, using: &random) == 0 ? .max : 20)
                guard let hold = holds.suffix(reach).randomElement(using: &random) else { break }
                if Int.random(in: 0..<3, using: &random) == 0 {
                    try shop.twin.run(.confirm(Confirm(reservation: hold)))
                } else {
                    try shop.twin.run(.release(Release(reservation: hold)))
                    holds.removeAll { $0 == hold }
                }
            }
            if Int.random(in: 0..<8, using: &random) == 0 { holds.append(try shop.hold(2)) }
            if Int.random(in: 0..<8, using: &random) == 0 { try shop.twin.settle() }
            let state: Reservation.State = Bool.random(using: &random) ? .held : .confirmed
            let limit = try #require([1, 16, 16, 64, 256].randomElement(using: &random))
            let found = try shop.twin.state.promises(at: key, in: state, limit: limit)
            try #require(found == shop.twin.memory.promises(at: key, in: state, limit: limit))
        }
    }

    @Test
    func `an expired hold that is confirmed after a cached search is found by the next search`()
        throws
    {
        let directory = try TemporaryDirectory()
        var shop = try Shop(directory)
        let hold = try shop.hold(2)
        let later = shop.twin.memory.header.logTime.advanced(by: LedgerLimits.lifetimeMax)
        try shop.twin.apply(LedgerEntry(stamp: later, content: .tick))
        #expect(try shop.promises(2, in: .held) == [])
        try shop.twin.run(.confirm(Confirm(reservation: hold)))
        #expect(try shop.promises(2, in: .confirmed) == [hold])
    }

    @Test
    func `a search for reservations stops at the oldest one without reading older index segments`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.indexSegmentRows = 1
        var shop = try Shop(directory, limits)
        for _ in 0..<100 { try shop.receive(1, times: 1) }
        let hold = try shop.hold(2)
        try shop.twin.settle()
        _ = shop.twin.state.reader.connection.takePageCount()
        #expect(try shop.promises(2, in: .held) == [hold])
        #expect(shop.twin.state.reader.connection.takePageCount() < 50)
    }
}
