import AgentCore
import ConnectSupport
import Foundation
import Ledger
import ODBC
import Synchronization
import TestSupport
import Testing

@testable import StoreSources

/// A till's tables in memory: movements with a number, a time and a receipt, and the balances that they change.
private final class Till: SQLDatabase {
    struct Line {
        var id: Int64
        var time: Int64
        var sku: String
        var sold: String
        var receipt: String
        var price = "5.00"
    }

    struct Tables {
        var lines: [Line] = []
        var balances: [String: Int64] = ["A": 1_000, "B": 1_000, "C": 1_000]
        var lastID: Int64 = 0
        /// The sales that are made as the balances are next read, as if there were no snapshots.
        var salesDuringBalances = 0

        @discardableResult
        mutating func sell(_ sku: String, _ units: Int64, ago: Int64 = 0) -> Line {
            lastID += 1
            let time = Int64(Date().timeIntervalSince1970) - ago
            let line = Line(
                id: lastID,
                time: time,
                sku: sku,
                sold: "\(units)",
                receipt: "r\(lastID)"
            )
            commit(line)
            return line
        }

        mutating func commit(_ line: Line) {
            lines.append(line)
            balances[line.sku, default: 0] -= Int64(line.sold) ?? 0
        }

        /// Gives a product another code, which its lines get through a join.
        mutating func recode(_ sku: String, as new: String) {
            for index in lines.indices where lines[index].sku == sku { lines[index].sku = new }
            balances[new] = balances.removeValue(forKey: sku)
        }

        @discardableResult
        mutating func delete(at index: Int) -> Line {
            balances[lines[index].sku, default: 0] += Int64(lines[index].sold) ?? 0
            return lines.remove(at: index)
        }
    }

    let tables = Mutex(Tables())

    func query(_ sql: String, _ parameters: [Parameter]) -> Table {
        tables.withLock { tables in
            guard !parameters.isEmpty else {
                let rows: [[String?]] = tables.balances.sorted { $0.key < $1.key }.map {
                    [$0, "\($1)"]
                }
                if tables.salesDuringBalances > 0 {
                    tables.salesDuringBalances -= 1
                    tables.sell("A", 1)
                }
                return Table(columns: ["sku", "quantity"], rows: rows)
            }
            let found = tables.lines.sorted { $0.id < $1.id }.filter { line in
                switch (parameters[0], parameters[1]) {
                case (.bound(let first), .bound(let last)): (first...last).contains(line.id)
                case (.text(let first), .text(let last)):
                    (first...last).contains(SourceTime(clock: line.time).text)
                default: false
                }
            }
            return Table(
                columns: ["id", "at", "sku", "quantity", "receipt", "price"],
                rows: found.map {
                    [
                        "\($0.id)", SourceTime(clock: $0.time).text, $0.sku, $0.sold, $0.receipt,
                        $0.price,
                    ]
                }
            )
        }
    }

    func beginSnapshot() {}
    func finish() {}
}

/// A store whose reader reviews and compares as often as it can.
private struct Store {
    let till = Till()
    let booked = Booked()
    let destination: MemoryDestination
    let source: SourceSettings
    var reader: SQLReader<Till>

    init(isTimed: Bool = false, balances: String = "") throws {
        source = try settings(
            """
            connection = 'x'
            refresh = '1ms'
            currency = 'EUR'
            [store.movements]
            query = 'movements ? ?'
            document = 'receipt'
            price = 'price'
            \(isTimed ? "cursor = 'at'\nkey = ['id']" : "")
            [store.balances]
            query = 'balances'
            \(balances)
            """
        )
        destination = booked.destination()
        reader = SQLReader(source, database: till, destination: destination)
    }

    mutating func restart() { reader = SQLReader(source, database: till, destination: destination) }

    /// Reads until the balances have been compared a number of times.
    mutating func compare(times: Int = 1) async throws {
        let target = comparisons.count + times
        while comparisons.count < target { _ = try await reader.read() }
    }

    var comparisons: [BalanceComparison.Result] {
        booked.findings.withLock { $0.compactMap(\.comparison) }
    }

    private var entries: [SourceEntry] { booked.findings.withLock { $0.flatMap(\.batch.entries) } }

    /// The stock that the ledger would have.
    var stock: [String: Int64] {
        entries.reduce(into: [:]) { stock, entry in
            for line in entry.lines {
                let before = entry.kind == .count ? 0 : stock[line.sku.text] ?? 0
                stock[line.sku.text] = before + entry.change(by: line)
            }
        }
    }

    /// The units that the reports would count as sold, less the returns.
    var netUnits: Int64 {
        entries.filter {
            [.sale(order: nil), .adjustment(reason: .sourceReturn)].contains($0.kind)
        }
        .reduce(0) { sum, entry in entry.lines.reduce(sum) { $0 - entry.change(by: $1) } }
    }

    /// The cents that the reports would count as net sales.
    var revenue: Int64 {
        entries.reduce(0) { sum, entry in
            entry.lines.reduce(sum) { $0 - entry.change(by: $1) * ($1.price?.amount ?? 0) }
        }
    }

    var balances: [String: Int64] { till.tables.withLock { $0.balances } }

    var questions: [QuarantinedRow] { booked.findings.withLock { $0.flatMap(\.quarantined) } }

    /// Changes the tables, and reads until the ledger has settled.
    mutating func after(_ change: (inout Till.Tables) -> Void) async throws {
        till.tables.withLock { change(&$0) }
        try await compare(times: 3)
    }

    /// Returns a store with an old sale of C before its first load, and then one receipt for each of `skus`.
    static func selling(_ skus: [String], isTimed: Bool) async throws -> Store {
        var store = try Store(isTimed: isTimed)
        try await store.after { $0.sell("C", 1, ago: 9_000) }
        try await store.after { tables in
            for (index, sku) in skus.enumerated() { tables.sell(sku, 1, ago: 600 - Int64(index)) }
        }
        return store
    }
}

/// Changes that come from the tables that a query joins, and those that only look like them.
@Suite struct JoinedColumnTests {
    @Test(arguments: [2, 43], [false, true])
    func `a changed code books no sale again, and leaves no stock behind`(
        sales: Int,
        isTimed: Bool
    ) async throws {
        var store = try await Store.selling(Array(repeating: "A", count: sales), isTimed: isTimed)
        try await store.after { $0.balances["A"] = -7 }
        try await store.after { $0.recode("A", as: "A-1") }
        #expect(store.booked.lines.count { $0.contains("EUR") } == sales)
        #expect([store.stock["A"], store.stock["A-1"]] == [0, -7])
        let changes = store.booked.findings.withLock { $0.flatMap(\.codeChanges) }
        #expect(changes.map { "\($0.old) \($0.new)" } == ["A A-1"])
    }

    @Test(arguments: [false, true])
    func `a row from before the first load never becomes revenue`(isTimed: Bool) async throws {
        var store = try await Store.selling(["A"], isTimed: isTimed)
        try await store.after { $0.recode("C", as: "C-1") }
        #expect(store.revenue == 500 && store.questions.count == 1)
    }

    @Test(arguments: [false, true])
    func `a new tax reprices nothing, and a later deletion takes back what was booked`(
        isTimed: Bool
    ) async throws {
        var store = try await Store.selling(["A", "A", "B"], isTimed: isTimed)
        try await store.after { tables in
            for index in tables.lines.indices { tables.lines[index].price = "5.20" }
            tables.sell("A", 1)
            tables.lines[4].price = "5.20"
        }
        #expect(store.revenue == 2_020 && store.questions.isEmpty)
        #expect(!store.booked.lines.contains { $0.contains("RETURN") })
        try await store.after { $0.delete(at: 1) }
        #expect(store.revenue == 1_520)
    }

    @Test(arguments: [false, true])
    func `a cashier's edit of one price or item is followed`(isTimed: Bool) async throws {
        var store = try await Store.selling(["A", "A", "A", "B"], isTimed: isTimed)
        try await store.after { tables in
            tables.lines[1].price = "4.00"
            var line = tables.delete(at: 2)
            line.sku = "B"
            tables.commit(line)
        }
        #expect(store.revenue == 1_900 && store.stock == store.balances)
        #expect(store.questions.isEmpty && store.comparisons.allSatisfy { $0.differing.isEmpty })
    }

    @Test(arguments: QuarantineAction.allCases)
    func `a person decides about the price of an item's only sale`(
        action: QuarantineAction
    ) async throws {
        var store = try await Store.selling(["A", "B"], isTimed: true)
        try await store.after { $0.lines[1].price = "4.00" }
        let question = try #require(store.questions.first)
        #expect(store.revenue == 1_000 && store.questions.count == 1)
        try await store.destination.store([Record.quarantined + question.id: try question.record])
        try await store.destination.take(
            Quarantine.findings(to: action, [question.id], of: store.source, in: store.destination)
        )
        #expect(store.revenue == (action == .retry ? 900 : 1_000) && store.stock == store.balances)
        try await store.after { $0.delete(at: 1) }
        #expect(store.revenue == 500)
    }

    @Test(
        arguments: [(["A"], true), (["B", "A", "A"], true), (["A", "A", "B"], false)],
        [false, true]
    )
    func `rows that a filter leaves out are neither refunded nor booked again`(
        sold: (skus: [String], losesBalance: Bool),
        isTimed: Bool
    ) async throws {
        var store = try await Store.selling(sold.skus, isTimed: isTimed)
        let (before, revenue) = (store.till.tables.withLock { $0 }, store.revenue)
        try await store.after { tables in
            tables.lines.removeAll { $0.sku == "A" }
            if sold.losesBalance { tables.balances["A"] = nil }
        }
        #expect(store.revenue == revenue)
        try await store.after { $0 = before }
        #expect(store.revenue == revenue && store.stock == store.balances)
    }

    @Test func `a row with a date in the future hides no restore`() async throws {
        var store = try await Store.selling(["A"], isTimed: true)
        try await store.after { $0.sell("A", 1, ago: -86_400) }
        let backup = store.till.tables.withLock { $0 }
        try await store.after { tables in for _ in 1...5 { tables.sell("A", 1) } }
        await #expect(throws: SourceRestored.self) { try await store.after { $0 = backup } }
    }

    @Test func `a discount line lowers the revenue, until it is deleted`() async throws {
        var store = try await Store.selling(["A", "A"], isTimed: false)
        try await store.after { tables in
            tables.sell("B", 1)
            tables.lines[3].price = "-3.00"
        }
        #expect(store.revenue == 700 && store.stock == store.balances)
        try await store.after { $0.delete(at: 3) }
        #expect(store.revenue == 1_000 && store.stock == store.balances)
        #expect(store.comparisons.allSatisfy { $0.differing.isEmpty })
    }

    @Test func `negative sales aren't booked as returns while signed is missing`() async throws {
        var store = try await Store.selling([], isTimed: false)
        await #expect(throws: SourceError.self) {
            try await store.after { tables in for _ in 1...2 { tables.sell("A", -1) } }
        }
        await #expect(throws: SourceError.self) {
            try await SourceSample(store.source, in: store.till).check()
        }
        #expect(store.revenue == 0)
    }
}

@Suite struct MovementTests {
    @Test(arguments: 1...8 as ClosedRange<UInt64>, [false, true])
    func `late, backdated, edited and deleted rows need no correction, despite crashes`(
        seed: UInt64,
        isTimed: Bool
    ) async throws {
        var (random, store) = (SplitMix(seed: seed), try Store(isTimed: isTimed))
        store.till.tables.withLock { _ = $0.sell("A", 0, ago: 30 * 86_400) }
        _ = try await store.reader.read()
        var open: [Till.Line] = []
        for _ in 0..<40 {
            let action = random.pick([
                "sell", "sell", "backdate", "begin", "commit", "edit", "delete",
            ])
            let sku = random.pick(["A", "B", "C"])
            let index = Int.random(in: 1..<1_000, using: &random)
            let count = store.till.tables.withLock { $0.lines.count }
            // The deletion of several receipts between two reviews could be taken for a restore.
            if action == "delete" { try await store.compare(times: 2) }
            store.till.tables.withLock { tables in
                switch action {
                case "sell": tables.sell(sku, 2)
                case "backdate": tables.sell(sku, 3, ago: Int64(index) * 400)
                case "begin":
                    tables.sell(sku, 5)
                    open.append(tables.delete(at: count))
                case "commit": if let line = open.popLast() { tables.commit(line) }
                case "edit" where count > 1:
                    var line = tables.delete(at: 1 + index % (count - 1))
                    line.sold = "\(index % 9)"
                    tables.commit(line)
                case "delete" where count > 1: tables.delete(at: 1 + index % (count - 1))
                default: break
                }
            }
            let crashes = random.once(in: 6)
            store.booked.failsNext.withLock { $0 = crashes }
            do { _ = try await store.reader.read() } catch is Booked.Crash { store.restart() }
            store.booked.failsNext.withLock { $0 = false }
        }
        try await store.compare(times: 3)
        #expect(store.stock == store.balances)
        #expect(store.netUnits == 3_000 - store.balances.values.reduce(0, +))
        #expect(store.comparisons.allSatisfy { $0.differing.isEmpty })
    }

    @Test(arguments: [1, 9])
    func `sales during a count without a snapshot are neither lost nor doubled`(
        sales: Int
    ) async throws {
        var store = try Store()
        store.till.tables.withLock { $0.salesDuringBalances = sales }
        _ = try await store.reader.read()
        store.till.tables.withLock { $0.salesDuringBalances = 0 }
        try await store.compare()
        #expect(store.stock == store.balances)
    }

    @Test(arguments: [true, false])
    func `drift is reported the second time that it is seen`(corrects: Bool) async throws {
        var store = try Store(balances: "correct = \(corrects)")
        try await store.compare()
        store.till.tables.withLock { ($0.balances["A"], $0.balances["B"]) = (990, nil) }
        try await store.compare(times: 3)
        #expect(store.comparisons.map(\.differing.count) == [0, 0, 2, corrects ? 0 : 2])
        #expect([store.stock["A"], store.stock["B"]] == (corrects ? [990, 0] : [1_000, 1_000]))
    }

    @Test func `a table that has lost most of its items, or all, corrects nothing`() async throws {
        var store = try Store()
        store.till.tables.withLock { for item in 0..<50 { $0.balances["\(item)"] = 1 } }
        try await store.compare()
        let counted = store.stock
        store.till.tables.withLock { $0.balances = ["A": 1_000] }
        try await store.compare(times: 2)
        #expect(store.comparisons.last?.differing.count == 52)
        store.till.tables.withLock { $0.balances = [:] }
        try await store.compare(times: 2)
        #expect(store.comparisons.last?.failure != nil && store.stock == counted)
    }

    @Test(arguments: [0, 3])
    func `a row that is corrected in the source moves its stock once`(comparisons: Int) async throws
    {
        var store = try Store()
        try await store.compare()
        store.till.tables.withLock { tables in
            tables.sell("A", 2)
            tables.lines[0].sold = "two"
        }
        _ = try await store.reader.read()
        try await store.compare(times: comparisons)
        store.till.tables.withLock { $0.lines[0].sold = "2" }
        _ = try await store.reader.read()
        #expect((store.stock["A"], store.netUnits) == (998, 2))
    }

    @Test(arguments: [false, true])
    func `a table that is empty while a dump is loaded books nothing twice`(
        isTimed: Bool
    ) async throws {
        var store = try Store(isTimed: isTimed)
        _ = try await store.reader.read()
        let lines = store.till.tables.withLock { [$0.sell("A", 1, ago: 9), $0.sell("B", 1)] }
        for present in [lines, [], lines] {
            store.till.tables.withLock { $0.lines = present }
            try await store.compare(times: 2)
            #expect(store.netUnits == 2 && store.stock == store.balances)
        }
    }

    @Test func `the records of release 0_3_0 go on with their cursor and gaps`() async throws {
        var store = try Store()
        let late = store.till.tables.withLock { tables in
            for _ in 1...3 { tables.sell("A", 1) }
            return tables.delete(at: 1)
        }
        let columns = try #require(store.source.movements).columns
        let last = columns.fingerprint(SourceRow(["sku": "A", "quantity": "1", "receipt": "r3"]))
        try await store.destination.store([
            "loaded": "movements", "cursor": "3 \(last)",
            "gap/" + padded(2): "2 \(Int64(Date().timeIntervalSince1970))",
        ])
        try await store.compare(times: 2)
        store.till.tables.withLock { tables in
            tables.commit(late)
            tables.sell("B", 4)
        }
        try await store.compare(times: 3)
        #expect(
            store.booked.lines.sorted() == [
                "sale A 1 5.00 EUR document r2", "sale B 4 5.00 EUR document r4",
            ]
        )
    }

    @Test(
        arguments: [
            ("0.30000000000000004", 3, 300), ("9.949999809265137", 3, 9_950),
            ("0.3333333333333333", 3, 333), ("2.9999999999999996", 0, 3), ("1e-17", 0, 0),
            ("0.3333333333333333", 0, nil), ("0.1255", 3, nil),
        ] as [(String, Int, Quantity?)]
    )
    func `floating point is rounded to the item's step`(text: String, places: Int, steps: Quantity?)
    {
        let measure = Measure(unit: places == 0 ? "" : "kg", decimals: places)
        #expect((try? SourceRow(["q": text]).quantity("q", in: measure)) == steps)
    }

    @Test(
        arguments: [
            ("2026-07-01 23:30:00.250", "2026-07-01 22:30:00"),
            ("2026-01-01T23:30", "2026-01-01 23:30:00"),
            ("2026-07-01 23:30:00-03", "2026-07-02 02:30:00"),
            ("2026-07-01", "2026-06-30 23:00:00"),
            ("2026-07-01T12:00:00+05:30", "2026-07-01 06:30:00"),
            ("2026-07-01T12:00:00Z", "2026-07-01 12:00:00"),
            ("1782907200", "2026-07-01 12:00:00"), ("1782907200000000", "2026-07-01 12:00:00"),
            ("0000-00-00 00:00:00", nil), ("2026-02-30", nil), ("01/07/2026", nil),
            ("20260701", nil),
            ("20260701120000", nil), ("nan", nil),
        ] as [(String, String?)]
    )
    func `a time without an offset is in the store's zone`(text: String, utc: String?) throws {
        let lisbon = try #require(TimeZone(identifier: "Europe/Lisbon"))
        let instant = SourceTime(text, numbersAreLocal: false)?.instant(in: lisbon)
        #expect(instant.map { SourceTime(clock: Int64($0.microseconds / 1_000_000)).text } == utc)
    }

    @Test func `a damaged time is refused, or read as the time that it begins with`() {
        var random = SplitMix(seed: 3)
        for _ in 0..<2_000 {
            let clock = Int64.random(in: 0..<4_000_000_000, using: &random)
            var text = Array(SourceTime(clock: clock).text)
            #expect(SourceTime(String(text))?.clock == clock)
            text[Int.random(in: 0..<17, using: &random)] = random.pick(Array("0139-: é+"))
            guard let read = SourceTime(String(text), numbersAreLocal: true) else { continue }
            #expect(read.text.prefix(16) == String(text.prefix(16)), "\(String(text))")
        }
    }

    @Test func `only a location outside of texts and casts becomes a parameter`() throws {
        let table = try SettingsTable(text: "", directory: "/")
        let text = "':location?' x::location -- ?\n ? :location ? :locations :location"
        let statement = try SourceStatement(text, of: "query", in: table, at: "7")
        #expect(statement.sql == "':location?' x::location -- ?\n ? ? ? :locations ?")
        #expect(statement.parameters([.null, .null]) == [.null, .text("7"), .null, .text("7")])
    }

    @Test(arguments: [
        (
            "location = 'a'\n[store.balances]\nquery = 'x = :location'",
            "needs the store's key locations"
        ),
        ("locations = { a = '1', b = '2' }\n[store.balances]\nquery = 'q'", "must use :location"),
        ("locations = { a = '1', b = '1' }", "same value"),
        ("location = 'a'\n[store.movements]\nquery = '??'\nkey = ['id']", "needs cursor"),
        (
            "location = 'a'\n[store.movements]\nquery = '? ? LIMIT 9'\ncursor = 'at'\nkey = ['id']",
            "must have no limit"
        ),
    ])
    func `settings that would mix locations or cut off rows are refused`(
        text: String,
        words: String
    ) {
        let error = #expect(throws: SettingsError.self) {
            let table = try SettingsTable(
                text: "[[store]]\nconnection = 'x'\n\(text)",
                directory: "/"
            )
            _ = try SourceSettings.all(
                in: table,
                cluster: ClusterSettings(nodes: []),
                data: "/data"
            )
        }
        #expect(error?.description.contains(words) == true)
    }
}
