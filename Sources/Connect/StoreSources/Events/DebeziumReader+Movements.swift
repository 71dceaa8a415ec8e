import AgentCore
import Debezium
import Foundation
import Ledger

/// Books new movements, and undoes those that are edited or deleted.
///
/// Deletions wait until their run ends, with another change of a movement or a quiet heartbeat. Then:
/// 1. Rows that are older than `lookBack`, or than every row that is left, were purged, which undoes nothing.
/// 2. If the others belong to many receipts, a person must decide, so they are quarantined.
/// 3. Otherwise a cashier has deleted them, and they are reversed.
extension DebeziumReader {
    private static let deletedReceiptsMax = 20
    /// The age in milliseconds below which a table's only receipt is too young to be purged.
    private static let purgedAgeMin: Int64 = 3_600_000

    mutating func take(movement event: ChangeEvent, of table: EventTable) async throws {
        guard let columns = settings.movements?.columns else { return }
        guard event.operation != .truncate else {
            guard state.note(truncation: event, of: table.section) else { return }
            state.firstMovement = state.movementCount + 1
            return
        }
        let row = event.row
        guard let name = table.recordName(row) else {
            let key = table.key.joined(separator: ", ")
            return quarantine(event, table.section, "a part of the key (\(key)) is empty")
        }
        let isOurs = event.operation != .delete && table.filter.admits(row)
        guard isOurs || self[name] != nil else { return }
        var seen = try SeenRow(self[name])
        if seen.number ?? .max < state.firstMovement {
            (seen.values, seen.wasChanged) = (nil, true)
        }
        var old = seen
        let isNew = try seen.advance(to: event)
        if event.operation == .create,
            let booked = old.values.map({ columns.fingerprint(SourceRow($0)) }) ?? old.summary,
            booked == columns.fingerprint(row)
                ? isNew && old.fate != .counted : isNew || old.wasChanged != true
        {
            let key = table.key.compactMap { row[$0] }.joined(separator: ", ")
            throw SourceRestored(evidence: "movement \(key) was inserted a second time")
        }
        guard isNew else { return }
        if comparison != nil, event.operation != .snapshot {
            let rows = [row, SourceRow(old.values ?? [:])]
            moved.now.formUnion(rows.compactMap { try? $0.sku(columns.sku) })
        }
        // A row whose values aren't remembered may bring them along, as the events of MySQL do.
        if old.values == nil, event.operation == .update, event.before[columns.sku] != nil,
            table.filter.admits(SourceRow(event.before))
        {
            (old.values, old.fate) = (event.before, old.summary == nil ? .counted : .booked)
        }
        if old.fate == .quarantined, try await !isQuarantined(name) { old.fate = .booked }
        seen.summary = nil
        seen.values = isOurs ? row.values : nil
        if [.update, .delete].contains(event.operation) { seen.wasChanged = true }
        if event.operation == .delete {
            try delete(old, named: name, at: event.time, columns)
        } else {
            try await settleDeletions()
            try write(event, over: old, into: &seen, named: name, columns)
        }
        if seen.values == nil { (seen.fate, seen.number, seen.writtenAt) = (nil, nil, nil) }
        if old.number != seen.number, let number = old.number {
            self[Record.arrival + padded(number)] = nil
        }
        self[name] = try seen.recordText()
    }

    /// Books an event that leaves a row in the table, whether or not that is the store's.
    private mutating func write(
        _ event: ChangeEvent,
        over old: SeenRow,
        into seen: inout SeenRow,
        named name: String,
        _ columns: MovementColumns
    ) throws {
        let (row, currency) = (event.row, settings.currency)
        if seen.values != nil, old.values == nil || old.number == nil {
            state.movementCount += 1
            seen.number = state.movementCount
            seen.writtenAt = nil
            self[Record.arrival + padded(state.movementCount)] = ""
        }
        guard let before = old.values.map(SourceRow.init) else {
            guard seen.values != nil else { return }
            // An update can make a row the store's, as when `where` asks for a status.
            let hasEntered =
                event.operation == .update && old.summary == nil
                && settings.movements?.filter.columns.isEmpty == false
                && (state.hadSnapshot || event.before[columns.sku] != nil)
            guard event.operation == .create || hasEntered else {
                seen.fate = old.summary == nil ? .counted : .booked
                guard event.operation == .update, let booked = old.summary,
                    booked != columns.fingerprint(row)
                else { return }
                return quarantine(
                    event,
                    MovementColumns.section,
                    "the row was changed after it was booked"
                )
            }
            seen.writtenAt = Int64(clamping: event.time)
            seen.fate = book(row, named: name, columns) ? .booked : .quarantined
            return
        }
        seen.fate = old.fate
        let measure = (try? row.sku(columns.sku)).map { findings.measures[$0] } ?? .piece
        // A changed code may cascade to past movements, which are still those of the same item.
        let entries = [before, row].map { [names = findings.names] row in
            var values = row.values
            values[columns.sku] = (try? row.sku(columns.sku)).map { names.first($0).text }
            return try? columns.entries(SourceRow(values), in: measure, currency: currency)
        }
        let isSame = before == row || entries[0] != nil && entries[0] == entries[1]
        guard event.operation != .snapshot, !isSame || seen.values == nil else { return }
        reverse(old, columns)
        if seen.values == nil {
            resolve(name, of: MovementColumns.section)
        } else if old.fate == .counted {
            findings.add(movement: row, columns, currency: currency, isStockOnly: true)
        } else {
            let since = old.fate == .quarantined ? old.writtenAt : nil
            seen.fate =
                book(row, named: name, overdueSince: since, columns) ? .booked : .quarantined
        }
    }

    private mutating func book(
        _ row: SourceRow,
        named name: String,
        overdueSince since: Int64? = nil,
        _ columns: MovementColumns
    ) -> Bool {
        var isBooked = false
        reading(name, of: MovementColumns.section) { [currency = settings.currency] in
            isBooked = $0.add(movement: row, columns, currency: currency, overdueSince: since)
        }
        return isBooked
    }

    private mutating func reverse(_ old: SeenRow, _ columns: MovementColumns) {
        guard let values = old.values, old.fate != .quarantined else { return }
        findings.reverse(
            movement: SourceRow(values),
            columns,
            currency: settings.currency,
            isStockOnly: old.fate == .counted,
            orAt: old.writtenAt
        )
    }

    /// Returns false if somebody has booked the row from the quarantine.
    private func isQuarantined(_ name: String) async throws -> Bool {
        let id = digest([MovementColumns.section, name])
        if findings.quarantined.contains(where: { $0.subject == id }) { return true }
        return try await destination.record(Record.quarantined + id) != nil
    }

    // MARK: Deletions

    private mutating func delete(
        _ old: SeenRow,
        named name: String,
        at time: UInt64,
        _ columns: MovementColumns
    ) throws {
        isDeleting = true
        guard let values = old.values, let number = old.number else { return }
        let dated = SourceRow(values)[columns.time].flatMap {
            SourceTime($0, numbersAreLocal: true)
        }
        let datedAt = dated.map { Int64($0.instant(in: findings.zone).microseconds / 1_000) }
        guard let writtenAt = old.writtenAt ?? datedAt else { return }
        let age = Int64(clamping: time) - writtenAt
        guard age / 1_000 < columns.lookBack else { return }
        let deletion = Deletion(name: name, row: old, number: number, age: age)
        self[Record.deletion + padded(number)] = try deletion.recordText()
        state.hasDeletions = true
    }

    /// A recent movement that was deleted.
    private struct Deletion: Codable {
        /// The name of the row's record.
        var name: String
        var row: SeenRow
        var number: Int64
        /// The milliseconds for which the row has existed.
        var age: Int64
    }

    mutating func settleDeletions() async throws {
        guard state.hasDeletions, let columns = settings.movements?.columns else { return }
        state.hasDeletions = false
        var texts = try await destination.records(prefixed: Record.deletion)
        for (name, text) in findings.batch.records where name.hasPrefix(Record.deletion) {
            texts[String(name.dropFirst(Record.deletion.count))] = text
        }
        for name in texts.keys { self[Record.deletion + name] = nil }
        let all = try texts.values.map(Deletion.init(recordText:)).sorted { $0.number < $1.number }
        func receipts(_ deletions: [Deletion]) -> Int {
            let names = deletions.map { one in
                let row = SourceRow(one.row.values ?? [:])
                return row[columns.document] ?? row[columns.time] ?? one.name
            }
            return Set(names).count
        }
        let oldest = try await oldestMovement()
        let isOnlyReceipt =
            oldest == nil && receipts(all) == 1 && all.allSatisfy { $0.age < Self.purgedAgeMin }
        let deleted = all.filter { isOnlyReceipt || $0.number > oldest ?? .max }
        guard receipts(deleted) <= Self.deletedReceiptsMax else {
            let reason = """
                \(deleted.count) recent movements were deleted at once, beginning with this one, while older ones \
                remain. They stay booked, as if they were purged
                """
            return findings.quarantined.append(
                QuarantinedRow(
                    section: "events",
                    values: deleted[0].row.values ?? [:],
                    reason: reason
                )
            )
        }
        for one in deleted {
            reverse(one.row, columns)
            resolve(one.name, of: MovementColumns.section)
            findings.deleted.append(SourceRow(one.row.values ?? [:]))
        }
    }

    /// Returns the lowest number of a movement that exists, as it will be once the findings are committed.
    private func oldestMovement() async throws -> Int64? {
        let first = Record.arrival + padded(state.firstMovement)
        func number(_ name: String) -> Int64? {
            name.hasPrefix(Record.arrival) ? Int64(name.dropFirst(Record.arrival.count)) : nil
        }
        var last = Record.arrival + padded(state.firstMovement - 1)
        while case let page = try await destination.records(after: last).map(\.name),
            let end = page.last
        {
            if let name = page.first(where: { findings.batch.records[$0] != .some(nil) }) {
                if let found = number(name) { return found }
                break
            }
            last = end
        }
        return findings.batch.records.filter { $0.value != nil && $0.key >= first }.keys
            .compactMap(number).min()
    }
}
