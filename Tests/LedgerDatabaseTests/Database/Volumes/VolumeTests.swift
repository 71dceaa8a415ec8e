import Foundation
import LedgerQueries
import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing
import Threads

@testable import Ledger
@testable import LedgerDatabase

/// Tests retention and volumes, using a small shop whose ledger runs for days or years.
struct VolumeTests {
    private struct Shop {
        static let tea = SKU(unchecked: "tea")
        static let place = LocationID(unchecked: "shop")

        let directory: TemporaryDirectory
        var twin: Twin
        let reader: DatabaseReader
        var day: UInt32 = 0
        private var requests = 0

        /// Creates the shop; with a `timeout`, its archive acts as a directory that the operator has configured.
        init(keeping days: UInt32 = 8, volumeDays: UInt32? = nil, timeout: Duration? = nil) throws {
            var limits = DatabaseLimits()
            limits.indexSegmentRows = 256
            limits.identitiesPendingMin = 256
            limits.levelSweepChanges = 64...64
            limits.volumeRoundMilliseconds = 5
            directory = try TemporaryDirectory()
            var archive = VolumeArchive(beside: directory.path("ledger.db"))
            if let timeout {
                (limits.volumeReadTimeout, limits.volumeWriteTimeout) = (timeout, timeout)
                try archive.prepare()
                archive = VolumeArchive(directory: archive.directory)
            }
            archive.days = volumeDays
            twin = try Twin(
                DatabaseFile(
                    path: directory.path("ledger.db"),
                    cluster: "test",
                    limits: limits,
                    archive: archive
                )
            )
            reader = try twin.file.openReader()
            try send(
                .upsertItem(UpsertItem(sku: Self.tea, title: "Tea", price: 1, currency: "EUR"))
            )
            try send(.upsertLocation(UpsertLocation(id: Self.place, name: "Shop")))
            try send(.receive(Receive(lines: Self.lines(1_000_000))))
            try send(.setRetention(SetRetention(days: days)))
        }

        static func lines(_ quantity: Quantity) -> [StockLine] {
            [StockLine(sku: tea, location: place, quantity: quantity)]
        }

        static func time(_ day: UInt32) -> LogTime {
            LogTime(microseconds: 1_700_000_000_000_000).advanced(by: .days(day))
        }

        static func back(_ sale: String) -> Command {
            let line = ReturnLine(sku: tea, soldAt: place, quantity: 1)
            return .returnGoods(ReturnGoods(origin: .sale(SaleID(unchecked: sale)), lines: [line]))
        }

        mutating func prepare(_ command: Command) throws -> LedgerEntry {
            requests += 1
            let request = Request(
                id: RequestID(unchecked: "r\(requests)"),
                actor: Actor(unchecked: "till"),
                command: command
            )
            return try twin.withCopies(.request(request, stamp: Self.time(day)), reader)
        }

        @discardableResult
        mutating func apply(_ entry: LedgerEntry) throws -> Refusal.Reason? {
            try twin.apply(entry)
            guard case .refused(let refusal)? = twin.log.last?.applied.answer?.outcome else {
                return nil
            }
            return refusal.reason
        }

        @discardableResult
        mutating func send(_ command: Command) throws -> Refusal.Reason? {
            try apply(try prepare(command))
        }

        @discardableResult
        mutating func sell(_ name: String, _ quantity: Quantity) throws -> Refusal.Reason? {
            try send(.sell(Sell(lines: Self.lines(quantity), sale: SaleID(unchecked: name))))
        }

        /// Advances by `days` with one sale per day, and then archives old rows if `keeping` is true.
        mutating func pass(days: Int, keeping: Bool = true) throws {
            for _ in 0..<days {
                day += 1
                try sell("day-\(day)", 1)
            }
            try twin.settle()
            while keeping, try twin.keep(reader) {}
        }

        var volumes: [String] {
            let directory = twin.file.archive.directory
            let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            return names.filter { $0.hasSuffix(".volume") }.sorted().map { "\(directory)/\($0)" }
        }
    }

    @Test
    func
        `over ten years only the index of requests grows, and totals, returns and history stay correct`()
        throws
    {
        var shop = try Shop(keeping: 60)
        var random = SplitMix(seed: 10)
        var onHand: Quantity = 1_000_000
        var left: [(sale: String, units: Quantity)] = []
        var closings: [(day: UInt32, onHand: Quantity)] = []
        var pages: [Int64] = []
        // The shop trades on every tenth day.
        for opening in 1...365 {
            shop.day += 10
            for number in 0..<24 {
                left.append(("\(shop.day)-\(number)", random.pick([1, 2])))
                #expect(try shop.sell(left[left.count - 1].sale, left[left.count - 1].units) == nil)
                onHand -= left[left.count - 1].units
            }
            // The earliest sales are returned repeatedly, until they have no units left to return.
            for index in [
                Int.random(in: left.indices, using: &random),
                Int.random(in: 0..<24, using: &random),
            ] {
                let refusal = try shop.send(Shop.back(left[index].sale))
                #expect(refusal == (left[index].units > 0 ? nil : .exceedsSoldQuantity))
                guard refusal == nil else { continue }
                left[index].units -= 1
                onHand += 1
            }
            try shop.pass(days: 0)
            closings.append((shop.day, onHand))
            guard opening.isMultiple(of: 73) else { continue }
            pages.append(try shop.reader.rows.connection.integer("PRAGMA page_count"))
            let report = try shop.reader.verify()
            #expect(
                report.violations.map(\.description) == []
                    && report.digest == shop.twin.memory.digest()
            )
            for closing in closings.suffix(7) + [random.pick(closings)] {
                let moment = AsOf.time(Shop.time(closing.day + 1))
                let then = try HistoryReader(shop.reader).levels(
                    Shop.tea,
                    at: Shop.place,
                    asOf: moment
                ).levels
                    .levels
                #expect(then.map(\.level.onHand) == [closing.onHand])
            }
        }
        let report = try shop.reader.retentionReport().report
        print(
            "pages of the database after 2, 4, 6, 8 and 10 years: \(pages); \(report.rowsLive) of \(shop.twin.memory.journal.count) rows are in it"
        )
        // The list of volumes grows by about 30 bytes per volume, and the identity index by about 20 per request.
        let requestsOfEightYears = shop.twin.memory.journal.count * 4 / 5
        let indexPages = Int64(20 * requestsOfEightYears / shop.twin.file.limits.pageBytes)
        #expect((pages[4] - indexPages) * 100 <= pages[0] * 115)
        #expect(report.rowsLive < 7 * 30)
        let moved = try shop.reader.wholeHistory(
            HistoryQuery(.level(Shop.tea, Shop.place), pageSize: 4_000)
        )
        #expect(moved.flatMap(\.movements).reduce(0) { $0 + $1.onHand } == onHand)
    }

    @Test
    func
        `invariant 7: returns with the same snapshot of a retired sale can't exceed the units sold`()
        throws
    {
        var shop = try Shop()
        try shop.sell("old", 2)
        try shop.pass(days: 10)
        let returns = try (0..<4).map { _ in try shop.prepare(Shop.back("old")) }
        #expect(
            try returns.prefix(3).map { try shop.apply($0) } == [nil, nil, .exceedsSoldQuantity]
        )
        // The last return's snapshot predates the other returns, so it is ignored once the sale has retired again.
        try shop.pass(days: 10)
        #expect(try shop.apply(returns[3]) == .saleNotFound)
        #expect(try shop.send(Shop.back("old")) == .exceedsSoldQuantity)
    }

    @Test(arguments: [1, 400] as [UInt32])
    func `a return succeeds if its sale retires while the request is in flight`(rest: UInt32) throws
    {
        var shop = try Shop()
        try shop.sell("old", 1)
        try shop.pass(days: 8)
        shop.day += rest
        let back = try shop.prepare(Shop.back("old"))
        try shop.sell("new", 1)
        #expect(shop.twin.memory.sale(SaleID(unchecked: "old")) == nil)
        #expect(try shop.apply(back) == nil)
    }

    @Test
    func
        `the horizon advances at midnight and never goes back, and a retired sale's id can be reused`()
        throws
    {
        var shop = try Shop(keeping: 30)
        try shop.sell("old", 1)
        try shop.pass(days: 20)
        #expect(try shop.send(.setRetention(SetRetention(days: 7))) == .malformed)
        try shop.send(.setRetention(SetRetention(days: 8)))
        #expect(try shop.sell("old", 1) == .saleExists)
        try shop.pass(days: 1)
        for days in [90, 0] as [UInt32] {
            try shop.send(.setRetention(SetRetention(days: days)))
            try shop.pass(days: 2)
            #expect(try shop.reader.rows.retention().horizon == Shop.time(13).midnight)
        }
        #expect(try shop.sell("old", 1) == nil)
        try shop.pass(days: 0)
        #expect(try shop.reader.verify().violations.map(\.description) == [])
    }

    @Test
    func `the search for a retired sale fails at a missing volume instead of using older rows`()
        throws
    {
        var shop = try Shop()
        try shop.sell("old", 1)
        try shop.pass(days: 2)
        try shop.send(Shop.back("old"))
        try shop.pass(days: 12)
        #expect(try shop.reader.sold("old")?.lines.map(\.returned) == [1])
        try FileManager.default.removeItem(atPath: shop.volumes[2])
        #expect(throws: DatabaseError.self) { try shop.reader.sold("old") }
        #expect(try shop.reader.retentionReport().report.missing.count == 1)
        #expect(try shop.reader.sold("day-4") != nil)
    }

    @Test func `a volume with any flipped bit or truncation fails its check and is renamed`() throws
    {
        var shop = try Shop()
        try shop.pass(days: 10)
        let volume = try #require(try shop.reader.rows.volumes.all().first?.volume)
        let url = URL(filePath: shop.volumes[0])
        let sound = try Data(contentsOf: url)
        try VolumeFile(volume, at: url.path, by: VolumeIO()).check()
        for offset in sound.indices {
            var flipped = sound
            flipped[offset] ^= 1 << (offset % 8)
            for spoilt in [flipped, sound.prefix(offset)] {
                try spoilt.write(to: url)
                #expect(throws: DatabaseError.self) {
                    try VolumeFile(volume, at: url.path, by: VolumeIO()).check()
                }
                #expect(!FileManager.default.fileExists(atPath: url.path))
            }
        }
        // A different, intact volume under this file name fails the check too.
        try Data(contentsOf: URL(filePath: shop.volumes[0])).write(to: url)
        #expect(throws: DatabaseError.self) {
            try VolumeFile(volume, at: url.path, by: VolumeIO()).check()
        }
    }

    @Test(arguments: [
        ("UPDATE opening_level SET on_hand = on_hand + 1", "starts from"),
        ("UPDATE opening_edit SET count = 2", "2 edits"),
        (
            "DELETE FROM journal WHERE sequence = (SELECT sequence + 1 FROM journal_cut)",
            "are missing"
        ),
    ])
    func `verification checks the journal against the opening balances of the archived rows`(
        damage: String,
        words: String
    ) throws {
        var shop = try Shop()
        try shop.pass(days: 12)
        try shop.twin.file.openForWriting().execute(damage)
        #expect(try shop.reader.verify().violations.contains { $0.detail.contains(words) })
    }

    @Test
    func `the change feed refuses positions before the archived rows end, and serves later ones`()
        throws
    {
        var shop = try Shop()
        try shop.pass(days: 12)
        let cut = try shop.reader.rows.cut()
        #expect(try ChangeReader(shop.reader).sequence(at: cut.position) == cut.sequence)
        #expect(try ChangeReader(shop.reader).changes(after: cut.sequence, limit: 99).count == 9)
        let error = #expect(throws: DatabaseError.self) {
            try ChangeReader(shop.reader).sequence(at: Position(1))
        }
        #expect(error?.code == .notKept)
    }

    @Test(arguments: [0, 3] as [UInt32], [nil, Duration.seconds(60)])
    func `the volume manager archives old rows and drops volumes past their retention period`(
        days: UInt32,
        timeout: Duration?
    ) async throws {
        var shop = try Shop(volumeDays: days, timeout: timeout)
        try shop.pass(days: 14)
        try shop.pass(days: 6, keeping: false)
        try await Self.keeping(shop.twin.file) { _, _, _, answer in
            answer(.nobody)
        } until: {
            try shop.reader.retentionReport().report.rowsLive == 9 && shop.volumes.count == days
        }
        #expect(try shop.reader.wholeHistory(HistoryQuery(.all)).count == 9 + Int(days))
        #expect(
            try shop.reader.wholeHistory(HistoryQuery(.item(Shop.tea), from: Shop.time(2))).count
                == 9 + Int(days)
        )
        #expect(
            try shop.reader.sold("day-2") == nil
                && shop.reader.retentionReport().report.missing.isEmpty
        )
        #expect(throws: LedgerQueryError.database(.dropped)) {
            try HistoryReader(shop.reader).levels(Shop.tea, at: nil, asOf: .time(Shop.time(3)))
        }
        let kept = try HistoryReader(shop.reader).levels(
            Shop.tea,
            at: nil,
            asOf: .time(Shop.time(12).midnight)
        )
        #expect(kept.levels.levels.map(\.level.onHand) == [1_000_000 - 11])
    }

    @Test func `the volume manager fetches missing volumes from a node that has intact copies`()
        async throws
    {
        var (shop, other) = (try Shop(), try Shop())
        try shop.pass(days: 14)
        try other.pass(days: 14)
        try FileManager.default.removeItem(atPath: shop.twin.file.archive.directory)
        try await Self.keeping(shop.twin.file) {
            [archive = other.twin.file.archive] volume, node, offset, answer in
            guard node < 3 else { return answer(.nobody) }
            guard node > 0, let chunk = archive.chunk(of: volume, at: offset, count: 300) else {
                return answer(.lacking)
            }
            answer(.bytes(node == 1 ? chunk.reversed() : chunk))
        } until: {
            shop.volumes.count == other.volumes.count
        }
        #expect(
            try shop.reader.wholeHistory(HistoryQuery(.all, order: .oldestFirst))
                == shop.twin.memory.journal
        )
    }

    @Test func `no row leaves the database while its volume can't be written`() throws {
        var shop = try Shop()
        try Data().write(to: URL(filePath: shop.twin.file.archive.directory))
        #expect(throws: DatabaseError.self) { try shop.pass(days: 12) }
        #expect(try shop.reader.retentionReport().report.rowsCut == 0)
        try FileManager.default.removeItem(atPath: shop.twin.file.archive.directory)
        try shop.pass(days: 0)
        #expect(try shop.reader.retentionReport().report.rowsLive == 9)
    }

    /// Opening a FIFO blocks until its other end is opened, which simulates a network share that hangs.
    @Test(arguments: [\.droppedMarker, \.draft] as [any KeyPath<VolumeArchive, String> & Sendable])
    func
        `an archive that hangs blocks no reader, and the manager reports it and recovers`(
            file: any KeyPath<VolumeArchive, String> & Sendable
        ) async throws
    {
        var shop = try Shop(timeout: .seconds(1))
        try shop.pass(days: 12, keeping: false)
        let nobody: VolumeManager.Source = { _, _, _, answer in answer(.nobody) }
        let isRetained = {
            try shop.reader.rows.cut().sequence + 9 == shop.twin.memory.journal.count
        }
        try await Self.keeping(shop.twin.file, source: nobody, until: isRetained)
        try shop.pass(days: 1, keeping: false)

        let pipe = shop.twin.file.archive[keyPath: file]
        try await eventually("the last draft is gone") {
            (try? shop.twin.file.archive.writing.call { true }) == true
        }
        try #require(mkfifo(pipe, 0o600) == 0)
        let failure = Monitor<DatabaseError?>(nil)
        try await Self.keeping(shop.twin.file, source: nobody) {
            failure.current == .archiveTimeout
        } report: { _, found in
            failure.update { $0 = found }
        }
        #expect(try !isRetained())
        let recent = try HistoryReader(shop.reader).history(
            HistoryQuery(.item(Shop.tea), pageSize: 3)
        )
        #expect(recent.page.entries.map(\.row) == shop.twin.memory.journal.suffix(3).reversed())
        if file == \.droppedMarker {
            #expect(throws: DatabaseError.archiveTimeout) { try shop.reader.retentionReport() }
            #expect(throws: DatabaseError.archiveTimeout) { try shop.reader.sold("day-1") }
        }

        let otherEnd = open(pipe, O_RDWR)
        defer { close(otherEnd) }
        unlink(pipe)
        try await Self.keeping(shop.twin.file, source: nobody, until: isRetained)
        try await eventually("an old sale is found") { (try? shop.reader.sold("day-1")) != nil }
    }

    private static func keeping(
        _ file: DatabaseFile,
        source: @escaping VolumeManager.Source,
        until isDone: () throws -> Bool,
        report: @escaping VolumeManager.Report = { _, _ in }
    ) async throws {
        let writer = try DatabaseWriter(file, progress: DatabaseProgress(try file.prepare())) { _ in
        }
        let manager = VolumeManager(file, writer: writer, source: source, report: report)
        defer {
            manager.stop()
            writer.stop()
        }
        try await eventually("the volume manager has finished") { try isDone() }
    }
}
