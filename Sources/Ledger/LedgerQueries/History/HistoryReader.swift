package import Ledger
package import LedgerDatabase

/// Answers queries about the past: the journal rows that concern a subject, and stock levels at an earlier moment.
///
/// Each page is read in one transaction. It costs its rows plus one lookup in each relevant segment of the journal index.
package struct HistoryReader {
    let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// Returns a page of history, and the log position at which it was read.
    package func history(
        _ query: HistoryQuery
    ) throws(LedgerQueryError) -> (page: HistoryPage, position: Position) {
        try LedgerQueryError.checkPageSize(query.pageSize, max: HistoryQuery.pageSizeMax)
        return try reader.runQuery {
            let header = try reader.header().ledger
            let page = try page(query, through: header.journalSequence)
            return (page, header.position)
        }
    }

    private func page(
        _ query: HistoryQuery,
        through last: UInt64
    ) throws -> HistoryPage {
        let fingerprint = query.fingerprint
        let isBackwards = query.order == .newestFirst
        var bounds = try reader.bounds(from: query.from, until: query.until, through: last)
        if let text = query.pageToken, let known = bounds {
            let number = try PageToken.number(text, fingerprint)
            bounds =
                isBackwards
                ? Self.range(known.lowerBound, min(known.upperBound, number))
                : Self.range(max(known.lowerBound, number), known.upperBound)
        }
        guard let bounds else { return HistoryPage(entries: [], nextPageToken: nil) }
        let range = try termRange(query.subject)
        let sequences = try reader.sequences(
            range,
            in: bounds,
            newestFirst: isBackwards,
            limit: query.pageSize + 1
        )
        var entries: [HistoryEntry] = []
        var budget = JournalPageBudget(rows: query.pageSize)
        for (index, sequence) in sequences.enumerated() {
            guard index < query.pageSize, !budget.isFull else {
                let token = PageToken(fingerprint: fingerprint, number: sequence)
                return HistoryPage(entries: entries, nextPageToken: token.text)
            }
            let entry = try reader.entry(try reader.anyRow(sequence))
            // The index stores hashes, so skip rows that match only by a collision.
            guard entry.row.concerns(query.subject, entry.movements) else { continue }
            budget.take(entry.row)
            entries.append(entry)
        }
        return HistoryPage(entries: entries, nextPageToken: nil)
    }

    private static func range(_ first: UInt64, _ last: UInt64) -> ClosedRange<UInt64>? {
        first <= last ? first...last : nil
    }

    private func termRange(
        _ subject: HistoryQuery.Subject
    ) throws -> IndexTermRange? {
        switch subject {
        case .all: return nil
        case .item(let sku): return IndexTermRange(try reader.knownItem(sku))
        case .location(let id): return IndexTermRange(IndexTerm(try reader.knownLocation(id)))
        case .level(let sku, let id):
            let key = LevelKey(
                location: try reader.knownLocation(id),
                item: try reader.knownItem(sku)
            )
            return IndexTermRange(IndexTerm(key))
        case .reservation(let id): return IndexTermRange(IndexTerm(hash: reader.hasher.hash(id)))
        case .document(let id): return IndexTermRange(IndexTerm(hash: reader.hasher.hash(id)))
        case .request(let id): return IndexTermRange(IndexTerm(hash: reader.hasher.hash(id)))
        case .sale(let id): return IndexTermRange(IndexTerm(hash: reader.hasher.hash(id)))
        case .transfer(let id): return IndexTermRange(IndexTerm(hash: reader.hasher.hash(id)))
        }
    }

}
