package import Ledger
package import LedgerDatabase
import SQLiteSupport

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
        let (sequences, unread) = try candidates(query, in: bounds)
        var entries: [HistoryEntry] = []
        var budget = JournalPageBudget(rows: query.pageSize)
        for (index, sequence) in sequences.enumerated() {
            guard index < query.pageSize, !budget.isFull else {
                let token = PageToken(fingerprint: fingerprint, number: sequence)
                return HistoryPage(entries: entries, nextPageToken: token.text)
            }
            let row = try reader.anyRow(sequence)
            guard query.kinds?.contains(row.kind) ?? true else { continue }
            let entry = try reader.entry(row)
            // The index stores hashes, so skip rows that match only by a collision.
            guard entry.row.concerns(query.subject, entry.movements) else { continue }
            budget.take(entry.row)
            entries.append(entry)
        }
        let token = unread.map { PageToken(fingerprint: fingerprint, number: $0).text }
        return HistoryPage(entries: entries, nextPageToken: token)
    }

    /// The number of rows that one page searches by their kind, which has no index.
    private static let scannedRowsMax: UInt64 = 100_000

    /// Returns the rows to examine in the query's order, and the row at which to go on if they don't fill the page.
    private func candidates(
        _ query: HistoryQuery,
        in bounds: ClosedRange<UInt64>
    ) throws -> (sequences: [UInt64], unread: UInt64?) {
        let cut = try reader.rows.cut().sequence
        let isBackwards = query.order == .newestFirst
        // Only the database's rows can be searched by kind without decoding them.
        guard let kinds = query.kinds, query.subject == .all, isBackwards, bounds.upperBound > cut
        else {
            let range = try termRange(query.subject)
            return (
                try reader.sequences(
                    range,
                    in: bounds,
                    newestFirst: isBackwards,
                    limit: query.pageSize + 1
                ), nil
            )
        }
        let last = bounds.upperBound
        let first = max(bounds.lowerBound, cut + 1, last - min(last, Self.scannedRowsMax))
        let statement = try reader.prepare(
            """
            SELECT sequence FROM journal WHERE sequence BETWEEN ?1 AND ?2 AND (?3 >> kind) & 1
            ORDER BY sequence DESC LIMIT ?4
            """
        )
        let mask = kinds.reduce(Int64(0)) { $0 | 1 << Int64($1.rawValue) }
        let sequences = try statement.bind(values: first, last, mask, query.pageSize + 1).keys()
        return (sequences, first > bounds.lowerBound ? first - 1 : nil)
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
