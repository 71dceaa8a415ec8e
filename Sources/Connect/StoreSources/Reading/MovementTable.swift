import ODBC

/// Reads a table of movements by its cursor.
struct MovementTable<Database: SQLDatabase> {
    typealias Row = (id: Int64, row: SourceRow)

    /// The number of ids before the table's end in which the first load looks for open transactions.
    static var openIDsMax: Int64 { 10_000 }
    /// The number of rows at which a poll stops, so that a backlog is booked in parts.
    static var rowsPerPoll: Int { 1_000 }

    let mapping: Mapping<MovementColumns>
    let database: Database

    /// Returns the first rows with these ids, as many as the query's own limit allows.
    func rows(_ ids: ClosedRange<Int64>) async throws -> [Row] {
        let column = mapping.columns.key[0]
        var next = ids.lowerBound
        return try await mapping.rows(in: database, [.integer(next), .integer(ids.upperBound)]).map
        { row in
            guard let id = row[column].flatMap({ Int64($0) }), id >= next, id <= ids.upperBound
            else {
                throw SourceError(
                    """
                    the query for movements must return each whole number in \(column) once, in order and between its \
                    two parameters, but it returned \(row[column] ?? "NULL") where \(next) or more was due
                    """
                )
            }
            next = id + 1
            return (id, row)
        }
    }

    /// Returns a cursor at the table's end, and the newest rows.
    func end(now: Int64) async throws -> (cursor: Cursor, newest: [SourceRow]) {
        // A binary search, because reading years of history would keep the snapshot open for minutes.
        var (low, high): (Int64, Int64) = (-1, Cursor.idMax - 1)
        while low < high {
            let middle = high - (high - low) / 2
            if let id = try await rows(middle...high).last?.id {
                low = id
            } else {
                high = middle - 1
            }
        }
        var cursor = Cursor(after: max(-1, low - Self.openIDsMax))
        var newest: [SourceRow] = []
        while cursor.last < low {
            let page = try await next(&cursor, now: now)
            guard !page.isEmpty else { break }
            newest = (newest + page).suffix(20)
        }
        return (cursor, newest)
    }

    /// Returns the rows that are new since the cursor, and whether there are no others.
    func poll(_ cursor: inout Cursor, now: Int64) async throws -> (rows: [SourceRow], isAll: Bool) {
        let (last, fingerprint) = (cursor.last, cursor.fingerprint)
        var found: [SourceRow] = []
        for gap in cursor.dueGaps() where found.count < Self.rowsPerPoll {
            let late = try await rows(gap.ids)
            cursor.fill(gap, with: late.map(\.id), now: now)
            found += late.map(\.row)
        }
        // The query's limit may have cut off further rows of a gap.
        let hadLateRows = !found.isEmpty
        var isAtEnd = false
        while !isAtEnd, found.count < Self.rowsPerPoll {
            let page = try await next(&cursor, now: now)
            found += page
            isAtEnd = page.isEmpty
        }
        // This comes last, so that it also covers a restore in the middle of the poll.
        if let fingerprint { try await checkRow(last, has: fingerprint) }
        return (found, isAtEnd && !hadLateRows)
    }

    private func next(_ cursor: inout Cursor, now: Int64) async throws -> [SourceRow] {
        guard cursor.last < Cursor.idMax else { return [] }
        let page = try await rows(cursor.last + 1...Cursor.idMax)
        for (id, row) in page {
            cursor.advance(to: id, fingerprint: mapping.columns.fingerprint(row), now: now)
        }
        return page.map(\.row)
    }

    /// Checks that the last row that was booked is still there, unless it was purged together with all older rows.
    private func checkRow(_ id: Int64, has fingerprint: String) async throws {
        if let row = try await rows(id...id).first?.row {
            guard mapping.columns.fingerprint(row) != fingerprint else { return }
            throw SourceRestored(evidence: "movement \(id) differs from the one that was booked")
        }
        guard try await !rows(0...id).isEmpty else { return }
        throw SourceRestored(
            evidence: "movement \(id) was booked and is gone, but older ones remain"
        )
    }
}
