package import Ledger
package import LedgerDatabase
import SQLiteSupport

/// Lists whole tables of the ledger page by page, for exports.
package struct TableLister {
    let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// Returns a page of a table, and the log position at which it was read.
    package func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?
    ) throws(LedgerQueryError) -> (list: LedgerTablePage, position: Position) {
        try LedgerQueryError.checkPageSize(pageSize, max: HistoryQuery.pageSizeMax)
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
            let (rows, next) = try StoreLister(reader).levels(at: nil, from: first, limit)
            return (.levels(rows), next)
        case .offers:
            let (rows, next) = try StoreLister(reader).offers(at: nil, from: first, limit)
            return (.offers(rows), next)
        case .reservations:
            let (found, next) = try documents(.reservations, from: first, limit, header)
            let rows = found.compactMap { if case .reservation(let row) = $0 { row } else { nil } }
            return (.reservations(try rows.map(reader.withRecipient)), next)
        case .transfers:
            let (found, next) = try documents(.transfers, from: first, limit, header)
            let rows = found.compactMap { if case .transfer(let row) = $0 { row } else { nil } }
            return (.transfers(rows), next)
        }
    }

    /// Returns the time at which the agent of each of these locations was last seen.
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
        statement.bind(values: min(first, UInt64(Int64.max)), limit + 1)
        var rows: [Location] = []
        while try statement.step() {
            guard rows.count < limit else { return (rows, statement.unsigned(7)) }
            rows.append(try LocationColumns.location(statement, reader.rows.locationFields))
        }
        return (rows, nil)
    }
}
