import ProcessSupport
import Tabular

/// Finds a file's header row, which may be below titles or export dates, and its field separator.
enum HeaderSearch {
    struct Found: Sendable {
        var separator: UInt8
        /// The line number of the header row.
        var line: Int
        var header: TableHeader

        /// Returns a reader for the file's own rows below the header.
        func rows(of input: some TableInput, totals: TotalsRow? = nil) throws -> LineReader {
            LineReader(
                try input.reader(separator: separator),
                below: line,
                width: header.count,
                totals: totals ?? TotalsRow(header)
            )
        }
    }

    /// The maximum number of non-blank rows that are searched for the header.
    static let rowsMax = 30

    static func find<Rows: TableKind>(
        in input: some TableInput,
        of rows: Rows.Type,
        map: ColumnMap,
        needsLocation: Bool = true
    ) throws -> Found {
        /// The error of the row with the most known column names, which is reported if no row is a valid header.
        var nearest: (score: Int, error: FileError)?
        var best: (score: Int, found: Found)?
        for separator in input.separators {
            var reader = try input.reader(separator: separator)
            var row = TableRow()
            var rowsChecked = 0
            while rowsChecked < rowsMax, try reader.next(&row) {
                guard !row.isBlank else { continue }
                rowsChecked += 1
                let score = score(row, of: rows, map)
                do throws(FileError) {
                    let header = try TableHeader(
                        row,
                        of: rows,
                        map: map,
                        needsLocation: needsLocation
                    )
                    if score > best?.score ?? 0 {
                        best = (score, Found(separator: separator, line: row.line, header: header))
                    }
                    // Without a location, a title row such as `Reference: 881` can pass for a header.
                    if needsLocation { break }
                } catch {
                    if score > nearest?.score ?? -1 { nearest = (score, error) }
                }
            }
        }
        // A title row that passes for a header must not hide what is wrong with the real one.
        if let best, needsLocation || best.score >= nearest?.score ?? 0 {
            // In a list with a column for each store, headings such as `Warehouse` are stores.
            let skipped = needsLocation ? nil : TableColumn.location.name
            try ColumnChoice.check(best.found, of: rows, in: input, except: skipped)
            return best.found
        }
        let cause =
            nearest?.error.description ?? "the file is empty; its first line must name the columns"
        // Add the notes, which name the sheet that was read: it may be only a cover sheet.
        var phrases = [cause] + input.notes
        if input.encoding != .utf8 {
            phrases.append("the file was read with --encoding \(input.encoding.rawValue)")
        }
        throw FileError(phrases.joined(separator: "; "), asking: nearest?.error.questions.first)
    }

    /// Returns the row that most resembles a header, for a file in which ``find(in:of:map:)`` finds no valid one.
    static func guess<Rows: TableKind>(
        in input: some TableInput,
        of rows: Rows.Type,
        map: ColumnMap
    ) throws -> (separator: UInt8, line: Int)? {
        var best: (rank: (Int, Int), separator: UInt8, line: Int)?
        for separator in input.separators {
            var reader = try input.reader(separator: separator)
            var row = TableRow()
            var rowsChecked = 0
            while rowsChecked < rowsMax, try reader.next(&row) {
                guard !row.isBlank else { continue }
                rowsChecked += 1
                let rank = (score(row, of: rows, map), (0..<row.count).count { !row.isEmpty($0) })
                if row.problem == nil, rank > best?.rank ?? (0, 0) {
                    best = (rank, separator, row.line)
                }
            }
        }
        return best.map { ($0.separator, $0.line) }
    }

    /// Returns how many of the row's cells are known column names.
    private static func score<Rows: TableKind>(
        _ row: TableRow,
        of rows: Rows.Type,
        _ map: ColumnMap
    ) -> Int {
        guard row.problem == nil else { return 0 }
        let known = Set(rows.columns.flatMap(\.ways))
        return (0..<row.count).count { index in
            let text = row.trimmed(index)
            return ColumnName.forms(of: text).contains(where: known.contains)
                || map.meaning(of: text) != nil
                || rows.prefixes.contains(where: text.lowercased().hasPrefix)
        }
    }
}
