import AgentCore
import JSON
import Ledger

/// The rows that made no sense, which are *open* until they are booked, corrected in the source or dismissed.
///
/// A row's record changes in the same batch as its facts, so it is booked at most once.
struct Quarantine: Sendable {
    /// The section of each open row, by id.
    private(set) var open: [String: String] = [:]
    /// The open rows that are about a changed code, by id.
    private(set) var codeChanges: [String: QuarantinedRow] = [:]

    private static let dismissed = "dismissed"

    /// Returns the record of a dismissed row, which doesn't cover other values under the same id.
    private static func dismissal(of row: QuarantinedRow) -> String {
        "\(dismissed) \(digest([JSONValue(row.values).rendered]))"
    }

    init() {}

    init(in destination: any Destination) async throws {
        for (id, text) in try await destination.records(prefixed: Record.quarantined) {
            if let row = QuarantinedRow(record: text) { add(row, as: id) }
        }
    }

    private mutating func add(_ row: QuarantinedRow, as id: String) {
        open[id] = row.section
        if row.section == QuarantinedRow.codes { codeChanges[id] = row }
    }

    /// Adds the records and the file's lines for the rows that enter or leave, and returns those that enter.
    mutating func stage(
        _ findings: inout Findings,
        _ file: RowFile,
        in destination: any Destination
    ) async throws -> [QuarantinedRow] {
        // A bad balance or product is found again by every read.
        let found = Dictionary(findings.quarantined.map { ($0.id, $0) }) { first, _ in first }
        var leaving = findings.resolved.union(findings.dismissed)
        if !findings.wholeSections.isEmpty {
            leaving.formUnion(open.filter { findings.wholeSections.contains($0.value) }.keys)
        }
        let left = leaving.filter { open[$0] != nil && found[$0] == nil }.sorted()
        let entering = findings.quarantined.map(\.id).filter { open[$0] == nil }
        let known = try await destination.records(
            named: (left + entering).map { Record.quarantined + $0 }
        )
        var (lines, new) = ([JSONValue](), [QuarantinedRow]())
        for id in left {
            let (name, isDismissed) = (Record.quarantined + id, findings.dismissed.contains(id))
            (open[id], codeChanges[id]) = (nil, nil)
            findings.batch.records.updateValue(nil, forKey: name)
            guard let row = known[name].flatMap(QuarantinedRow.init(record:)) else { continue }
            if isDismissed { findings.batch.records[name] = Self.dismissal(of: row) }
            let outcome = isDismissed ? Self.dismissed : "resolved"
            lines.append(["id": .string(id), "outcome": .string(outcome)] + row.json)
        }
        for id in entering where open[id] == nil {
            guard let row = found[id], known[Record.quarantined + id] != Self.dismissal(of: row)
            else { continue }
            add(row, as: id)
            findings.batch.records[Record.quarantined + id] = try row.record
            lines.append(["id": .string(id)] + row.json)
            new.append(row)
        }
        try await file.append(lines, to: &findings, in: destination)
        return new
    }

    /// Returns the findings that book open rows again, or dismiss them; a row that still makes no sense stays open.
    static func findings(
        to action: QuarantineAction,
        _ ids: [String],
        of settings: SourceSettings,
        in destination: any Destination
    ) async throws -> Findings {
        var findings = try await destination.findings()
        let rows = try await destination.records(named: ids.map { Record.quarantined + $0 }).values
            .compactMap(QuarantinedRow.init(record:))
        let watched = try await destination.records(named: rows.compactMap(\.watched))
        for row in rows.sorted(by: { ($0.readAt, $0.watched ?? "") < ($1.readAt, $1.watched ?? "") }
        ) {
            if action == .dismiss {
                findings.dismissed.insert(row.id)
            } else if findings.retry(row, watched, settings) {
                findings.resolved.insert(row.id)
            } else {
                continue
            }
            guard let name = row.watched, var old = watched[name].flatMap(WatchedRow.init(record:)),
                old.fate == .quarantined, old.quarantineID(name) == row.id
            else { continue }
            old.fate = action == .dismiss ? .dismissed : .booked
            findings.batch.records[name] = old.record
        }
        try await findings.followMovements(of: settings, in: destination)
        return findings
    }
}

extension Findings {
    /// Books a quarantined row, or has it read again, and returns false if it must stay in the quarantine.
    fileprivate mutating func retry(
        _ row: QuarantinedRow,
        _ watched: [String: String],
        _ settings: SourceSettings
    ) -> Bool {
        if let name = row.watched, row.id == WatchedRow.questionID(name) {
            guard var old = watched[name].flatMap(WatchedRow.init(record:)),
                let columns = settings.movements?.columns,
                rebook(old, columns, currency: settings.currency, since: row.readAt)
            else { return false }
            old.booked = old.values
            batch.records[name] = old.record
            return true
        }
        if row.isBookable, let columns = settings.movements?.columns {
            let isBooked = add(
                movement: SourceRow(row.values),
                columns,
                currency: settings.currency,
                overdueSince: row.readAt
            )
            if !isBooked { quarantined[quarantined.count - 1].subject = row.id }
            return isBooked
        }
        // Debezium sends no row a second time.
        guard !settings.usesDebezium, row.section != QuarantinedRow.codes else { return false }
        if row.section == QuarantinedRow.catalogue, let sku = row.values["sku"] {
            for prefix in [Record.product, Record.stocked] {
                batch.records.updateValue(nil, forKey: prefix + sku)
            }
        }
        return true
    }

    /// Replaces what a row has booked by what it says now, and returns false if that makes no sense.
    private mutating func rebook(
        _ row: WatchedRow,
        _ columns: MovementColumns,
        currency: String?,
        since: Int64
    ) -> Bool {
        let measure = measure(of: row.values, columns.sku)
        guard (try? columns.entries(row.values, in: measure, currency: currency)) != nil else {
            return false
        }
        let isCounted = row.fate == .counted
        reverse(
            movement: row.booked,
            columns,
            currency: currency,
            isStockOnly: isCounted,
            orAt: row.readAt,
            overdueSince: since
        )
        return add(
            movement: row.values,
            columns,
            currency: currency,
            isStockOnly: isCounted,
            overdueSince: since
        )
    }
}
