import AgentCore
import Debezium
import Foundation
import Ledger

/// Books the events in a store's inbox, each once, however often Debezium has sent it.
struct DebeziumReader: SourceReader {
    let settings: SourceSettings
    let destination: any Destination
    var findings = Findings()
    var state = EventState()
    /// The records that the current events concern, as they will be once the findings are committed.
    private var records: [String: String] = [:]
    private let tables: [EventTable]
    private var hasState = false
    /// Whether a change has come since the last heartbeat, and whether a movement was deleted since then.
    private var isBusy = true
    var isDeleting = true

    var comparison: BalanceComparison?
    /// The items that events have named since the last heartbeat, and in the interval before it.
    var moved: (now: Set<SKU>, before: Set<SKU>) = ([], [])
    var nextComparison = ContinuousClock.now

    init(_ settings: SourceSettings, destination: any Destination) {
        self.settings = settings
        self.destination = destination
        tables = settings.eventTables
        guard settings.movements != nil, let columns = settings.balances?.columns else { return }
        comparison = BalanceComparison(columns, destination: destination)
    }

    mutating func read() async throws -> Bool {
        if !hasState { try await loadState() }
        if state.snapshot == .ended {
            try await begin()
            try await countBalances()
            try await commit()
            return false
        }
        let page = try await destination.firstRecords(Record.inbox)
        guard !page.isEmpty else { return true }
        let events = try page.map { try ChangeEvent(recordText: $0.text) }
        try await begin()
        try await loadRecords(for: events)
        var time: UInt64?
        var hasHeartbeat = false
        for (name, event) in zip(page.map(\.name), events) {
            let isHeartbeat = event.operation == .heartbeat
            let isChange = !isHeartbeat && event.isChange
            // The count precedes the first change, which waits for the next read.
            if isChange, state.snapshot == .running { state.snapshot = .ended }
            guard state.snapshot != .ended else { break }
            try await take(event)
            findings.batch.records.updateValue(nil, forKey: name)
            // Debezium also sends heartbeats during a backlog, so one counts only after a quiet interval.
            if isHeartbeat ? !isBusy : isChange, event.time > 0, state.snapshot == nil {
                time = event.time
            }
            isBusy = !isHeartbeat
            hasHeartbeat = hasHeartbeat || isHeartbeat
            // A table's first event may come late in a snapshot.
            if isHeartbeat || isChange || event.snapshotPart == .end { findings.silentTables = [] }
        }
        if findings.silentTables != nil {
            let silent = tables.filter { state.tables[$0.section] == nil }
            findings.silentTables = Set(silent.map(\.name)).sorted()
        }
        if let time {
            let ledgerTime = try await destination.ledgerTime().microseconds
            findings.batch.readThrough = LogTime(
                microseconds: min(time, ledgerTime / 1_000) * 1_000
            )
        }
        try await commit()
        if hasHeartbeat, state.snapshot == nil { try await compareBalances() }
        return false
    }

    private mutating func take(_ event: ChangeEvent) async throws {
        if let problem = event.problem { return quarantine(event, "events", problem) }
        guard event.operation != .heartbeat else {
            if !isDeleting { try await settleDeletions() }
            (isDeleting, moved) = (false, ([], moved.now))
            return
        }
        for table in tables where event.isOf(table.name) {
            guard !event.position.isEmpty || !event.isChange else {
                throw SourceError(
                    """
                    an event for \(event.path) has no log position of PostgreSQL, MySQL, SQL Server or Oracle, so its \
                    repeats can't be recognized. Read this store with SQL
                    """
                )
            }
            try state.note(event, in: table, orElse: settings.debeziumRecount)
            if table.section == BalanceColumns.section { followSnapshot(event) }
            for change in table.changes(in: event) {
                switch table.section {
                case BalanceColumns.section: try take(balance: change, of: table)
                case MovementColumns.section: try await take(movement: change, of: table)
                default: try take(product: change, of: table)
                }
            }
            if table.section == BalanceColumns.section, event.snapshotPart == .last,
                state.snapshot == .running
            {
                state.snapshot = .ended
            }
        }
        guard event.snapshotPart == .end else { return }
        state.hadSnapshot = true
        if state.snapshot == .running { state.snapshot = .ended }
    }

    private mutating func take(product event: ChangeEvent, of table: EventTable) throws {
        guard let columns = settings.products?.columns else { return }
        if event.operation == .delete {
            (state.deletedCode, state.deletedAt) = (event.row[columns.sku], event.position)
        }
        guard !event.after.isEmpty, table.filter.admits(event.row) else { return }
        if let name = table.recordName(event.row) {
            var seen = try SeenRow(self[name])
            guard try seen.advance(to: event) else { return }
            self[name] = try seen.recordText()
        }
        // A change of the key arrives as a deletion and an insertion at one position.
        if event.operation == .create, event.position == state.deletedAt,
            let old = state.deletedCode.take().flatMap({ SKU($0) }),
            let new = try? event.row.sku(columns.sku), old != new
        {
            findings.codeChanges.append(CodeChange(old: old, new: new))
        }
        reading(event.row[columns.sku], of: table.section) { [currency = settings.currency] in
            $0.add(product: event.row, columns, currency: currency)
        }
    }

    // MARK: Records

    /// A record that was loaded or written for the current events.
    subscript(name: String) -> String? {
        get { records[name] }
        set {
            records[name] = newValue
            findings.batch.records.updateValue(newValue, forKey: name)
        }
    }

    private mutating func loadState() async throws {
        if let text = try await destination.record(Record.eventState) {
            state = try EventState(recordText: text)
        } else {
            // The records of rows show which tables had events before there was a state.
            for table in tables
            where try await !destination.firstRecords("\(Record.row)\(table.section)/").isEmpty {
                state.tables[table.section] = ""
                guard table.section == BalanceColumns.section else { continue }
                state.balanceKey = settings.balances.map { [$0.columns.sku] }
                state.generation = 1
            }
        }
        let key = tables.first { $0.section == BalanceColumns.section }?.key
        guard key == nil || state.balanceKey == nil || key == state.balanceKey else {
            throw SourceError("the balances were read by another key. \(settings.debeziumRecount)")
        }
        state.balanceKey = key
        hasState = true
    }

    private mutating func loadRecords(for events: [ChangeEvent]) async throws {
        let changes = tables.flatMap { table in
            events.flatMap(table.changes).map { (table, $0.row) }
        }
        let names = changes.compactMap { table, row in table.recordName(row) }
        records = try await destination.records(named: names)
        guard let sku = settings.balances?.columns.sku else { return }
        var totals: Set<String> = []
        for (table, row) in changes where table.section == BalanceColumns.section {
            let old = try SeenRow(table.recordName(row).flatMap { records[$0] })
            let skus = [row, SourceRow(old.values ?? [:])].compactMap { try? $0.sku(sku) }
            totals.formUnion(skus.map(totalName))
        }
        records.merge(try await destination.records(named: Array(totals))) { $1 }
    }

    mutating func begin() async throws {
        findings = try await destination.findings()
        records = [:]
    }

    mutating func commit() async throws {
        findings.batch.records[Record.loaded] = "Debezium"
        findings.batch.records[Record.eventState] = try state.recordText()
        try await findings.followMovements(of: settings, in: destination)
        try await destination.take(findings)
    }

    // MARK: The quarantine

    mutating func quarantine(_ event: ChangeEvent, _ section: String, _ reason: String) {
        findings.quarantined.append(
            QuarantinedRow(section: section, values: event.row.values, reason: reason)
        )
    }

    /// Removes what the quarantine has about an item or a row.
    mutating func resolve(_ subject: String, of section: String) {
        reading(subject, of: section) { _ in }
    }

    /// Reads the newest state of an item or a row, which replaces what the quarantine has about it.
    mutating func reading(_ subject: String?, of section: String, _ read: (inout Findings) -> Void)
    {
        guard let subject else { return read(&findings) }
        let id = digest([section, subject])
        findings.quarantined.removeAll { $0.subject == id }
        let count = findings.quarantined.count
        read(&findings)
        if findings.quarantined.count == count {
            findings.resolved.insert(id)
        } else {
            findings.resolved.remove(id)
            findings.quarantined[count].subject = id
        }
    }
}

extension ChangeEvent {
    /// Whether the event comes from the source's log, and not from a snapshot.
    fileprivate var isChange: Bool {
        operation != .snapshot && operation != .unreadable && snapshotPart == nil
    }
}

extension SourceSettings {
    /// The remedy that makes Debezium send everything again.
    var debeziumRecount: String {
        "Stop Debezium, run `estoque-connect recount \(location)`, and start Debezium without its offsets"
    }
}
