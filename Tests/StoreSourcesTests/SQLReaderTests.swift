import AgentCore
import Ledger
import Synchronization
import TestSupport
import Testing

@testable import StoreSources

@Suite struct SQLReaderTests {
    private let booked = Booked()

    private func reader(
        _ database: FakeDatabase,
        _ destination: MemoryDestination,
        _ sections: String = "[store.movements]\nquery = 'movements ? ?'"
    ) throws -> SQLReader<FakeDatabase> {
        SQLReader(
            try settings("connection = 'x'\n\(sections)"),
            database: database,
            destination: destination
        )
    }

    @Test func `rows that were read before their unit was known are read again`() async throws {
        let destination = booked.destination()
        let store = try settings("connection = 'x'\n[store.movements]\nquery = '??'")
        let columns = try #require(store.movements).columns
        func findings() async -> Findings {
            var findings = Findings(measures: await destination.measures)
            let row = SourceRow(["sku": "ham", "quantity": "2"])
            findings.add(movement: row, columns, currency: nil)
            findings.products = [
                Product(sku: SKU(unchecked: "ham"), title: "Ham", attributes: [], unit: "kg")
            ]
            return findings
        }
        await #expect(throws: UnitsChanged.self) { try await destination.take(findings()) }
        try await destination.take(findings())
        #expect(booked.lines == ["product ham Ham by kg", "sale ham 2.000 kg"])
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `each row is booked once, despite late commits, rollbacks, jumps and crashes`(
        seed: UInt64
    ) async throws {
        var random = SplitMix(seed: seed)
        let (database, destination) = (
            FakeDatabase(limit: random.pick([1, 3, 1_000])), booked.destination()
        )
        var reader = try reader(database, destination)
        var (next, open, expected): (Int64, [Int64], [String]) = (0, [], [])
        func commit(_ id: Int64, isNew: Bool) {
            database.movements.withLock { $0[id] = "row-\(id)" }
            if isNew { expected.append("sale row-\(id) 1") }
        }
        for step in 0..<150 {
            for _ in 0..<random.pick([0, 1, 2, 5]) {
                next += step > 10 && random.once(in: 40) ? 1 << 40 : 1
                if !random.once(in: 5) { open.append(next) }
            }
            open.shuffle(using: &random)
            for _ in 0..<min(open.count, random.pick([0, 1, 4])) {
                commit(open.removeLast(), isNew: step > 10)
            }
            guard step >= 10 else { continue }
            let crashes = step > 10 && random.once(in: 8)
            booked.failsNext.withLock { $0 = crashes }
            do {
                _ = try await reader.read()
            } catch is Booked.Crash {
                reader = try self.reader(database, destination)
            }
        }
        for id in open { commit(id, isNew: true) }
        booked.failsNext.withLock { $0 = false }
        for _ in 0..<40 { _ = try await reader.read() }
        #expect(booked.lines.sorted() == expected.sorted())
    }

    @Test func `a gap is dropped only when a read after a week finds it empty`() {
        var cursor = Cursor(after: 0)
        cursor.note(4, fingerprint: "x", now: 0)
        cursor.expire(cursor.gaps[0], now: Cursor.gapLifetime)
        cursor.note(2, fingerprint: "y", now: Cursor.gapLifetime * 2)
        #expect(cursor.gaps.map(\.ids) == [1...1, 3...3])
        for gap in cursor.dueGaps() { cursor.expire(gap, now: Cursor.gapLifetime + 1) }
        #expect(cursor.takeChanges().compactMapValues(\.self) == [Record.cursor: "4 x"])
    }

    @Test(arguments: [[1: "A"], [1: "A", 2: "other", 3: "another", 4: "D"]] as [[Int64: String]])
    func `a source that lacks the last booked receipts was restored`(
        restored: [Int64: String]
    ) async throws {
        let database = FakeDatabase()
        database.movements.withLock { $0 = [1: "A", 2: "B", 3: "C"] }
        var reader = try reader(database, booked.destination())
        _ = try await reader.read()
        database.movements.withLock { $0 = restored }
        await #expect(throws: SourceRestored.self) { try await reader.read() }
        #expect(booked.lines == [])
    }

    @Test func `a purge of all rows is no restore, unless the ids then begin again`() async throws {
        let database = FakeDatabase()
        database.movements.withLock { $0 = [1: "A", 2: "B"] }
        var reader = try reader(database, booked.destination())
        _ = try await reader.read()
        database.movements.withLock { $0 = [3: "C"] }
        while try await !reader.read() {}
        #expect(booked.lines == ["sale C 1"])
        database.movements.withLock { $0 = [1: "D"] }
        await #expect(throws: SourceRestored.self) { try await reader.read() }
    }

    @Test func `a backlog is booked in parts, and only the last says how far the store is known`()
        async throws
    {
        let database = FakeDatabase()
        var reader = try reader(database, booked.destination())
        _ = try await reader.read()
        database.movements.withLock { rows in for id: Int64 in 1...1_500 { rows[id] = "A" } }
        #expect([try await reader.read(), try await reader.read()] == [false, true])
        #expect(
            booked.findings.withLock { $0.map { $0.batch.readThrough != nil } }.suffix(2) == [
                false, true,
            ]
        )
        #expect(booked.lines.count == 1_500)
    }

    @Test func `balances are first counts and then differences, and bad ones change nothing`()
        async throws
    {
        let (database, destination) = (FakeDatabase(), booked.destination())
        func read(_ rows: [[String?]]) async throws -> [String] {
            database.balances.withLock { $0 = rows }
            booked.findings.withLock { $0 = [] }
            var reader = try reader(
                database,
                destination,
                "[store.balances]\nquery = 'balances'\nversion = 'version'"
            )
            _ = try await reader.read()
            return booked.lines.map { $0.hasPrefix("quarantine") ? "quarantine" : $0 }
        }
        #expect(
            try await read([["A", "5", "9"], ["B  ", "2.000", "1"]]) == ["count A 5", "count B 2"]
        )
        #expect(
            try await read([["A", "4", "10"], ["B", "1.5", "2"], ["C", "1", nil]]) == [
                "adjustment A -1 SOURCE", "count C 1", "quarantine",
            ]
        )
        #expect(
            try await read([["A", "4", "10"], ["B", "1", "3"], ["B", "1", "3"]]) == [
                "adjustment C -1 SOURCE", "quarantine", "quarantine",
            ]
        )
        await #expect(throws: SourceError.self) { try await read([]) }
        await #expect(throws: SourceRestored.self) { try await read([["A", "5", "9"]]) }
    }

    @Test func `a change from movements to balances needs a recount, or it would book them again`()
        async throws
    {
        let (database, destination) = (FakeDatabase(), booked.destination())
        let balances = "[store.balances]\nquery = 'balances'\n"
        database.balances.withLock { $0 = [["A", "5", nil]] }
        var first = try reader(database, destination, balances + "[store.movements]\nquery = '??'")
        _ = try await first.read()
        database.balances.withLock { $0 = [["A", "4", nil]] }
        var second = try reader(database, destination, balances)
        await #expect(throws: SourceError.self) { try await second.read() }
        #expect(booked.lines == ["count A 5"])
    }
}
