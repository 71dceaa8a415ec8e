import AgentCore
import Ledger

/// What one read of a source has found.
struct Findings: Sendable {
    var batch = SourceBatch()
    /// The products to bring into the catalogue before the batch is booked.
    var products: [Product] = []
    var quarantined: [QuarantinedRow] = []
    /// The number of new movements and changed balances.
    var rowCount = 0
    /// The units in which quantities are read, as they were known before the read.
    var measures = Measures()
    var renames = Renames()
    /// The items of all rows with a quantity, including those that were quarantined.
    var named: Set<SKU> = []

    /// The items that the batch moves or counts.
    var skus: Set<SKU> { Set(batch.entries.lazy.flatMap(\.lines).map(\.sku)) }

    /// Returns the measure of the item in a row's column, and notes that the findings depend on it.
    mutating func measure(of row: SourceRow, _ column: String) -> Measure {
        guard let sku = try? row.sku(column) else { return .piece }
        named.insert(sku)
        return measures[sku]
    }

    /// Checks that every quantity was read in the unit that its item has now.
    func check(against current: Measures) throws(UnitsChanged) {
        guard named.allSatisfy({ measures[$0] == current[$0] }) else { throw UnitsChanged() }
    }

    /// Runs `read` on a row, and quarantines the row if it makes no sense.
    mutating func attempt<Value>(
        _ row: SourceRow,
        of section: String,
        _ read: () throws(BadRow) -> Value?
    ) -> Value? {
        do {
            return try read()
        } catch {
            quarantined.append(
                QuarantinedRow(section: section, values: row.values, reason: error.reason)
            )
            return nil
        }
    }

    mutating func add(movement row: SourceRow, _ columns: MovementColumns, currency: String?) {
        rowCount += 1
        let measure = measure(of: row, columns.sku)
        let entry = attempt(row, of: MovementColumns.section) { () throws(BadRow) in
            try columns.entry(row, in: measure, currency: currency)
        }
        // Without a document, nothing says that two rows belong to one sale.
        if let entry { add(entry, mayJoin: entry.document != nil) }
    }

    mutating func add(product row: SourceRow, _ columns: ProductColumns, currency: String?) {
        let product = attempt(row, of: ProductColumns.section) { () throws(BadRow) in
            try columns.product(row, currency: currency)
        }
        if let product { products.append(product) }
    }

    /// Adds a balance: as a count if `before` is nil, and otherwise as its difference.
    mutating func add(balance: Quantity, of sku: SKU, before: Quantity?) {
        guard balance != before else { return }
        rowCount += 1
        let line = SourceEntry.Line(sku: sku, quantity: balance - (before ?? 0))
        let kind: SourceEntry.Kind = before == nil ? .count : .adjustment(reason: .sourceAdjustment)
        add(SourceEntry(kind, lines: [line]), mayJoin: true)
    }

    /// Adds an entry of one line, to the last entry if it may and can join that.
    private mutating func add(_ entry: SourceEntry, mayJoin: Bool) {
        let sku = entry.lines[0].sku
        let joins = batch.entries.last.map { last in
            mayJoin && last.kind == entry.kind && last.document == entry.document
                && last.lines.count < LedgerLimits.factLinesMax
                && !last.lines.contains { $0.sku == sku }
        }
        if joins == true {
            batch.entries[batch.entries.count - 1].lines += entry.lines
        } else {
            batch.entries.append(entry)
        }
    }
}

/// A row that was not booked, with the reason.
struct QuarantinedRow: Equatable, Sendable {
    /// The section of the settings by which the row was read.
    var section: String
    var values: [String: String]
    var reason: String
}

/// The finding that rows were read before their item's unit was known, and so must be read again.
struct UnitsChanged: Error {}

/// The finding that a source is at an earlier state than the one that was booked.
struct SourceRestored: Error, Equatable {
    let evidence: String
}
