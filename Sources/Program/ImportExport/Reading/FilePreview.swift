import JSON
import Ledger
import ProcessSupport
import SystemPackage
package import Tabular

/// Shows a file's first rows and how its columns are matched, so that a user can correct the matches.
package enum FilePreview {
    /// The reason why the values of a column are not imported, unless the user has chosen that.
    private enum Disuse: String {
        case unknown
        /// Another column was matched to the same field.
        case outranked
        /// Exports have the column for their readers.
        case shown
        /// The column has costs, which a stock file may have only for a delivery.
        case notDelivery
    }

    /// Where a file's header is, and the standard name of each of its columns.
    private struct Match {
        var separator: UInt8
        var line: Int
        var names: [String?]
        /// Whether the file is another system's export, which needs none of the required columns.
        var isExport = false
    }

    private static let rowsMax = 10
    private static let cellLengthMax = 200

    /// Writes the preview as JSON, replacing the file at `path` atomically.
    package static func write<Rows: RowMapping>(
        _ input: some TableInput,
        as rows: Rows.Type,
        _ options: FileOptions,
        to path: String
    ) throws {
        var match: Match?
        if let export = try? ExportColumns.find(in: input, of: rows, options.columns) {
            match = Match(
                separator: export.separator,
                line: export.line,
                names: export.names,
                isExport: true
            )
        } else if let shape = try? FileShape(of: input, as: rows, options) {
            match = Match(
                separator: shape.found.separator,
                line: shape.found.line,
                names: shape.ownNames
            )
        }
        try write(json(input, as: rows, options.columns, match), to: path)
    }

    /// Writes the preview of a products file; `options` must have the ledger's locations.
    static func writeProducts(
        _ input: some TableInput,
        _ options: FileOptions,
        to path: String
    ) throws {
        var match: Match?
        if let export = try? ProductExport(input, options.columns) {
            let items = export.items
            match = Match(
                separator: items.separator,
                line: items.line,
                names: export.names,
                isExport: true
            )
        } else if let found = try? SheetColumns(of: input, options.columns, options.locations ?? [])
            .found
        {
            match = Match(separator: found.separator, line: found.line, names: found.header.names)
        }
        try write(json(input, as: ProductColumns.self, options.columns, match), to: path)
    }

    private static func write(_ json: JSONValue, to path: String) throws {
        let file = try AtomicFile(path)
        try file.descriptor.writeAll((json.rendered + "\n").utf8)
        try file.finish()
    }

    /// Returns the preview; without a `match`, it shows the row that most resembles a header.
    private static func json<Kind: TableKind>(
        _ input: some TableInput,
        as kind: Kind.Type,
        _ map: ColumnMap,
        _ match: Match?
    ) throws -> JSONValue {
        var texts: [String] = []
        var cells: [JSONValue] = []
        if let (separator, line) = try match.map({ ($0.separator, $0.line) })
            ?? HeaderSearch.guess(in: input, of: kind, map: map)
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
            match?.names ?? (try? TableHeader.names(texts, of: kind, map)) ?? texts.map(map.meaning)
        return [
            "fields": .array(
                kind.columns.filter(\.isRead).map { column in
                    let isRequired = column.isRequired && match?.isExport != true
                    return ["name": .string(column.name), "required": .bool(isRequired)]
                }
            ),
            "prefix": .text(kind.prefix),
            "columns": .array(
                zip(texts, names).map { text, name in
                    let disuse =
                        map.meaning(of: text) == nil ? disuse(text, name, among: names, kind) : nil
                    let field = name == "" || disuse == .notDelivery ? nil : name
                    return [
                        "name": .string(text), "field": .text(field),
                        "unused": .text(disuse?.rawValue),
                    ]
                }
            ),
            "rows": .array(cells),
        ]
    }

    private static func disuse<Kind: TableKind>(
        _ text: String,
        _ name: String?,
        among names: [String?],
        _ kind: Kind.Type
    ) -> Disuse? {
        guard let name else {
            let isKnown = kind.columns.contains {
                names.contains($0.name) && kind.fit(of: text, to: $0) != nil
            }
            return isKnown ? .outranked : .unknown
        }
        if kind.kind == StockRows.kind, ReceiptCosts.costs.contains(name),
            !names.contains("receive")
        {
            return .notDelivery
        }
        return kind.columns.contains { $0.name == name && !$0.isRead } ? .shown : nil
    }
}
