import AgentCore
import Foundation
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
    var names = ItemNames()
    /// The items of all rows with a quantity, including those that were quarantined.
    var named: Set<SKU> = []
    /// The zone of the times that have no offset.
    var zone = TimeZone.gmt
    /// The ids of the quarantined rows that have been booked, corrected or deleted.
    var resolved: Set<String> = []
    /// The ids of the quarantined rows that somebody has given up.
    var dismissed: Set<String> = []
    /// The sections whose whole table was read, so that a bad row that wasn't found again is resolved.
    var wholeSections: Set<String> = []
    /// The batch's changes of stock that come from quarantined rows, with the millisecond at which each was first read.
    var overdue: [(sku: SKU, change: Quantity, since: Int64)] = []
    /// The movements that the store has deleted, which the batch reverses.
    var deleted: [SourceRow] = []
    /// The number of movements that have changed or gone with their product, and stay as they were booked.
    var keptRows = 0
    var codeChanges: [CodeChange] = []
    /// The movements that a restore has taken from the store, which stay booked.
    var lost: [SourceRow] = []
    /// The result of comparing the balances, or nil if they weren't compared.
    var comparison: BalanceComparison.Result?
    /// The configured tables that get no events, or nil if that is unchanged.
    var silentTables: [String]?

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

    /// Adds a row's movement, and returns false if it has quarantined the row instead.
    ///
    /// With `isStockOnly` the movement is a plain adjustment, which no sales report counts. `overdueSince` is the
    /// millisecond at which the row was quarantined, if it was.
    @discardableResult
    mutating func add(
        movement row: SourceRow,
        _ columns: MovementColumns,
        currency: String?,
        isStockOnly: Bool = false,
        overdueSince: Int64? = nil
    ) -> Bool {
        rowCount += 1
        let measure = measure(of: row, columns.sku)
        do {
            for entry in try columns.entries(row, in: measure, currency: currency, zone: zone) {
                add(movement: entry, isStockOnly: isStockOnly, overdueSince: overdueSince)
            }
            return true
        } catch {
            var bad = QuarantinedRow(
                section: MovementColumns.section,
                values: row.values,
                reason: error.reason
            )
            bad.isBookable = !isStockOnly
            quarantined.append(bad)
            return false
        }
    }

    /// Adds the movement that undoes a row, dated like the row, or else at the millisecond `orAt`.
    mutating func reverse(
        movement row: SourceRow,
        _ columns: MovementColumns,
        currency: String?,
        isStockOnly: Bool = false,
        orAt time: Int64? = nil,
        overdueSince: Int64? = nil
    ) {
        rowCount += 1
        let measure = measure(of: row, columns.sku)
        // A row that makes no sense has booked nothing.
        let entries = try? columns.entries(
            row,
            in: measure,
            currency: currency,
            zone: zone,
            isReversed: true
        )
        for var entry in entries ?? [] {
            entry.time = entry.time ?? time.map(LogTime.init(milliseconds:))
            add(movement: entry, isStockOnly: isStockOnly, overdueSince: overdueSince)
        }
    }

    private mutating func add(movement entry: SourceEntry, isStockOnly: Bool, overdueSince: Int64?)
    {
        var entry = entry
        if let since = overdueSince {
            overdue.append((entry.lines[0].sku, entry.change(by: entry.lines[0]), since))
            entry.time = entry.time ?? LogTime(milliseconds: since)
        }
        // Without a document, nothing says that two rows belong to one sale.
        guard isStockOnly else { return add(entry, mayJoin: entry.document != nil) }
        let lines = entry.lines.map {
            SourceEntry.Line(sku: $0.sku, quantity: entry.change(by: $0))
        }
        let kind = SourceEntry.Kind.adjustment(reason: .sourceAdjustment)
        add(SourceEntry(kind, lines: lines, document: entry.document), mayJoin: false)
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
        // A balance that moves to another code of its item must not empty the shelf for a moment, and release holds.
        if before != nil, let last = batch.entries.last, last.kind == kind,
            let removal = last.lines.last, removal.quantity == -line.quantity, removal.sku != sku,
            names.first(removal.sku) == names.first(sku)
        {
            batch.entries[batch.entries.count - 1].lines.removeLast()
            if last.lines.count == 1 { batch.entries.removeLast() }
            return
        }
        add(SourceEntry(kind, lines: [line]), mayJoin: true)
    }

    /// Adds an entry of one line, to the last entry if it may and can join that.
    private mutating func add(_ entry: SourceEntry, mayJoin: Bool) {
        let sku = entry.lines[0].sku
        let joins = batch.entries.last.map { last in
            mayJoin && last.continues(with: entry)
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

extension SourceEntry {
    /// Whether another entry belongs to the same receipt, whose lines may be written some minutes apart.
    fileprivate func continues(with other: SourceEntry) -> Bool {
        let times = [time, other.time].map { Int64(clamping: $0?.microseconds ?? 0) }
        return kind == other.kind && document == other.document && voidedOrder == other.voidedOrder
            && abs(times[0] - times[1]) < 600_000_000
    }
}

extension LogTime {
    fileprivate init(milliseconds: Int64) {
        self.init(microseconds: UInt64(clamping: milliseconds) * 1_000)
    }
}

/// The finding that rows were read before their item or its unit was known, and so must be read again.
struct UnitsChanged: Error {}

/// The finding that a source is at an earlier state than the one that was booked.
struct SourceRestored: Error, Equatable {
    let evidence: String
}
