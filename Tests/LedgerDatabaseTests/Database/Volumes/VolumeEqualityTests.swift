import LedgerQueries
import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Tests that archiving rows at any time changes no answer, digest or history page, compared with a ledger in memory.
struct VolumeEqualityTests {
    private static var tiny: DatabaseLimits {
        var limits = EqualityTests.tiny
        limits.storeRecordsMax = 1
        limits.factLinksMax = 1
        limits.indexSegmentRows = 64
        limits.volumeRows = 40
        limits.volumeBlockBytes = 600
        limits.cutRows = 9
        return limits
    }

    @Test(
        arguments: [(tiny, 1), (tiny, 2), (tiny, 3), (DatabaseLimits(), 4)]
            as [(DatabaseLimits, UInt64)]
    )
    func `invariant 12: archiving journal rows into volumes changes no answer`(
        limits: DatabaseLimits,
        seed: UInt64
    ) throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database(limits: limits))
        let reader = try twin.file.openReader()
        var history = StoreHistory(seed: seed)
        var random = SplitMix(seed: seed)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.apply(Self.entry(.setRetention(SetRetention(days: 8)), "keep"))
        for round in 1...1_500 {
            if random.once(in: 25) { history.base.pass(hours: random.pick([5, 24, 40, 300])) }
            var entry = history.next(twin.memory)
            if random.once(in: 12), let back = Self.oldReturn(twin.memory, &random) {
                entry = Self.entry(back, "back-\(round)")
            }
            try twin.apply(twin.withCopies(entry, reader))
            switch Int.random(in: 0..<100, using: &random) {
            case 0..<14: twin.seal()
            case 14..<30: try twin.writeNext(3)
            case 30..<44: twin.report()
            case 44: try twin.crash()
            case 45..<70: try twin.keep(reader)
            default: break
            }
            guard round.isMultiple(of: 375) else { continue }
            try twin.settle()
            try twin.compareAll(history.base)
            try Self.compare(reader, twin.memory, history.base, &random)
        }
        while try twin.keep(reader) {}
        try twin.crash()
        try twin.compareAll(history.base)
        try Self.compare(reader, twin.memory, history.base, &random)
        let report = try reader.retentionReport().report
        #expect(
            report.rowsCut > 3 * report.rowsLive && report.volumes > 20 && report.missing.isEmpty
        )
        let reopened = twin.memory.journal.filter { $0.kind == .reopen }
        #expect(
            reopened.contains { $0.reservation != nil }
                && reopened.contains { $0.changedSale != nil }
        )
        #expect(try reader.rows.connection.integer("SELECT count(*) FROM kept") > 0)
    }

    private static func entry(_ command: Command, _ id: String) -> LedgerEntry {
        let request = Request(
            id: RequestID(unchecked: id),
            actor: Actor(unchecked: "admin"),
            command: command
        )
        return .request(request, stamp: LogTime(microseconds: 0))
    }

    /// Returns a command that returns one unit of a random sale or reservation of any age.
    private static func oldReturn(
        _ ledger: InMemoryLedgerState,
        _ random: inout SplitMix
    ) -> Command? {
        let kinds: [JournalRow.Kind] = random.pick([[.sell], [.fulfill], [.reserve, .confirm]])
        let rows = ledger.journal.filter { kinds.contains($0.kind) }
        switch rows.compactMap(\.carried).randomElement(using: &random) {
        case .sale(let sale):
            let line = ReturnLine(
                sku: sale.lines[0].sku,
                soldAt: sale.lines[0].location,
                quantity: 1
            )
            return .returnGoods(ReturnGoods(origin: .sale(sale.id), lines: [line]))
        case .reservation(let order):
            let line = ReturnLine(
                sku: order.lines[0].sku,
                soldAt: order.lines[0].location,
                quantity: 1
            )
            return .returnGoods(ReturnGoods(origin: .reservation(order.id), lines: [line]))
        case .transfer, nil: return nil
        }
    }

    private static func compare(
        _ reader: DatabaseReader,
        _ memory: InMemoryLedgerState,
        _ names: RandomHistory,
        _ random: inout SplitMix
    ) throws {
        let report = try reader.verify()
        try #require(report.violations.map(\.description) == [])
        try #require(report.digest == memory.digest())
        try #require(try reader.digest() == memory.digest())
        try compareHistory(reader, memory, names, &random)
        try compareLists(reader, memory)
    }

    private static func compareHistory(
        _ reader: DatabaseReader,
        _ memory: InMemoryLedgerState,
        _ names: RandomHistory,
        _ random: inout SplitMix
    ) throws {
        let journal = memory.journal
        try #require(
            try reader.wholeHistory(HistoryQuery(.all, order: .oldestFirst, pageSize: 700))
                == journal
        )
        var byKind = HistoryQuery(.all, pageSize: 23)
        byKind.kinds = [.upsertLocation, .adjust, .cancelTransfer]
        try #require(
            try reader.wholeHistory(byKind)
                == journal.filter { byKind.kinds?.contains($0.kind) == true }.reversed()
        )
        for _ in 0..<6 {
            let (sku, place) = (
                random.pick(names.skus.dropLast()), random.pick(names.locations.dropLast())
            )
            let key = LevelKey(
                location: try #require(memory.locationKey(place)),
                item: try #require(memory.itemKey(sku))
            )
            let moved = journal.filter { $0.movements.contains { $0.key == key } }
            let (from, then) = (random.pick(journal), random.pick(journal))
            let found = try reader.wholeHistory(
                HistoryQuery(.level(sku, place), from: from.logTime, pageSize: 7)
            )
            try #require(
                found.filter { $0.offer == nil }
                    == moved.filter { $0.logTime >= from.logTime }.reversed()
            )
            let level = moved.last { $0.position <= then.position }?.movements.last {
                $0.key == key
            }?.after
            for moment in [AsOf.position(then.position), .time(then.logTime)] {
                try #require(
                    try HistoryReader(reader).levels(sku, at: place, asOf: moment).levels.levels
                        .first?.level
                        == level
                )
            }
        }
    }

    /// Checks that the lists contain every reservation and transfer exactly once, in its final state.
    private static func compareLists(_ reader: DatabaseReader, _ memory: InMemoryLedgerState) throws
    {
        var memory = memory
        for (table, kind) in [
            (LedgerTable.reservations, JournalRow.Kind.reserve), (.transfers, .createTransfer),
        ] {
            let listed = try reader.wholeList(table, pageSize: 13)
            let made = memory.journal.filter { $0.kind == kind }.compactMap { $0.carried?.name }
            try #require(listed.count == made.count && Set(listed.map(\.name)) == Set(made))
            for name in made.suffix(40) + made.prefix(40) {
                let last = try #require(
                    try memory.document(name)
                        ?? reader.retired(name, by: reader.rows.retention().horizon)?.document
                )
                try #require(listed.contains(last))
            }
        }
    }
}
