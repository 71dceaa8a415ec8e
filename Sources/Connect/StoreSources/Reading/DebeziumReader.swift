import AgentCore
import Debezium
import Foundation
import Ledger

/// Books the events in a store's inbox, each once, however often Debezium has sent it.
///
/// Repeats are found by the position of each row's last event. One position for the whole source wouldn't do, because
/// PostgreSQL sends transactions in the order of their commits, and their positions interleave.
struct DebeziumReader: SourceReader {
    /// What is remembered of the last event for a row.
    private struct Seen {
        /// The event's position, or an empty string if only a snapshot has shown the row.
        var position = ""
        var time: UInt64 = 0
        /// The time of the last snapshot that showed the row.
        var snapshotTime: UInt64 = 0
        /// A movement's fingerprint, or a balance.
        var content = ""

        init(_ record: String?) {
            let parts = record?.split(separator: " ", omittingEmptySubsequences: false) ?? []
            guard parts.count >= 4 else { return }
            (time, snapshotTime) = (UInt64(parts[0]) ?? 0, UInt64(parts[1]) ?? 0)
            (content, position) = (String(parts[2]), parts[3...].joined(separator: " "))
        }

        var record: String { "\(time) \(snapshotTime) \(content) \(position)" }
    }

    private let settings: SourceSettings
    private let destination: any Destination
    private var findings = Findings()
    /// The records of the rows that the current events concern.
    private var seen: [String: String] = [:]
    /// Whether a change has come since the last heartbeat.
    private var isBusy = true

    init(_ settings: SourceSettings, destination: any Destination) {
        self.settings = settings
        self.destination = destination
    }

    mutating func read() async throws -> Bool {
        let page = try await destination.firstRecords(Record.inbox)
        guard !page.isEmpty else { return true }
        let events = try page.map {
            try JSONDecoder().decode(ChangeEvent.self, from: Data($0.text.utf8))
        }
        findings = Findings(measures: await destination.measures)
        findings.batch.records[Record.loaded] = "Debezium"
        seen = try await destination.records(named: events.flatMap(recordNames))
        var time: UInt64?
        for event in events {
            try take(event)
            // Debezium also sends heartbeats during a backlog, so one counts only after a quiet interval.
            let isProof = event.operation == .heartbeat ? !isBusy : event.operation != .snapshot
            if isProof, event.time > 0 { time = event.time }
            isBusy = event.operation != .heartbeat
        }
        for (name, _) in page { findings.batch.records.updateValue(nil, forKey: name) }
        if let time {
            let ledgerTime = try await destination.ledgerTime().microseconds
            findings.batch.readThrough = LogTime(
                microseconds: min(time, ledgerTime / 1_000) * 1_000
            )
        }
        try await destination.take(findings)
        return false
    }

    private mutating func take(_ event: ChangeEvent) throws(SourceRestored) {
        if let problem = event.problem { return quarantine(event, "events", problem) }
        if let mapping = settings.products, mapping.origin == event.table, !event.after.isEmpty,
            try note(event, in: recordName(event, ProductColumns.section, [mapping.columns.sku]))
                != nil
        {
            findings.add(
                product: SourceRow(event.after),
                mapping.columns,
                currency: settings.currency
            )
        }
        if let mapping = settings.balances, mapping.origin == event.table {
            try take(balance: event, mapping.columns)
        }
        if let mapping = settings.movements, mapping.origin == event.table {
            try take(movement: event, mapping.columns)
        }
    }

    private mutating func take(
        balance event: ChangeEvent,
        _ columns: BalanceColumns
    ) throws(SourceRestored) {
        // Where there are movements, they cause the changes, and only the snapshot counts.
        guard settings.movements == nil || event.operation == .snapshot else { return }
        guard event.operation != .truncate else {
            return quarantine(
                event,
                BalanceColumns.section,
                "the table was emptied, which changes no stock"
            )
        }
        let row = event.row
        let measure = findings.measure(of: row, columns.sku)
        let read = findings.attempt(row, of: BalanceColumns.section) { () throws(BadRow) in
            (
                try row.sku(columns.sku),
                event.operation == .delete ? 0 : try row.quantity(columns.quantity, in: measure)
            )
        }
        let name = recordName(event, BalanceColumns.section, [columns.sku])
        guard let (sku, quantity) = read,
            let before = try note(event, in: name, content: "\(quantity)")
        else { return }
        let isCount = settings.movements != nil
        findings.add(balance: quantity, of: sku, before: isCount ? nil : Quantity(before))
    }

    private mutating func take(
        movement event: ChangeEvent,
        _ columns: MovementColumns
    ) throws(SourceRestored) {
        // The count includes the snapshot's rows, and deleted rows are history that the store has purged.
        guard [.create, .update].contains(event.operation) else { return }
        let row = event.row
        if let column = columns.key.first(where: { row[$0] == nil }) {
            return quarantine(
                event,
                MovementColumns.section,
                "\(column), a part of the key, is empty"
            )
        }
        let name = recordName(event, MovementColumns.section, columns.key)
        let fingerprint = columns.fingerprint(row)
        guard event.operation == .create else {
            let old = SourceRow(event.before)
            let booked =
                old[columns.sku] == nil ? Seen(seen[name]).content : columns.fingerprint(old)
            guard !booked.isEmpty, booked != fingerprint else { return }
            return quarantine(
                event,
                MovementColumns.section,
                "the row was changed after it was booked"
            )
        }
        let known = Seen(seen[name])
        guard
            known.content.isEmpty
                || (known.position, known.content) == (event.position, fingerprint)
        else {
            let key = columns.key.compactMap { row[$0] }.joined(separator: ", ")
            throw SourceRestored(evidence: "movement \(key) was inserted a second time")
        }
        guard try note(event, in: name, content: fingerprint) != nil else { return }
        findings.add(movement: row, columns, currency: settings.currency)
    }

    /// Remembers an event as its row's last, and returns the content before it, or nil if the event is a repeat.
    private mutating func note(
        _ event: ChangeEvent,
        in name: String,
        content: String = ""
    ) throws(SourceRestored) -> String? {
        var last = Seen(seen[name])
        let before = last.content
        let isSnapshot = event.operation == .snapshot
        if !event.position.isEmpty, event.position < last.position,
            event.time > last.time + Self.clockSlack
        {
            throw SourceRestored(
                evidence:
                    "a new event for \(event.table) has an earlier log position than a booked one"
            )
        }
        if isSnapshot {
            // A transaction that was open during the snapshot has an earlier position, so that isn't remembered.
            guard event.time > last.snapshotTime else { return nil }
            last.snapshotTime = event.time
        } else {
            guard event.position > last.position else { return nil }
            (last.position, last.time) = (event.position, min(event.time, UInt64(Int64.max)))
        }
        last.content = content
        seen[name] = last.record
        findings.batch.records[name] = last.record
        return before
    }

    /// The milliseconds by which a repeated event may be later than a newer one, because MySQL dates statements by
    /// their start, and not by the time at which they get their lock.
    private static let clockSlack: UInt64 = 60_000

    private func recordName(_ event: ChangeEvent, _ section: String, _ key: [String]) -> String {
        let row = event.row
        return "\(Record.row)\(section)/" + key.map { row[$0] ?? "" }.joined(separator: "\u{1F}")
    }

    private func recordNames(_ event: ChangeEvent) -> [String] {
        [
            settings.products.map { ($0.origin, ProductColumns.section, [$0.columns.sku]) },
            settings.balances.map { ($0.origin, BalanceColumns.section, [$0.columns.sku]) },
            settings.movements.map { ($0.origin, MovementColumns.section, $0.columns.key) },
        ].compactMap { table in
            table.flatMap { $0.0 == event.table ? recordName(event, $0.1, $0.2) : nil }
        }
    }

    private mutating func quarantine(_ event: ChangeEvent, _ section: String, _ reason: String) {
        findings.quarantined.append(
            QuarantinedRow(section: section, values: event.row.values, reason: reason)
        )
    }
}

extension ChangeEvent {
    /// The row that the event is about.
    fileprivate var row: SourceRow { SourceRow(operation == .delete ? before : after) }
}
