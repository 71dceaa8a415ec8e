import AgentCore
import Foundation
import Ledger
import ODBC

/// Finds the movements that are new, edited or gone, by comparing the table with the rows that it remembers.
///
/// Invariant: from the position `start` on, every row that was read has a ``WatchedRow``. So a row without one is new,
/// however late it commits or far it is backdated. A *poll* reads the end of that window, and a *review* all of it.
struct MovementReader<Database: SQLDatabase> {
    typealias Row = MovementTable<Database>.Row
    typealias Watched = (name: String, position: Int64, row: WatchedRow)

    /// The number of ids before the table's end that the first load watches.
    static var openIDsMax: Int64 { 10_000 }
    /// The number of ids that stay watched however old they are, so that a restore is noticed in a quiet store.
    private static var watchedIDsMin: Int64 { 100 }
    /// The seconds before the newest time that each poll reads again, for transactions that commit late.
    private static var overlap: Int64 { 120 }

    var table: MovementTable<Database>
    let destination: any Destination
    /// A hash of the query and its columns' meaning.
    let settings: String
    let source: SourceSettings
    /// Whether the table has shown that its voids are no sales with the wrong sign.
    private var isSignChecked: Bool
    var cursor = Cursor(after: -1)
    private(set) var start: Int64 = 0
    /// The review in progress: the position at which it goes on, and the lowest one that must stay watched.
    private var review: (next: Int64, kept: Int64)?
    /// The last rows that were counted.
    private(set) var newest: [SourceRow] = []
    /// Whether the reader has loaded or started its cursor.
    private(set) var hasCursor = false

    var columns: MovementColumns { table.mapping.columns }
    var isReviewing: Bool { review != nil }

    var currency: String? { source.currency }

    init(_ table: MovementTable<Database>, of source: SourceSettings, destination: any Destination)
    {
        (self.table, self.source, self.destination) = (table, source, destination)
        settings = digest([table.mapping.origin, source.currency] + table.mapping.columns.meaning)
        isSignChecked = table.mapping.columns.isSignStated
    }

    /// Names the columns that make a row's position and key, because the records are of no use with others.
    private var cursorName: String {
        table.isTimed ? digest(([columns.cursor] + columns.key).map { $0?.lowercased() }) : "id"
    }

    // MARK: Starting

    /// Loads the cursor, and returns false if the records have none that fits the settings.
    mutating func resume() async throws -> Bool {
        let records = try await destination.records(named: [Record.cursor, Record.window])
        let window = records[Record.window]?.split(separator: " ") ?? []
        guard window.count == 2, window[1] == cursorName, let start = Int64(window[0]),
            let record = records[Record.cursor],
            let cursor = Cursor(record, gaps: try await destination.records(prefixed: Record.gap))
        else { return false }
        (self.start, self.cursor, hasCursor) = (start, cursor, true)
        return true
    }

    /// Starts the window for a cursor that release 0.3.0 has stored, and returns false if there is none.
    mutating func adopt(into findings: inout Findings) async throws -> Bool {
        let records = try await destination.records(named: [Record.cursor, Record.window])
        guard !table.isTimed, records[Record.window] == nil, let record = records[Record.cursor],
            let old = Cursor(record, gaps: try await destination.records(prefixed: Record.gap))
        else { return false }
        cursor = old
        setStart(max(0, old.last - Self.openIDsMax), &findings)
        var (next, last) = (start, Row?.none)
        while next <= old.last {
            let page = try await table.page(next...old.last)
            for row in page.rows where !old.hasGap(at: row.position) {
                watch(row, .counted, &findings)
            }
            (next, last) = (page.positions.upperBound + 1, page.rows.last ?? last)
        }
        guard let fingerprint = old.fingerprint else { return true }
        let isIntact =
            last?.position == old.last && last.map { columns.fingerprint($0.values) } == fingerprint
        guard !isIntact, try await table.hasRow(before: old.last + 1) else { return true }
        throw SourceRestored(evidence: "movement \(old.last) was booked, and is gone or different")
    }

    /// Starts a new window at the table's end, whose rows the first load's count includes.
    mutating func begin(into findings: inout Findings) async throws {
        let first =
            try await table.isTimed
            ? table.clock - columns.lookBack : table.lastID() - Self.openIDsMax
        setStart(max(0, first), &findings)
        cursor = Cursor(after: table.isTimed ? table.clock - SourceTime.day : start - 1)
        try await readAll(areCounted: true, into: &findings)
    }

    private mutating func setStart(_ position: Int64, _ findings: inout Findings) {
        (start, hasCursor) = (position, true)
        findings.batch.records[Record.window] = "\(position) \(cursorName)"
    }

    // MARK: Reading

    /// Reads the rows at the table's end and in the due gaps, and returns whether there are no others.
    mutating func poll(areCounted: Bool = false, into findings: inout Findings) async throws -> Bool
    {
        defer { findings.batch.records.merge(cursor.takeChanges()) { $1 } }
        let (before, now) = (findings.rowCount, Date().milliseconds / 1_000)
        let limit = before + MovementTable<Database>.rowsPerPage
        // The end comes first, because after a restore the gaps may hold other rows.
        var next = max(start, cursor.last - (table.isTimed ? Self.overlap : 0))
        while next <= table.positionMax {
            guard findings.rowCount < limit,
                let page = try await read(next...table.positionMax, areCounted, &findings)
            else { return false }
            next = page.through + 1
        }
        let (atEnd, gaps) = (findings.rowCount, cursor.dueGaps())
        for gap in gaps where findings.rowCount < limit {
            let late = try await table.rows(gap.ids).filter { cursor.hasGap(at: $0.position) }
            if late.isEmpty { cursor.expire(gap, now: now) }
            for row in late { add(row, isCounted: areCounted, &findings) }
        }
        // The query's limit may have cut off further rows of a gap.
        return findings.rowCount == atEnd && (atEnd < limit || gaps.isEmpty)
    }

    mutating func beginReview() {
        let kept = table.isTimed ? columns.lookBack : Self.watchedIDsMin
        review = (start, cursor.last - kept)
    }

    /// Reads the next page of the review, at whose end the old rows are no longer watched.
    mutating func continueReview(into findings: inout Findings) async throws {
        guard let (next, kept) = review else { return }
        defer { findings.batch.records.merge(cursor.takeChanges()) { $1 } }
        guard let page = try await read(next...table.positionMax, false, &findings) else { return }
        let horizon = Date().milliseconds - columns.lookBack * 1_000
        let young = table.isTimed ? nil : page.watched.first { $0.row.readAt > horizon }
        let lowest = min(kept, young?.position ?? kept)
        review = page.through < table.positionMax ? (page.through + 1, lowest) : nil
        if review == nil, lowest > start { setStart(lowest, &findings) }
    }

    /// Reads the whole window into one batch.
    mutating func readAll(areCounted: Bool, into findings: inout Findings) async throws {
        var next = start
        while next <= table.positionMax {
            let page = try await read(next...table.positionMax, areCounted, &findings)
            next = page.map { $0.through + 1 } ?? start
        }
        findings.batch.records.merge(cursor.takeChanges()) { $1 }
    }

    /// Deletes the records of the rows before the window.
    func forgetOldRows() async throws {
        try await destination.deleteRecords(prefixed: Record.watched) { [start] name, _ in
            WatchedRow.position(in: name).map { $0 < start } ?? false
        }
    }

    /// Books the differences in the first page of a range, or returns nil after dealing with rows that are gone or changed.
    private mutating func read(
        _ positions: ClosedRange<Int64>,
        _ areCounted: Bool,
        _ findings: inout Findings
    ) async throws -> (through: Int64, watched: [Watched])? {
        let page = try await table.page(positions)
        let watched = try await self.watched(page.positions, findings)
        if !isSignChecked, page.rows.contains(where: { columns.isVoid($0.values) }) {
            try columns.checkSign(of: try await table.sample())
            isSignChecked = true
        }
        if try await explain(changes(of: watched, in: page.rows, findings), &findings) {
            beginReview()
            return nil
        }
        let known = Dictionary(watched.map { ($0.name, $0.row) }) { $1 }
        for row in page.rows {
            if let old = known[row.name] {
                compare(row, with: old, &findings)
            } else {
                add(row, isCounted: areCounted, &findings)
            }
        }
        return (page.positions.upperBound, watched)
    }

    /// Returns the remembered rows in a range, in order, as they will be once the findings are committed.
    func watched(_ positions: ClosedRange<Int64>, _ findings: Findings) async throws -> [Watched] {
        var records: [String: String?] = [:]
        var last: String? = Record.watched + padded(positions.lowerBound)
        func isInside(_ name: String) -> Bool {
            WatchedRow.position(in: name).map(positions.contains) ?? false
        }
        while let name = last {
            let page = try await destination.records(after: name)
            let inside = page.prefix { isInside($0.name) }
            for (name, text) in inside { records[name] = text }
            last = inside.count == page.count ? page.last?.name : nil
        }
        records.merge(findings.batch.records.filter { isInside($0.key) }) { $1 }
        return records.compactMap { name, text -> Watched? in
            guard let position = WatchedRow.position(in: name),
                let row = text.flatMap(WatchedRow.init(record:))
            else { return nil }
            return (name, position, row)
        }.sorted { $0.position != $1.position ? $0.position < $1.position : $0.name < $1.name }
    }

    // MARK: Booking

    private mutating func add(_ row: Row, isCounted: Bool, _ findings: inout Findings) {
        if !table.isTimed {
            let now = Date().milliseconds / 1_000
            cursor.note(row.position, fingerprint: columns.fingerprint(row.values), now: now)
        } else if min(row.position, table.clock) > cursor.last {
            // A till with a wrong date must not move the polls beyond the other tills' rows.
            cursor.move(to: min(row.position, table.clock))
        }
        guard isCounted else { return book(row, &findings) }
        findings.rowCount += 1
        watch(row, .counted, &findings)
        newest = newest.suffix(19) + [row.values]
    }

    /// Books a row's edit as the reversal of its old values, and its new ones.
    private func compare(_ row: Row, with old: WatchedRow, _ findings: inout Findings) {
        let isEdited = old.content != WatchedRow.content(of: row.values)
        guard isEdited || old.settings != settings || old.fate == .purged else { return }
        switch old.fate {
        case .quarantined:
            findings.resolved.insert(old.quarantineID(row.name))
            book(row, readAt: old.readAt, &findings)
        case .purged: watch(row, .counted, readAt: old.readAt, &findings)
        case .booked where old.settings == settings && changesMeaning(row, old, findings):
            reverse(old, named: row.name, &findings)
            book(row, &findings)
        case .counted where old.settings == settings && changesMeaning(row, old, findings):
            reverse(old, named: row.name, &findings)
            findings.add(movement: row.values, columns, currency: currency, isStockOnly: true)
            watch(row, .counted, readAt: old.readAt, &findings)
        case .booked where old.settings == settings, .counted where old.settings == settings:
            keep(row, as: old, &findings)
        default: watch(row, old.fate, readAt: old.readAt, &findings)
        }
    }

    private func changesMeaning(_ row: Row, _ old: WatchedRow, _ findings: Findings) -> Bool {
        let measure = (try? row.values.sku(columns.sku)).map { findings.measures[$0] } ?? .piece
        var values = old.values.values
        if item(of: old.values, findings) == item(of: row.values, findings) {
            values[columns.sku] = row.values[columns.sku]
        }
        let entries = [row.values, SourceRow(values)].map {
            try? columns.entries($0, in: measure, currency: currency)
        }
        return entries[0] != entries[1] || entries[0] == nil
    }

    /// Books a row, or quarantines it; `readAt` is the time at which it was first quarantined.
    private func book(_ row: Row, readAt: Int64? = nil, _ findings: inout Findings) {
        var watched = WatchedRow(
            row.values,
            .booked,
            settings: settings,
            readAt: readAt ?? Date().milliseconds
        )
        if !findings.add(movement: row.values, columns, currency: currency, overdueSince: readAt) {
            watched.fate = .quarantined
            let index = findings.quarantined.count - 1
            findings.quarantined[index].subject = watched.quarantineID(row.name)
            findings.quarantined[index].watched = row.name
            findings.quarantined[index].readAt = watched.readAt
        }
        findings.batch.records[row.name] = watched.record
    }

    /// Undoes what a row has done to the ledger.
    func reverse(_ old: WatchedRow, named name: String, _ findings: inout Findings) {
        findings.resolved.insert(WatchedRow.questionID(name))
        guard old.settings == settings, old.fate == .booked || old.fate == .counted else { return }
        findings.reverse(
            movement: old.booked,
            columns,
            currency: currency,
            isStockOnly: old.fate == .counted,
            orAt: old.readAt
        )
    }

    /// Remembers a row's new values without booking them; `movesItem` says that its stock is now under its new code.
    func keep(_ row: Row, as old: WatchedRow, movesItem: Bool = false, _ findings: inout Findings) {
        var watched = WatchedRow(row.values, old.fate, settings: settings, readAt: old.readAt)
        var booked = old.booked.values
        if movesItem { booked[columns.sku] = row.values[columns.sku] }
        watched.booked = SourceRow(booked)
        findings.batch.records[row.name] = watched.record
    }

    private func watch(
        _ row: Row,
        _ fate: WatchedRow.Fate,
        readAt: Int64 = Date().milliseconds,
        _ findings: inout Findings
    ) {
        let watched = WatchedRow(row.values, fate, settings: settings, readAt: readAt)
        findings.batch.records[row.name] = watched.record
    }
}
