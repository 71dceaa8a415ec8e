import JSON
import ProcessSupport
import SystemPackage
package import Tabular

/// Shows a file's first rows and how its columns are matched, so that a user can correct the matches.
package enum FilePreview {
    private static let rowsMax = 10
    private static let cellLengthMax = 200

    /// Writes the preview as JSON, replacing the file at `path` atomically.
    package static func write<Rows: RowMapping>(
        _ input: some TableInput,
        as rows: Rows.Type,
        _ options: FileOptions,
        to path: String
    ) throws {
        let text = try json(input, as: rows, options).rendered + "\n"
        let file = try AtomicFile(path)
        try file.descriptor.writeAll(text.utf8)
        try file.finish()
    }

    static func json<Rows: RowMapping>(
        _ input: some TableInput,
        as rows: Rows.Type,
        _ options: FileOptions
    ) throws -> JSONValue {
        let map = options.columns
        let export = try? ExportColumns.find(in: input, of: rows, map)
        let shape = export == nil ? try? FileShape(of: input, as: rows, options) : nil
        let found = try? shape?.found ?? HeaderSearch.find(in: input, of: rows, map: map)
        var texts: [String] = []
        var cells: [JSONValue] = []
        if let (separator, line) = try export.map({ ($0.separator, $0.line) })
            ?? found.map({ ($0.separator, $0.line) })
            ?? HeaderSearch.guess(in: input, of: rows, map: map)
        {
            var reader = try input.reader(separator: separator)
            var row = TableRow()
            while cells.count < rowsMax, try reader.next(&row) {
                guard row.line >= line, row.problem == nil, !row.isBlank else { continue }
                let values = (0..<row.count).map(row.trimmed)
                if row.line == line {
                    texts = values
                } else {
                    cells.append(.array(values.map { .string(String($0.prefix(cellLengthMax))) }))
                }
            }
        }
        // If the matches contradict each other, only the user's own are shown.
        let names =
            export?.names ?? shape?.ownNames ?? (try? TableHeader.names(texts, of: rows, map))
            ?? texts.map(map.meaning)
        return [
            "fields": .array(
                rows.columns.filter(\.isRead).map {
                    ["name": .string($0.name), "required": .bool($0.isRequired && export == nil)]
                }
            ),
            "prefix": .text(rows.prefix),
            "columns": .array(
                zip(texts, names).map {
                    ["name": .string($0), "field": .text($1 == "" ? nil : $1)]
                }
            ),
            "rows": .array(cells),
        ]
    }
}
