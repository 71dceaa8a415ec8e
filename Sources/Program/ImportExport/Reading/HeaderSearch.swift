import ProcessSupport
import Tabular

/// Finds the row that names the columns, below titles and export dates, and what stands between fields.
enum HeaderSearch {
    struct Found: Sendable {
        var separator: UInt8
        /// The line on which the names stand.
        var line: Int
        var header: TableHeader
    }

    /// Rows that may stand above the names.
    private static let rowsMax = 30

    static func find<Rows: RowMapping>(
        in input: some TableInput,
        of rows: Rows.Type,
        map: ColumnMap
    ) throws -> Found {
        /// The row that most names were found in, if no row has all that are needed.
        var nearest: (score: Int, error: FileError)?
        var best: (score: Int, found: Found)?
        for separator in input.separators {
            var reader = try input.reader(separator: separator, encoding: nil)
            var row = TableRow()
            var rowsChecked = 0
            while rowsChecked < rowsMax, try reader.next(&row) {
                guard !row.isBlank else { continue }
                rowsChecked += 1
                let score = score(row, of: rows, map)
                do throws(FileError) {
                    let header = try TableHeader(row, of: rows, map: map)
                    if score > best?.score ?? 0 {
                        best = (score, Found(separator: separator, line: row.line, header: header))
                    }
                    break
                } catch {
                    if score > nearest?.score ?? -1 { nearest = (score, error) }
                }
            }
        }
        if let best { return best.found }
        let cause =
            nearest?.error.description ?? "the file is empty; its first line must name the columns"
        // The notes name the sheet that was read, which may be only a cover.
        throw FileError(([cause] + input.notes).joined(separator: "; "))
    }

    /// How many of the row's fields are names of columns.
    private static func score<Rows: RowMapping>(
        _ row: TableRow,
        of rows: Rows.Type,
        _ map: ColumnMap
    ) -> Int {
        guard row.problem == nil else { return 0 }
        let known = Set(
            rows.columns.flatMap { [ColumnName.simplified($0.name)] + $0.alsoCalled }
        )
        return (0..<row.count).count { index in
            let text = row.trimmed(index)
            return known.contains(ColumnName.simplified(text)) || map.meaning(of: text) != nil
                || rows.prefix.map { text.lowercased().hasPrefix($0) } == true
        }
    }
}
