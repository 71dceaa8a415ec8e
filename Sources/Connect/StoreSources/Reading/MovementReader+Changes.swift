import Foundation
import Ledger

/// Decides why remembered rows have another item or price, while all else is the same.
///
/// A query joins other tables, so an edit of a product or a tax changes rows that no cashier has touched.
///
/// 1. If a comparable row of the item is unchanged, a cashier has edited the row, and it is booked again.
/// 2. If an item's rows have changed alike in several receipts, its product was edited, and they stay as they were
///    booked. Other prices that have changed at the same time stay too, because a tax concerns many items.
/// 3. Otherwise the row stays as it was booked, and the quarantine asks a person.
extension MovementReader {
    /// A remembered row that needs the other rows to be explained.
    struct Change {
        enum Kind { case gone, item, price }

        let kind: Kind
        let old: Watched
        /// The row that has the key now.
        let row: Row?
    }

    /// How the whole window differs from what is remembered.
    struct Survey {
        var changes: [Change] = []
        /// The range of the positions of the rows that are still there.
        var remaining: ClosedRange<Int64>?
        /// The highest ``rank(of:_:)`` among those rows.
        var newest: Int64 = 0
        /// The highest position that stays remembered.
        var last: Int64?
        /// By item with remaining rows, and by price: the millisecond at which the first unchanged row was read.
        var unchanged: [SKU?: [Int64?: Int64]] = [:]
    }

    private struct Group: Hashable {
        let item: SKU?
        let newItem: SKU?
    }

    func item(of row: SourceRow, _ findings: Findings) -> SKU? {
        (try? row.sku(columns.sku)).map(findings.names.first)
    }

    /// Orders rows by age.
    ///
    /// A row with a date in the future is as old as its reading.
    func rank(of one: Watched, _ findings: Findings) -> Int64 {
        guard table.isTimed else { return one.position }
        let readAt = Date(timeIntervalSince1970: Double(one.row.readAt / 1_000))
        return min(one.position, SourceTime(readAt, in: findings.zone).clock)
    }

    func changes(of watched: [Watched], in rows: [Row], _ findings: Findings) -> [Change] {
        let present = Dictionary(rows.map { ($0.name, $0) }) { $1 }
        return watched.compactMap { one in
            let row = present[one.name]
            return change(from: one.row, to: row?.values, findings).map {
                Change(kind: $0, old: one, row: row)
            }
        }
    }

    /// Returns nil for a row that is unchanged or plainly edited; a row is also gone if another has taken its key.
    private func change(
        from old: WatchedRow,
        to row: SourceRow?,
        _ findings: Findings
    ) -> Change.Kind? {
        guard let row else { return old.isHidden ? nil : .gone }
        guard old.settings == settings, old.content != WatchedRow.content(of: row) else {
            return nil
        }
        let values = old.values
        func differs(_ names: String?...) -> Bool { names.contains { values[$0] != row[$0] } }
        guard !differs(columns.document, columns.time) else { return .gone }
        // A row in the quarantine may have had its item corrected.
        guard old.fate != .quarantined, old.fate != .dismissed else { return nil }
        let isOtherItem = item(of: values, findings) != item(of: row, findings)
        guard old.fate != .purged, !differs(columns.quantity, columns.kind, columns.order) else {
            return isOtherItem && row[columns.time] == nil ? .gone : nil
        }
        return isOtherItem ? .item : amount(of: values) != amount(of: row) ? .price : nil
    }

    private func amount(of row: SourceRow) -> Int64? { columns.amount(of: row, currency: currency) }

    /// Reads the whole window, and returns its changes in order.
    func survey(_ findings: Findings) async throws -> Survey {
        var (survey, next) = (Survey(), start)
        func noteRemaining(_ one: Watched) {
            let range = survey.remaining ?? one.position...one.position
            survey.remaining =
                min(range.lowerBound, one.position)...max(range.upperBound, one.position)
            survey.newest = max(survey.newest, rank(of: one, findings))
            survey.last = max(survey.last ?? 0, one.position)
        }
        let end = table.isTimed ? table.positionMax : cursor.last
        while next <= end {
            let page = try await table.page(next...end)
            let known = try await watched(page.positions, findings)
            let changes = changes(of: known, in: page.rows, findings)
            let doubtful = Set(changes.filter { $0.kind != .price }.map(\.old.name))
            let present = Dictionary(page.rows.map { ($0.name, $0.values) }) { $1 }
            for one in known where !doubtful.contains(one.name) {
                survey.last = one.position
                guard let row = present[one.name] else { continue }
                noteRemaining(one)
                let item = item(of: row, findings)
                var prices = survey.unchanged.removeValue(forKey: item) ?? [:]
                if one.row.content == WatchedRow.content(of: row) {
                    let price = amount(of: row)
                    prices[price] = min(prices[price] ?? .max, one.row.readAt)
                }
                survey.unchanged[item] = prices
            }
            survey.changes += changes
            next = page.positions.upperBound + 1
        }
        // Without a time, the newest rows may be other movements, to which a restored table has given the same ids.
        let (shared, last) = (
            sharedGroups(in: survey, findings), survey.remaining?.upperBound ?? -1
        )
        for (index, change) in survey.changes.enumerated() where change.kind == .item {
            if change.row?.values[columns.time] == nil, change.old.position > last,
                !shared.contains(group(of: change, findings))
            {
                survey.changes[index] = Change(kind: .gone, old: change.old, row: change.row)
            } else {
                noteRemaining(change.old)
            }
        }
        return survey
    }

    private func group(of change: Change, _ findings: Findings) -> Group {
        Group(
            item: item(of: change.old.row.values, findings),
            newItem: change.row.flatMap { item(of: $0.values, findings) }
        )
    }

    /// Applies rule 1, for which a row is comparable if an edit of the product would have changed it too.
    private func isCashiersEdit(_ change: Change, _ survey: Survey, _ findings: Findings) -> Bool {
        let values = change.old.row.values
        let unchanged = survey.unchanged[item(of: values, findings)] ?? [:]
        guard change.kind == .price else { return !unchanged.isEmpty }
        // A later row with another price may have been read after the edit.
        return unchanged.contains { price, readAt in
            price ?? 0 != 0 && (price == amount(of: values) || readAt < change.old.row.readAt)
        }
    }

    private func unexplained(in survey: Survey, _ findings: Findings) -> [Change] {
        survey.changes.filter { $0.kind != .gone && !isCashiersEdit($0, survey, findings) }
    }

    /// Rule 2.
    private func sharedGroups(in survey: Survey, _ findings: Findings) -> Set<Group> {
        let groups = Dictionary(grouping: unexplained(in: survey, findings)) {
            group(of: $0, findings)
        }
        return Set(groups.filter { receipts(in: $0.value.map(\.old)) > 1 }.keys)
    }

    /// Keeps the changed rows that aren't clearly a cashier's edits, and returns false if there are none.
    func keepChangedRows(of survey: Survey, _ findings: inout Findings) -> Bool {
        let (changes, shared) = (
            unexplained(in: survey, findings), sharedGroups(in: survey, findings)
        )
        let arePricesShared = shared.contains { $0.item == $0.newItem }
        for change in changes {
            guard let row = change.row else { continue }
            let (old, isItem) = (change.old.row, change.kind == .item)
            let isShared = isItem ? shared.contains(group(of: change, findings)) : arePricesShared
            keep(row, as: old, movesItem: isItem && isShared, &findings)
            if isItem, let before = try? old.values.sku(columns.sku),
                let sku = try? row.values.sku(columns.sku)
            {
                // This has the products read, which may show that only the code has changed.
                findings.named.insert(sku)
                let codes = CodeChange(old: before, new: sku)
                if isShared, !findings.codeChanges.contains(codes) {
                    findings.codeChanges.append(codes)
                }
            }
            if row.values == old.booked {
                findings.resolved.insert(WatchedRow.questionID(row.name))
            } else if isShared || !isItem && old.fate == .counted {
                findings.keptRows += 1
            } else {
                findings.quarantined.append(question(about: row, old, isItem: isItem))
            }
        }
        return !changes.isEmpty
    }

    /// Rule 3.
    private func question(about row: Row, _ old: WatchedRow, isItem: Bool) -> QuarantinedRow {
        let column = isItem ? columns.sku : columns.price
        // With products, the new code has become an item by now, so no other can be renamed to it.
        let rename = isItem && source.products == nil ? ", and run estoque item rename" : ""
        return QuarantinedRow(
            section: MovementColumns.section,
            values: row.values.values,
            reason: """
                the row was booked with the \(column ?? "") \(old.booked[column] ?? "NULL"). If a cashier has edited it, \
                retry it. If the product has changed, dismiss it\(rename)
                """,
            watched: row.name,
            subject: WatchedRow.questionID(row.name)
        )
    }
}
