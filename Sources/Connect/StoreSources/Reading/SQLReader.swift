import AgentCore
import Foundation
import Ledger
import ODBC

/// Reads a store's database by polling it with the queries of the settings.
struct SQLReader<Database: SQLDatabase>: SourceReader {
    private let settings: SourceSettings
    private let database: Database
    private let destination: any Destination
    private var cursor: Cursor?
    private var balances: Balances?
    /// The items that the products' query has been run for, whether or not it had them.
    private var lookedUp: Set<SKU> = []
    private var nextRefresh = ContinuousClock.now
    /// The newest movements at the first load, which the count includes and a dry run shows.
    private(set) var newestMovements: [SourceRow] = []

    init(_ settings: SourceSettings, database: Database, destination: any Destination) {
        self.settings = settings
        self.database = database
        self.destination = destination
    }

    private var movements: MovementTable<Database>? {
        settings.movements.map { MovementTable(mapping: $0, database: database) }
    }

    private var kind: String { movements == nil ? BalanceColumns.section : MovementColumns.section }

    private var now: Int64 { Int64(Date().timeIntervalSince1970) }

    mutating func read() async throws -> Bool {
        // Whatever the store committed before this time is visible to the queries that follow.
        let time = try await destination.ledgerTime()
        var findings = Findings(measures: await destination.measures, renames: destination.renames)
        var isAll = true
        do {
            let loaded = try await destination.record(Record.loaded)
            if loaded == nil {
                try await load(into: &findings)
            } else if loaded != kind {
                throw SourceError(
                    """
                    the store was read by \(loaded ?? ""), and the settings now say \(kind). To begin anew, run: \
                    estoque-connect recount \(settings.location)
                    """
                )
            } else if let movements {
                isAll = try await poll(movements, into: &findings)
            } else {
                try await compareBalances(into: &findings)
            }
            try await readProducts(into: &findings)
        } catch {
            await database.finish()
            throw error
        }
        await database.finish()
        if isAll { findings.batch.readThrough = time }
        try await destination.take(findings)
        return isAll
    }

    /// Counts the store, and starts the cursor after the movements that the count includes.
    private mutating func load(into findings: inout Findings) async throws {
        var listed: Set<SKU>?
        try await database.beginSnapshot()
        if let mapping = settings.balances {
            var first = Balances()
            listed = try await first.compare(
                with: mapping.rows(in: database),
                mapping.columns,
                into: &findings
            )
        }
        if let movements {
            var end = try await movements.end(now: now)
            findings.batch.records = end.cursor.takeChanges()
            newestMovements = end.newest
        }
        await database.finish()
        findings.batch.records[Record.loaded] = kind
        guard let listed, !listed.isEmpty else { return }
        for sku in try await destination.stockedItems() where !listed.contains(sku) {
            findings.add(balance: 0, of: sku, before: nil)
        }
    }

    private mutating func poll(
        _ table: MovementTable<Database>,
        into findings: inout Findings
    ) async throws -> Bool {
        if cursor == nil, let record = try await destination.record(Record.cursor) {
            cursor = Cursor(record, gaps: try await destination.records(prefixed: Record.gap))
        }
        guard var cursor = cursor.take() else {
            throw SourceRestored(evidence: "the record of its cursor is damaged")
        }
        let (rows, isAll) = try await table.poll(&cursor, now: now)
        for row in rows {
            findings.add(movement: row, table.mapping.columns, currency: settings.currency)
        }
        findings.batch.records = cursor.takeChanges()
        self.cursor = cursor
        return isAll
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
        lookedUp.formUnion(skus.union(findings.products.map(\.sku)))
        nextRefresh = .now + settings.refresh
    }
}
