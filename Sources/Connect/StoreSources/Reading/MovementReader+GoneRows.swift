import AgentCore
import Foundation
import Ledger

/// Decides why remembered rows are gone from the table.
///
/// 1. If no older row is left, the store has purged its history, which undoes nothing.
/// 2. If they are all of an item's rows, and the store has dropped the item or they belong to several older receipts,
///    the query's filter now leaves them out, which undoes nothing.
/// 3. If they are the newest rows of several receipts, or belong to many, the database may have been restored. Those
///    sales did take place, so a person must decide.
/// 4. Otherwise a cashier has deleted them, and they are reversed.
extension MovementReader {
    /// The maximum number of receipts that may be deleted between two reads.
    private static var deletedReceiptsMax: Int { 20 }
    /// The age in milliseconds below which a single receipt is too young to be purged.
    private static var purgedAgeMin: Int64 { 3_600_000 }

    /// Deals with all rows that are gone or changed, given those of one page, and returns false if that changes nothing.
    mutating func explain(_ changes: [Change], _ findings: inout Findings) async throws -> Bool {
        if let last = changes.last?.old, last.position == cursor.last {
            try await checkPurge(of: last)
        }
        guard changes.contains(where: { $0.old.row.fate != .purged }) else { return false }
        var survey = try await survey(findings)
        if let last = survey.gone.last(where: { $0.row.fate == .purged }) {
            try await checkPurge(of: last)
        }
        let newly = survey.gone.filter { $0.row.fate != .purged }
        let purged = try await purged(newly, survey)
        // Purged rows stay remembered, because the table may only be empty while a dump is loaded into it.
        for var one in purged {
            one.row.fate = .purged
            findings.batch.records[one.name] = one.row.record
        }
        let deleted = try await hideFiltered(
            among: Array(newly.dropFirst(purged.count)),
            &survey,
            &findings
        )
        let newest = deleted.filter { rank(of: $0, findings) >= survey.newest }
        guard receipts(in: newest) <= 1, receipts(in: deleted) <= Self.deletedReceiptsMax else {
            throw SourceRestored(
                evidence: "\(deleted.count) movements that were read are gone or have been replaced"
            )
        }
        for one in deleted {
            guard !one.row.isHidden else { continue }
            reverse(one.row, named: one.name, &findings)
            if one.row.fate == .quarantined {
                findings.resolved.insert(one.row.quarantineID(one.name))
            }
            findings.deleted.append(one.row.values)
        }
        forget(deleted, keeping: survey.last, &findings)
        // A restore that loses one receipt looks the same, and may have undone what was written back.
        if !newest.isEmpty { findings.batch.records[Record.rewrite] = "" }
        return keepChangedRows(of: survey, &findings) || !newly.isEmpty
    }

    /// Hides the gone rows that a filter leaves out, which stay remembered for their return, and returns the others.
    private func hideFiltered(
        among gone: [Watched],
        _ survey: inout Survey,
        _ findings: inout Findings
    ) async throws -> [Watched] {
        let absent = Set(survey.changes.filter { $0.row == nil }.map(\.old.name))
        let items = Dictionary(grouping: survey.gone) { item(of: $0.row.values, findings) }
            .filter {
                survey.unchanged[$0.key] == nil && $0.value.allSatisfy { absent.contains($0.name) }
            }
        guard !gone.isEmpty, !items.isEmpty else { return gone }
        let listed = try await listedItems(findings)
        var filtered: Set<String> = []
        for case (let item?, let rows) in items {
            let newly = rows.filter { $0.row.fate != .purged }
            var isFiltered = receipts(in: newly) > 1 && rank(of: newly[0], findings) < survey.newest
            if !isFiltered, !listed.contains(item) {
                isFiltered = try await wasListed(item, in: rows[0])
            }
            if isFiltered { filtered.formUnion(rows.map(\.name)) }
        }
        for var one in gone where filtered.contains(one.name) {
            if one.row.fate == .quarantined {
                findings.resolved.insert(one.row.quarantineID(one.name))
            }
            one.row.hide()
            findings.batch.records[one.name] = one.row.record
            findings.keptRows += 1
            survey.last = max(survey.last ?? 0, one.position)
        }
        return gone.filter { !filtered.contains($0.name) }
    }

    /// Returns the first SKUs of the items in the store's products and balances.
    private func listedItems(_ findings: Findings) async throws -> Set<SKU> {
        func skus<Kind>(_ mapping: Mapping<Kind>?, _ column: (Kind) -> String) async throws -> [SKU]
        {
            guard let mapping else { return [] }
            return try await mapping.rows(in: table.database).compactMap {
                try? $0.sku(column(mapping.columns))
            }
        }
        let all = try await skus(source.products, \.sku) + skus(source.balances, \.sku)
        return Set(all.map(findings.names.first))
    }

    /// Whether an item has been in the products or has a balance, as a service that only ever sells has not.
    private func wasListed(_ item: SKU, in one: Watched) async throws -> Bool {
        let product = Record.product + (one.row.values[columns.sku] ?? "")
        let balance = ExpectedBalance.recordName(item)
        let records = try await destination.records(named: [product, balance])
        return source.products != nil && records[product] != nil
            || source.balances != nil && ExpectedBalance(record: records[balance]).quantity > 0
    }

    /// Returns the first of the rows that are newly gone, as far as they were purged.
    private func purged(_ newly: [Watched], _ survey: Survey) async throws -> [Watched] {
        let oldest = Array(newly.prefix { $0.position < survey.remaining?.lowerBound ?? .max })
        guard let first = oldest.first,
            try await !table.hasRow(before: first.position + (table.isTimed ? 0 : 1))
        else { return [] }
        let isYoung =
            first.row.fate != .counted && first.row.readAt > Date().milliseconds - Self.purgedAgeMin
        // Without any row left, the ids could begin again below the window, which only a purged row reveals.
        let mayForget = table.isTimed || start == 0 || survey.remaining != nil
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
        var survey = try await survey(findings)
        let lost = try await hideFiltered(among: survey.gone, &survey, &findings)
        findings.lost = lost.filter { $0.row.fate != .purged }.map(\.row.values)
        forget(lost, keeping: survey.last, &findings)
        findings.batch.records.merge(cursor.takeChanges()) { $1 }
        // The ids may have fallen below the window, where nothing tells the new rows from the old.
        return table.isTimed || start == 0 || survey.remaining != nil
    }

    private mutating func forget(
        _ rows: [Watched],
        keeping last: Int64?,
        _ findings: inout Findings
    ) {
        for one in rows { findings.batch.records.updateValue(nil, forKey: one.name) }
        // The database may give the ids at the end to other rows.
        guard !table.isTimed, rows.last?.position == cursor.last else { return }
        cursor.move(to: last ?? start - 1)
    }

    /// Counts the receipts to which rows belong; without a number, only a shared time joins two rows.
    func receipts(in rows: [Watched]) -> Int {
        let names = rows.map { name, _, row in
            let values = row.values
            return values[columns.document] ?? values[columns.time] ?? name
        }
        return Set(names).count
    }
}

extension MovementReader.Survey {
    fileprivate var gone: [MovementReader.Watched] {
        changes.filter { $0.kind == .gone }.map(\.old)
    }
}
