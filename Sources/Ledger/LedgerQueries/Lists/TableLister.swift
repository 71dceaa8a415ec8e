package import Ledger
package import LedgerDatabase
import SQLiteSupport

/// Lists whole tables of the ledger page by page, for exports.
package struct TableLister {
    let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// A page of a table, and the position that it is as of.
    package func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?
    ) throws(LedgerQueryError) -> (list: LedgerTablePage, position: Position) {
        guard (1...HistoryQuery.pageSizeMax).contains(pageSize) else {
            throw .malformed(
                field: "page_size",
                reason: "must be 1 to \(HistoryQuery.pageSizeMax)"
            )
        }
        var hash = QueryFingerprint(kind: 2)
        hash.add(UInt64(table.rawValue))
        let fingerprint = hash.value
        return try reader.runQuery {
            let header = try reader.header().ledger
            let first = try pageToken.map { try PageToken.number($0, fingerprint) } ?? 0
            let page = try rows(table, from: first, limit: pageSize, header)
            let token = page.next.map { PageToken(fingerprint: fingerprint, number: $0).text }
            var list = LedgerTablePage(rows: page.rows, nextPageToken: token)
            list.logTime = header.logTime
            if case .locations(let locations) = page.rows {
                list.seen = try agentsSeen(locations)
            }
            return (list, header.position)
        }
    }

    private func rows(
        _ table: LedgerTable,
        from first: UInt64,
        limit: Int,
        _ header: LedgerHeader
    ) throws -> (rows: LedgerTableRows, next: UInt64?) {
        switch table {
        case .locations:
            let (rows, next) = try locations(from: first, limit: limit)
            return (.locations(rows), next)
        case .levels:
            let (rows, next) = try levels(from: first, limit: limit)
            return (.levels(rows), next)
        case .offers:
            let (rows, next) = try offers(from: first, limit: limit)
            return (.offers(rows), next)
        case .reservations:
            let (found, next) = try documents(.reservations, from: first, limit, header)
            let rows = found.compactMap { if case .reservation(let row) = $0 { row } else { nil } }
            return (.reservations(rows), next)
        case .transfers:
            let (found, next) = try documents(.transfers, from: first, limit, header)
            let rows = found.compactMap { if case .transfer(let row) = $0 { row } else { nil } }
            return (.transfers(rows), next)
        }
    }

    /// When the agents of some locations were last heard of.
    private func agentsSeen(
        _ locations: [Location]
    ) throws(DatabaseError) -> [LocationID: LogTime] {
        var seen: [LocationID: LogTime] = [:]
        for location in locations {
            guard let key = try reader.locationKey(location.id) else { continue }
            seen[location.id] = try reader.agentSeen(at: key)
        }
        return seen
    }

    private func offers(
        from first: UInt64,
        limit: Int
    ) throws(DatabaseError) -> ([Offer], UInt64?) {
        let statement = try reader.prepare(
            "SELECT key, body FROM offer WHERE key >= ?1 ORDER BY key LIMIT ?2"
        )
        statement.bind(1, min(first, UInt64(Int64.max)))
        statement.bind(2, Int64(limit) + 1)
        var page = PageRows<Offer>(limit, reader.limits)
        while try statement.step() {
            guard !page.isFull else { return (page.rows, statement.unsigned(0)) }
            page.append(try RowReader.offer(statement, 1))
        }
        return (page.rows, nil)
    }

    private func locations(
        from first: UInt64,
        limit: Int
    ) throws(DatabaseError) -> ([Location], UInt64?) {
        let statement = try reader.prepare(
            """
            SELECT \(LocationColumns.names), key FROM location WHERE key >= ?1
            ORDER BY key LIMIT ?2
            """
        )
        statement.bind(1, min(first, UInt64(Int64.max)))
        statement.bind(2, Int64(limit) + 1)
        var rows: [Location] = []
        while try statement.step() {
            guard rows.count < limit else { return (rows, statement.unsigned(7)) }
            rows.append(try LocationColumns.location(statement, reader.rows.locationFields))
        }
        return (rows, nil)
    }

    private func levels(
        from first: UInt64,
        limit: Int
    ) throws(DatabaseError) -> ([LevelView], UInt64?) {
        let statement = try reader.prepare(
            "SELECT \(LevelColumns.names), key FROM level WHERE key >= ?1 ORDER BY key LIMIT ?2"
        )
        statement.bind(1, min(first, UInt64(Int64.max)))
        statement.bind(2, Int64(limit) + 1)
        let overlay = try reader.overlay()
        var rows: [LevelView] = []
        while try statement.step() {
            let key = LevelKey(rawValue: statement.unsigned(LevelColumns.count))
            guard rows.count < limit else { return (rows, key.rawValue) }
            guard let sku = try reader.sku(key.item),
                let location = try reader.locationID(key.location)
            else {
                throw DatabaseError(.corrupt, "a level of an item or location that is not there")
            }
            let level = overlay.newest(key) ?? LevelColumns.level(statement)
            rows.append(LevelView(sku: sku, location: location, level: level))
        }
        return (rows, nil)
    }

}

extension PageToken {
    /// The number in a token of a question.
    static func number(
        _ text: String,
        _ fingerprint: UInt64
    ) throws(LedgerQueryError) -> UInt64 {
        do throws(Flaw) {
            return try PageToken(text, fingerprint: fingerprint).number
        } catch {
            throw .malformed(field: "page_token", reason: error.reason)
        }
    }
}
