package import Ledger

/// Pages of history, each from one read transaction: its cost is that of the page, and a look into each
/// part of the journal's index that may hold rows of it.
extension DatabaseReader {
    /// A page, and the position that it is as of.
    package func history(
        _ query: HistoryQuery
    ) throws(LedgerQueryError) -> (page: HistoryPage, position: Position) {
        guard (1...HistoryQuery.pageSizeMax).contains(query.pageSize) else {
            throw .malformed(
                field: "page_size",
                reason: "must be 1 to \(HistoryQuery.pageSizeMax)"
            )
        }
        return try asking { reader in
            let header = try reader.header().ledger
            let page = try reader.page(query, through: header.journalSequence)
            return (page, header.position)
        }
    }

    private func page(
        _ query: HistoryQuery,
        through last: UInt64
    ) throws -> HistoryPage {
        let fingerprint = query.fingerprint
        let isBackwards = query.order == .newestFirst
        var bounds = try bounds(from: query.from, until: query.until, through: last)
        if let text = query.pageToken, let known = bounds {
            let number = try PageToken.number(text, fingerprint)
            bounds =
                isBackwards
                ? Self.range(known.lowerBound, min(known.upperBound, number))
                : Self.range(max(known.lowerBound, number), known.upperBound)
        }
        guard let bounds else { return HistoryPage(entries: [], nextPageToken: nil) }
        let range = try traceRange(query.subject)
        let sequences = try sequences(
            range,
            in: bounds,
            newestFirst: isBackwards,
            limit: query.pageSize + 1
        )
        var entries: [HistoryEntry] = []
        var room = JournalPageBudget(rows: query.pageSize)
        for (index, sequence) in sequences.enumerated() {
            guard index < query.pageSize, !room.isFull else {
                let token = PageToken(fingerprint: fingerprint, number: sequence)
                return HistoryPage(entries: entries, nextPageToken: token.text)
            }
            let entry = try self.entry(try anyRow(sequence))
            // Two names may have one hash.
            guard entry.row.concerns(query.subject, entry.movements) else { continue }
            room.take(entry.row)
            entries.append(entry)
        }
        return HistoryPage(entries: entries, nextPageToken: nil)
    }

    private static func range(_ first: UInt64, _ last: UInt64) -> ClosedRange<UInt64>? {
        first <= last ? first...last : nil
    }

    private func traceRange(
        _ subject: HistoryQuery.Subject
    ) throws -> IndexTermRange? {
        switch subject {
        case .all: return nil
        case .item(let sku): return IndexTermRange(try knownItem(sku))
        case .location(let id): return IndexTermRange(IndexTerm(try knownLocation(id)))
        case .level(let sku, let id):
            let key = LevelKey(location: try knownLocation(id), item: try knownItem(sku))
            return IndexTermRange(IndexTerm(key))
        case .reservation(let id): return IndexTermRange(IndexTerm(hash: hasher.hash(id)))
        case .document(let id): return IndexTermRange(IndexTerm(hash: hasher.hash(id)))
        case .request(let id): return IndexTermRange(IndexTerm(hash: hasher.hash(id)))
        case .sale(let id): return IndexTermRange(IndexTerm(hash: hasher.hash(id)))
        case .transfer(let id): return IndexTermRange(IndexTerm(hash: hasher.hash(id)))
        }
    }

    func knownItem(_ sku: SKU) throws -> ItemKey {
        guard let key = try itemKey(sku) else { throw LedgerQueryError.itemNotFound(sku) }
        return key
    }

    func knownLocation(_ id: LocationID) throws -> LocationKey {
        guard let key = try locationKey(id) else { throw LedgerQueryError.locationNotFound(id) }
        return key
    }
}

extension DatabaseReader {
    /// Answers a question within one read transaction.
    func asking<R>(_ body: (DatabaseReader) throws -> R) throws(LedgerQueryError) -> R {
        var result: Result<R, any Error>?
        do {
            try snapshot { (reader) throws(DatabaseError) in
                result = Result { try body(reader) }
            }
            guard let result else { preconditionFailure("a snapshot runs what it is given") }
            return try result.get()
        } catch let error as LedgerQueryError {
            throw error
        } catch let error as DatabaseError {
            throw .store(error)
        } catch {
            preconditionFailure("a question fails by itself, or by the store")
        }
    }
}
