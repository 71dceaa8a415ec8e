import Foundation
import ODBC

/// Reads a table of movements by ranges of its cursor.
///
/// A row's *position* is its cursor: a whole number of its own, or a time in seconds, which rows may share.
struct MovementTable<Database: SQLDatabase> {
    struct Row {
        let position: Int64
        /// The name of the record by which the row is remembered.
        let name: String
        let values: SourceRow
    }

    /// All rows in a range of positions, in order.
    struct Page {
        let positions: ClosedRange<Int64>
        let rows: [Row]
    }

    /// The number of rows at which a page ends, so that a backlog is booked in parts.
    static var rowsPerPage: Int { 1_000 }
    /// The first second of 2079, the last year that every database's types for time can hold.
    private static var timeMax: Int64 { 3_439_756_800 }
    private static var hour: Int64 { 3_600 }

    let mapping: Mapping<MovementColumns>
    let database: Database
    /// What the store's clock shows; later times are read in one slice.
    var clock = Int64(Date().timeIntervalSince1970)

    var isTimed: Bool { mapping.columns.hasTimeCursor }
    var positionMax: Int64 { isTimed ? Self.timeMax : Cursor.idMax }

    /// Returns the first page of a range.
    func page(_ positions: ClosedRange<Int64>) async throws -> Page {
        var (rows, next, width) = ([Row](), positions.lowerBound, Self.hour)
        while next <= positions.upperBound, rows.count < Self.rowsPerPage {
            var last = positions.upperBound
            if isTimed, next + width < clock { last = min(last, next + width) }
            let found = try await self.rows(next...last)
            rows += found
            width = found.isEmpty && isTimed ? width * 2 : Self.hour
            // The limit of a query by number may have cut off further rows.
            next = (isTimed ? last : found.last?.position ?? last) + 1
        }
        return Page(positions: positions.lowerBound...next - 1, rows: rows)
    }

    /// Whether the table has a row before a position.
    func hasRow(before position: Int64) async throws -> Bool {
        var (end, width) = (position, Self.hour)
        while end > 0 {
            let start = isTimed ? max(0, end - width) : 0
            if try await !rows(start...end - 1).isEmpty { return true }
            (end, width) = (start, width * 2)
        }
        return false
    }

    /// Returns the highest number in the cursor, or -1 if the table is empty.
    func lastID() async throws -> Int64 {
        // A binary search, because reading years of history would keep the snapshot open for minutes.
        var (low, high): (Int64, Int64) = (-1, Cursor.idMax - 1)
        while low < high {
            let middle = high - (high - low) / 2
            if let id = try await rows(middle...high).last?.position {
                low = id
            } else {
                high = middle - 1
            }
        }
        guard low >= 0, try await rows(low...Cursor.idMax).isEmpty else { return low }
        throw SourceError(
            """
            the query for movements found row \(low), but not when its second parameter is \(Cursor.idMax): if this \
            lasts, cast both parameters to BIGINT in the query
            """
        )
    }

    /// Returns some of the newest rows.
    func sample() async throws -> [SourceRow] {
        let start = try await isTimed ? clock - mapping.columns.lookBack : lastID() - 1_000
        return try await page(max(0, start)...positionMax).rows.map(\.values)
    }

    /// Runs the query once, which for a cursor of numbers returns only as many rows as its limit allows.
    func rows(_ positions: ClosedRange<Int64>) async throws -> [Row] {
        isTimed ? try await rows(seconds: positions) : try await rows(ids: positions)
    }

    private func rows(ids: ClosedRange<Int64>) async throws -> [Row] {
        let column = mapping.columns.key[0]
        var next = ids.lowerBound
        let rows: [SourceRow]
        do {
            rows = try await mapping.rows(in: database, [.bound(next), .bound(ids.upperBound)])
        } catch let error as SourceError where error.description.contains(/SQLSTATE (42883|22)/) {
            throw SourceError(
                """
                \(error). The cursor \(column) is read as a whole number. If it is a time, add the setting key, as in: \
                key = ["id"]
                """
            )
        }
        return try rows.map { row in
            guard let id = row[column].flatMap({ Int64($0) }), id >= next, id <= ids.upperBound
            else {
                throw SourceError(
                    """
                    the query for movements must return each whole number in \(column) once, in order and between its \
                    two parameters, but it returned \(row[column] ?? "NULL") where \(next) or more was due. If the \
                    cursor is a time, add the setting key
                    """
                )
            }
            next = id + 1
            return Row(position: id, name: WatchedRow.name(at: id), values: row)
        }
    }

    private func rows(seconds: ClosedRange<Int64>) async throws -> [Row] {
        let columns = mapping.columns
        // The next second is asked for too, because times have fractions.
        let asked = seconds.lowerBound...seconds.upperBound + 1
        let bounds = [asked.lowerBound, asked.upperBound].map { SourceTime(clock: $0).text }
        var names: Set<String> = []
        var found: [Row] = []
        for row in try await mapping.rows(in: database, bounds.map(Parameter.text)) {
            let time = row[columns.cursor]
            guard let position = time.flatMap({ SourceTime($0) })?.clock, asked.contains(position)
            else {
                throw SourceError(
                    """
                    the query for movements must return times between its two parameters in \(columns.cursor ?? ""), \
                    but it returned \(time ?? "NULL") for \(bounds[0]) to \(bounds[1])
                    """
                )
            }
            let key = columns.key.map { row[$0] ?? "" }
            let name = WatchedRow.name(at: position, key: key)
            guard names.insert(name).inserted else {
                throw SourceError(
                    "several movements have the key \(key): list further columns in the setting key"
                )
            }
            guard seconds.contains(position) else { continue }
            found.append(Row(position: position, name: name, values: row))
        }
        // Fractions of a second still order a sale and its void.
        func order(_ row: Row) -> (Int64, String, String, String) {
            let values = row.values
            return (
                row.position, values[columns.cursor] ?? "", values[columns.document] ?? "", row.name
            )
        }
        return found.sorted { order($0) < order($1) }
    }
}
