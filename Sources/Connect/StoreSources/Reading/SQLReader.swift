import AgentCore
import Foundation
import Ledger
import ODBC

/// Reads a store's database by polling it with the queries of the settings.
struct SQLReader<Database: SQLDatabase>: SourceReader {
    /// The number of times that a count reads the balances, if movements keep arriving meanwhile.
    private static var countAttemptsMax: Int { 5 }

    private let settings: SourceSettings
    private let database: Database
    private let destination: any Destination
    /// The reader of the movements, once it has a cursor.
    private var movements: MovementReader<Database>?
    private var balances: Balances?
    private var comparison: BalanceComparison?
    /// The items that the products' query has been run for, whether or not it had them.
    private var lookedUp: Set<SKU> = []
    private var nextRefresh = ContinuousClock.now
    private var nextReview = ContinuousClock.now
    private var isComparisonDue = false

    /// The newest movements at the first load, which the count includes and a dry run shows.
    var newestMovements: [SourceRow] { movements?.newest ?? [] }

    init(_ settings: SourceSettings, database: Database, destination: any Destination) {
        self.settings = settings
        self.database = database
        self.destination = destination
        comparison = settings.balances.map {
            BalanceComparison($0.columns, destination: destination)
        }
    }

    private var kind: String {
        settings.movements == nil ? BalanceColumns.section : MovementColumns.section
    }

    mutating func read() async throws -> Bool {
        // Whatever the store committed before this time is visible to the queries that follow.
        let time = try await destination.ledgerTime()
        var findings = try await destination.findings()
        movements?.table.clock = SourceTime(Date(), in: findings.zone).clock
        do {
            let loaded = try await destination.record(Record.loaded)
            guard loaded == nil || loaded == kind else { throw needsRecount("by \(loaded ?? "")") }
            var isAll = true
            if loaded == nil {
                isAll = try await load(into: &findings)
            } else if settings.movements == nil {
                try await compareBalances(into: &findings)
            } else {
                return try await follow(through: time, findings)
            }
            if isAll { findings.batch.readThrough = time }
            try await take(findings)
            return isAll
        } catch {
            await database.finish()
            throw error
        }
    }

    private func needsRecount(_ before: String) -> SourceError {
        SourceError(
            """
            the store was read \(before), which doesn't fit the settings. To begin anew, run: \
            estoque-connect recount \(settings.location)
            """
        )
    }

    private mutating func take(_ findings: Findings) async throws {
        var findings = findings
        try await readProducts(into: &findings)
        await database.finish()
        try await destination.take(findings)
    }

    private func makeMovementReader(in zone: TimeZone) -> MovementReader<Database>? {
        settings.movements.map {
            let clock = SourceTime(Date(), in: zone).clock
            return MovementReader(
                MovementTable(mapping: $0, database: database, clock: clock),
                of: settings,
                destination: destination
            )
        }
    }

    // MARK: Counting

    /// Counts the store, after booking the movements that a recount finds, and returns false if some are left.
    private mutating func load(into findings: inout Findings) async throws -> Bool {
        if movements == nil, var reader = makeMovementReader(in: findings.zone) {
            if try await reader.resume() {
                if try await reader.giveUpGoneRows(&findings) {
                    movements = reader
                } else {
                    findings.batch.records.updateValue(nil, forKey: Record.window)
                }
                return false
            }
            try await destination.store([Record.window: nil, Record.cursor: nil])
            for prefix in [Record.gap, Record.watched] {
                try await destination.deleteRecords(prefixed: prefix)
            }
        }
        let isFirst = movements == nil
        if try await movements?.poll(into: &findings) == false {
            try await findings.followMovements(of: settings, in: destination)
            return false
        }
        try await database.beginSnapshot()
        if isFirst {
            movements = makeMovementReader(in: findings.zone)
            try await movements?.begin(into: &findings)
        } else {
            try await movements?.readAll(areCounted: false, into: &findings)
        }
        let rows = try await readBalances(areCounted: isFirst, &findings)
        await database.finish()
        if isFirst { findings.rowCount = 0 }
        if let rows, let columns = settings.balances?.columns {
            try await count(rows, columns, into: &findings)
        }
        findings.batch.records[Record.loaded] = kind
        nextReview = .now + settings.refresh
        return true
    }

    /// Returns balances that include the movements that were read, and no others.
    private mutating func readBalances(
        areCounted: Bool,
        _ findings: inout Findings
    ) async throws -> [SourceRow]? {
        guard let mapping = settings.balances else { return nil }
        // Some tables, such as MyISAM's, have no snapshots. A row that arrives may then be in the balances or not.
        for _ in 1..<Self.countAttemptsMax {
            let rows = try await mapping.rows(in: database)
            let before = findings.rowCount
            while try await movements?.poll(areCounted: areCounted, into: &findings) == false {}
            if findings.rowCount == before { return rows }
        }
        // A row that arrives now may be booked although the count includes it, which the comparison corrects.
        return try await mapping.rows(in: database)
    }

    private func count(
        _ rows: [SourceRow],
        _ columns: BalanceColumns,
        into findings: inout Findings
    ) async throws {
        let moved = findings.skus
        var first = Balances()
        let listed = try first.compare(with: rows, columns, into: &findings)
        if !listed.isEmpty {
            let stocked = try await destination.stockedItems() + moved.map(findings.names.first)
            for sku in Set(stocked).subtracting(listed).sorted() {
                findings.add(balance: 0, of: sku, before: nil)
            }
        }
        guard settings.movements != nil else { return }
        // With movements, the balances are not followed but expected.
        findings.batch.records = findings.batch.records.filter { !$0.key.hasPrefix(Record.balance) }
        for sku in try await destination.records(prefixed: Record.expected).keys {
            findings.batch.records.updateValue(nil, forKey: Record.expected + sku)
        }
        for line in findings.batch.entries.filter({ $0.kind == .count }).flatMap(\.lines) {
            findings.batch.records[ExpectedBalance.recordName(findings.names.first(line.sku))] =
                ExpectedBalance(quantity: line.quantity, agreedAt: 0).record
        }
        findings.batch.records[Record.countedAt] = "\(Date().milliseconds)"
        findings.batch.records[Record.compared] = ""
    }

    // MARK: Following

    /// Polls the movements, and then does the next step of the review or the comparison that follows it.
    private mutating func follow(through time: LogTime, _ empty: Findings) async throws -> Bool {
        var findings = empty
        guard var reader = movements.take() ?? makeMovementReader(in: empty.zone) else {
            return true
        }
        if !reader.hasCursor, try await !reader.resume(), try await !reader.adopt(into: &findings) {
            throw needsRecount("by another cursor")
        }
        // The balances come first, so that the poll finds every movement that they include.
        var table: Result<[SourceRow], SourceError>?
        if isComparisonDue, !reader.isReviewing { table = try await readBalancesToCompare() }
        let isAll = try await reader.poll(into: &findings)
        try await findings.followMovements(of: settings, in: destination)
        if isAll { findings.batch.readThrough = time }
        try await take(findings)
        defer { movements = reader }
        guard isAll else { return false }
        let moved = findings.named
        findings = try await destination.findings()
        switch table {
        case .success(let rows)?: try await comparison?.compare(rows, moved: moved, into: &findings)
        case .failure(let error)?:
            findings.comparison = BalanceComparison.Result(failure: error.description)
        case nil:
            if !reader.isReviewing {
                guard nextReview <= .now else { return true }
                try await reader.forgetOldRows()
                reader.beginReview()
            }
            try await reader.continueReview(into: &findings)
            try await findings.followMovements(of: settings, in: destination)
        }
        isComparisonDue = table == nil && comparison != nil
        nextReview = .now + settings.refresh
        try await take(findings)
        return true
    }

    /// Reads the balances; a failure is a value, because the movements must go on without them.
    private func readBalancesToCompare() async throws -> Result<[SourceRow], SourceError>? {
        do {
            guard let rows = try await settings.balances?.rows(in: database) else { return nil }
            guard rows.isEmpty else { return .success(rows) }
            let expected = try await destination.records(prefixed: Record.expected)
            if expected.isEmpty, let error = settings.unknownLocation { return .failure(error) }
            let hasStock = expected.values.contains { ExpectedBalance(record: $0).quantity > 0 }
            return hasStock ? .failure(.noBalances) : .success([])
        } catch let error as SourceError {
            return .failure(error)
        }
    }

    private mutating func compareBalances(into findings: inout Findings) async throws {
        guard let mapping = settings.balances else { return }
        if balances == nil {
            balances = Balances(records: try await destination.records(prefixed: Record.balance))
        }
        let rows = try await mapping.rows(in: database)
        try balances?.compare(with: rows, mapping.columns, into: &findings)
    }

    /// Reads the products when they are due, and when a new item moves, which the catalogue must have first.
    private mutating func readProducts(into findings: inout Findings) async throws {
        let skus = findings.named
        guard let mapping = settings.products, nextRefresh <= .now || !skus.isSubset(of: lookedUp)
        else { return }
        for row in try await mapping.rows(in: database) {
            findings.add(product: row, mapping.columns, currency: settings.currency)
        }
        findings.wholeSections.insert(ProductColumns.section)
        findings.compareTitles(with: try await destination.records(prefixed: Record.title))
        lookedUp.formUnion(skus.union(findings.products.map(\.sku)))
        nextRefresh = .now + settings.refresh
    }
}

extension Findings {
    /// Finds the codes that have changed since the products were last read: one has gone, and another has its title.
    fileprivate mutating func compareTitles(with before: [String: String]) {
        let now = Dictionary(products.map { ($0.sku.text, digest([$0.title])) }) { $1 }
        let gone = Dictionary(grouping: before.filter { now[$0.key] == nil }, by: \.value)
        let new = Dictionary(grouping: now.filter { before[$0.key] == nil }, by: \.value)
        for (title, old) in gone.sorted(by: { $0.key < $1.key }) {
            for (code, _) in old { batch.records.updateValue(nil, forKey: Record.title + code) }
            guard old.count == 1, let new = new[title], new.count == 1 else { continue }
            let change = CodeChange(
                old: SKU(unchecked: old[0].key),
                new: SKU(unchecked: new[0].key)
            )
            if !codeChanges.contains(change) { codeChanges.append(change) }
        }
        for (code, title) in now where before[code] != title {
            batch.records[Record.title + code] = title
        }
    }
}
