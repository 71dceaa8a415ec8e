import AgentCore
import Foundation

/// Decides why remembered rows are gone from the table.
///
/// 1. If no older row is left, the store has purged its history, which undoes nothing.
/// 2. If they are the newest rows of several receipts, or belong to many, the database may have been restored. Those
///    sales did take place, so a person must decide.
/// 3. Otherwise a cashier has deleted them, and they are reversed.
extension MovementReader {
    /// The maximum number of receipts that may be deleted between two reads.
    private static var deletedReceiptsMax: Int { 20 }
    /// The age in milliseconds below which a single receipt is too young to be purged.
    private static var purgedAgeMin: Int64 { 3_600_000 }

    /// The remembered rows that are gone, in order, and the range of those that remain.
    private struct Losses {
        var gone: [Watched] = []
        var remaining: ClosedRange<Int64>?
    }

    /// Deals with all rows that are gone, given those of one page, and returns false if that changes nothing.
    mutating func explain(_ gone: [Watched], _ findings: inout Findings) async throws -> Bool {
        if let last = gone.last, last.position == cursor.last { try await checkPurge(of: last) }
        guard gone.contains(where: { $0.row.fate != .purged }) else { return false }
        let losses = try await losses(findings)
        if let last = losses.gone.last(where: { $0.row.fate == .purged }) {
            try await checkPurge(of: last)
        }
        let newly = losses.gone.filter { $0.row.fate != .purged }
        let purged = try await purged(newly, losses)
        // Purged rows stay remembered, because the table may only be empty while a dump is loaded into it.
        for var one in purged {
            one.row.fate = .purged
            findings.batch.records[one.name] = one.row.record
        }
        let deleted = Array(newly.dropFirst(purged.count))
        let newest = deleted.filter { $0.position >= losses.remaining?.upperBound ?? 0 }
        guard receipts(in: newest) <= 1, receipts(in: deleted) <= Self.deletedReceiptsMax else {
            throw SourceRestored(
                evidence: "\(deleted.count) movements that were read are gone or have been replaced"
            )
        }
        for one in deleted {
            reverse(one.row, &findings)
            if one.row.fate == .quarantined {
                findings.resolved.insert(one.row.quarantineID(one.name))
            }
            findings.deleted.append(one.row.values)
        }
        forget(deleted, keeping: losses.remaining, &findings)
        // A restore that loses one receipt looks the same, and may have undone what was written back.
        if !newest.isEmpty { findings.batch.records[Record.rewrite] = "" }
        return !newly.isEmpty
    }

    /// Returns the first of the rows that are newly gone, as far as they were purged.
    private func purged(_ newly: [Watched], _ losses: Losses) async throws -> [Watched] {
        let oldest = Array(newly.prefix { $0.position < losses.remaining?.lowerBound ?? .max })
        guard let first = oldest.first,
            try await !table.hasRow(before: first.position + (table.isTimed ? 0 : 1))
        else { return [] }
        let isYoung =
            first.row.fate != .counted && first.row.readAt > Date().milliseconds - Self.purgedAgeMin
        // Without any row left, the ids could begin again below the window, which only a purged row reveals.
        let mayForget = table.isTimed || start == 0 || losses.remaining != nil
        return isYoung && mayForget && receipts(in: oldest) == 1 ? [] : oldest
    }

    /// Checks that no new row has taken the id of a purged row, or a lower one.
    private func checkPurge(of one: Watched) async throws {
        guard !table.isTimed, one.row.fate == .purged,
            try await table.hasRow(before: one.position + 1)
        else { return }
        throw SourceRestored(evidence: "the movements were purged, and their ids begin again")
    }

    /// Lists the rows that a restore has lost without reversing them, and returns false if the window is of no more use.
    mutating func giveUpGoneRows(_ findings: inout Findings) async throws -> Bool {
        let losses = try await losses(findings)
        findings.lost = losses.gone.filter { $0.row.fate != .purged }.map(\.row.values)
        forget(losses.gone, keeping: losses.remaining, &findings)
        findings.batch.records.merge(cursor.takeChanges()) { $1 }
        // The ids may have fallen below the window, where nothing tells the new rows from the old.
        return table.isTimed || start == 0 || losses.remaining != nil
    }

    private mutating func forget(
        _ rows: [Watched],
        keeping remaining: ClosedRange<Int64>?,
        _ findings: inout Findings
    ) {
        for one in rows { findings.batch.records.updateValue(nil, forKey: one.name) }
        // The database may give the ids at the end to other rows.
        guard !table.isTimed, rows.last?.position == cursor.last else { return }
        cursor.move(to: remaining?.upperBound ?? start - 1)
    }

    private func losses(_ findings: Findings) async throws -> Losses {
        var (losses, next) = (Losses(), start)
        let end = table.isTimed ? table.positionMax : cursor.last
        while next <= end {
            let page = try await table.page(next...end)
            let known = try await watched(page.positions, findings)
            let gone = missing(known, from: page.rows)
            let names = Set(gone.map(\.name))
            for one in known where !names.contains(one.name) {
                losses.remaining = (losses.remaining?.lowerBound ?? one.position)...one.position
            }
            losses.gone += gone
            next = page.positions.upperBound + 1
        }
        return losses
    }

    /// Counts the receipts to which rows belong; without a number, only a shared time joins two rows.
    private func receipts(in rows: [Watched]) -> Int {
        let names = rows.map { name, _, row in
            let values = row.values
            return values[columns.document] ?? values[columns.time] ?? name
        }
        return Set(names).count
    }
}
