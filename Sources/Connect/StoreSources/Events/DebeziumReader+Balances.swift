import AgentCore
import Debezium
import Foundation
import Ledger

/// The sum of an item's rows in the table of balances.
struct ItemTotal: Codable {
    /// The code under which the source has the item now.
    var code: String
    /// The ``EventState/generation`` of the rows in the sum.
    var generation: Int
    /// The sum in the source's unit, which is read in the item's only when it is used.
    var sum = Decimal.zero
    /// The balance that was booked last, or that the comparison started from.
    var booked: Quantity?
}

extension DebeziumReader {
    /// The decimal places at which rows are added up: more than any item has, and fewer than a double's noise.
    private static let decimals = 7

    /// Returns the name of an item's total, which is the same for all of its codes.
    func totalName(of sku: SKU) -> String { Record.total + findings.names.first(sku).text }

    /// Begins the balances anew if the event is the first of a new snapshot.
    mutating func followSnapshot(_ event: ChangeEvent) {
        guard let part = event.snapshotPart, event.time > state.snapshotTime else { return }
        state.snapshotTime = event.time
        guard state.snapshot == nil || part == .first else { return }
        // A table of one row has no first.
        state.hasAllBalances = part == .first || part != .middle && state.generation == 0
        state.generation += 1
        state.snapshot = .running
    }

    mutating func take(balance event: ChangeEvent, of table: EventTable) throws {
        guard let columns = settings.balances?.columns else { return }
        guard event.operation != .truncate else { return takeTruncation(event) }
        let row = event.row
        // PostgreSQL sends only a deleted row's primary key, and Debezium may fill the other columns with 0.
        guard let name = table.recordName(row),
            event.operation != .delete || self[name] != nil || table.key != [columns.sku]
        else {
            return quarantine(
                event,
                table.section,
                "the event's key is incomplete or names no row: list the table's primary key in the setting key"
            )
        }
        let isOurs = event.operation != .delete && table.filter.admits(row)
        guard isOurs || self[name] != nil else { return }
        var seen = try SeenRow(self[name])
        let old = seen
        let isPresent = old.values != nil && old.generation == state.generation
        let isNew = try seen.advance(to: event)
        // A second row under one key would take the first one's place in the sum.
        let isAdded = event.operation == .create ? isNew : state.snapshot == .running
        if isAdded, isOurs, isPresent, old.digest != event.afterDigest {
            throw SourceError(
                """
                \(table.name) has several rows for \(row[columns.sku] ?? "an item"): list the table's primary key in \
                the setting key of the balances, and choose the store's rows with where. \(settings.debeziumRecount)
                """
            )
        }
        guard isNew else { return }
        var changes: [(sku: SKU, amount: Decimal)] = []
        if isPresent, let values = old.values {
            changes.append(try Self.read(SourceRow(values), columns, sign: -1))
        }
        if isOurs {
            var read: (sku: SKU, amount: Decimal)?
            reading(name, of: table.section) {
                read = $0.attempt(row, of: table.section) { () throws(BadRow) in
                    try Self.read(row, columns, sign: 1)
                }
            }
            guard let read else {
                self[name] = try seen.recordText()
                return
            }
            changes.append(read)
        } else {
            resolve(name, of: table.section)
            if old.summary != nil { changes.append((try row.sku(columns.sku), 0)) }
        }
        (seen.values, seen.generation) = (isOurs ? row.values : nil, state.generation)
        seen.summary = nil
        self[name] = try seen.recordText()
        let byItem = Dictionary(grouping: changes) { totalName(of: $0.sku) }
        for (name, changes) in byItem.sorted(by: { $0.key < $1.key }) {
            let sku = changes[changes.count - 1].sku
            var total =
                try self[name].map(ItemTotal.init(recordText:))
                ?? ItemTotal(code: sku.text, generation: state.generation)
            total.code = sku.text
            if settings.movements == nil, let summary = old.summary {
                total.booked = Quantity(summary)
            }
            if total.generation != state.generation {
                (total.generation, total.sum) = (state.generation, 0)
            }
            for change in changes { total.sum += change.amount }
            // Where there are movements, they cause the changes, and only a snapshot counts.
            if state.snapshot == nil, settings.movements == nil || event.operation == .snapshot {
                book(&total, of: sku, columns)
            } else {
                resolve(sku.text, of: table.section)
            }
            self[name] = try total.recordText()
            if comparison != nil, event.operation != .snapshot { moved.now.insert(sku) }
        }
    }

    private static func read(
        _ row: SourceRow,
        _ columns: BalanceColumns,
        sign: Int64
    ) throws(BadRow) -> (sku: SKU, amount: Decimal) {
        guard let number = ScaledNumber(try row.text(columns.quantity), decimals: decimals) else {
            throw BadRow("\(columns.quantity) is not a number")
        }
        return (try row.sku(columns.sku), Decimal(sign * number.value) / pow(10, decimals))
    }

    /// Forgets all rows, so that those of a table that is loaded again don't add to them.
    private mutating func takeTruncation(_ event: ChangeEvent) {
        guard state.note(truncation: event, of: BalanceColumns.section) else { return }
        state.generation += 1
        quarantine(event, BalanceColumns.section, "the table was emptied, which changes no stock")
    }

    private mutating func book(_ total: inout ItemTotal, of sku: SKU, _ columns: BalanceColumns) {
        let row = Self.row(of: sku.text, total, columns)
        var quantity: Quantity?
        reading(sku.text, of: BalanceColumns.section) { findings in
            let measure = findings.measure(of: row, columns.sku)
            quantity = findings.attempt(row, of: BalanceColumns.section) { () throws(BadRow) in
                try row.quantity(columns.quantity, in: measure)
            }
        }
        guard let quantity else { return }
        findings.add(
            balance: quantity,
            of: sku,
            before: settings.movements == nil ? total.booked : nil
        )
        total.booked = quantity
    }

    private static func row(
        of sku: String,
        _ total: ItemTotal,
        _ columns: BalanceColumns
    ) -> SourceRow {
        SourceRow([columns.sku: sku].merging([columns.quantity: "\(total.sum)"]) { $1 })
    }

    private func currentTotals() async throws -> [(sku: SKU, total: ItemTotal)] {
        try await destination.records(prefixed: Record.total).values
            .map(ItemTotal.init(recordText:)).map { (sku: SKU(unchecked: $0.code), total: $0) }
            .filter { $0.total.generation == state.generation }.sorted { $0.sku < $1.sku }
    }

    /// Books the snapshot that has ended.
    mutating func countBalances() async throws {
        state.snapshot = nil
        guard let columns = settings.balances?.columns else { return }
        let totals = try await currentTotals()
        for (sku, var total) in totals {
            book(&total, of: sku, columns)
            self[totalName(of: sku)] = try total.recordText()
        }
        findings.batch.records[Record.countedAt] = "\(Date().milliseconds)"
        if totals.isEmpty { state.hasAllBalances = false }
        guard state.hasAllBalances else { return }
        let listed = totals.map { findings.names.first($0.sku) }
        let expected = try await destination.records(prefixed: Record.expected)
            .filter { ExpectedBalance(record: $0.value).quantity != 0 }.map {
                SKU(unchecked: $0.key)
            }
        for sku in Set(try await destination.stockedItems() + expected).subtracting(listed).sorted()
        {
            findings.add(balance: 0, of: sku, before: nil)
            self[totalName(of: sku)] = nil
        }
    }

    /// Compares the balances with the movements, if that is due.
    ///
    /// It runs only after a heartbeat, so a stream that has stalled inside a transaction is never compared twice.
    mutating func compareBalances() async throws {
        guard var comparison, nextComparison <= .now,
            state.tables[MovementColumns.section] != nil,
            state.tables[BalanceColumns.section] != nil
        else { return }
        try await begin()
        let (columns, totals) = (comparison.columns, try await currentTotals())
        guard state.hasAllBalances || columns.key == [columns.sku] else {
            let failure =
                "no snapshot has shown all rows of the balances. \(settings.debeziumRecount)"
            findings.comparison = BalanceComparison.Result(failure: failure)
            return try await destination.take(findings)
        }
        var skipped = moved.now.union(moved.before)
        if !state.hasAllBalances {
            // Without a snapshot, an item's balance is known from its first event, and is taken to be right then.
            let expected = try await destination.records(prefixed: Record.expected)
            let known = Set(totals.map { findings.names.first($0.sku) })
            skipped.formUnion(Set(expected.keys.map { SKU(unchecked: $0) }).subtracting(known))
            for (sku, var total) in totals where total.booked == nil && skipped.insert(sku).inserted
            {
                let row = Self.row(of: sku.text, total, columns)
                guard let quantity = try? row.quantity(columns.quantity, in: findings.measures[sku])
                else { continue }
                total.booked = quantity
                self[totalName(of: sku)] = try total.recordText()
                self[ExpectedBalance.recordName(findings.names.first(sku))] =
                    ExpectedBalance(quantity: quantity, agreedAt: 0).record
            }
        }
        if try await destination.record(Record.compared) == nil {
            try await destination.store([Record.compared: ""])
        }
        let rows = totals.map { Self.row(of: $0.sku.text, $0.total, columns) }
        try await comparison.compare(rows, moved: skipped, into: &findings)
        // The quarantine also has single rows and events of the balances, which this read didn't see again.
        findings.wholeSections = []
        for index in findings.quarantined.indices {
            let sku = findings.quarantined[index].values[columns.sku]
            findings.quarantined[index].subject = digest([BalanceColumns.section, sku])
        }
        try await destination.take(findings)
        self.comparison = comparison
        nextComparison = .now + settings.refresh
    }
}
