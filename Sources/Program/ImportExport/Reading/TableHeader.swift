import Foundation
import ProcessSupport
import Tabular

/// A file's header row, with each of its columns matched to a standard column.
package struct TableHeader: Sendable {
    /// The standard name of each column, or nil for a column that isn't recognized.
    private(set) var names: [String?]
    /// The column names as the file writes them.
    let texts: [String]
    /// The reason for each column that was recognized but is left out, by its index.
    private var reasons: [Int: String] = [:]

    /// The columns that were matched by a synonym, and not by their standard name or the user's mapping.
    private var guessed: Set<Int> = []
    /// The columns that the user has mapped, also to nothing.
    private var mapped: Set<Int> = []

    /// Creates the header of the lines that a layout makes; `guessed` has indexes of `columns`.
    init(_ columns: [(text: String, name: String)], guessed: Set<Int> = []) {
        texts = columns.map(\.text)
        names = columns.map(\.name)
        self.guessed = guessed
    }

    /// Matches each column by the user's mapping, or else by its standard name, or else by a synonym.
    init<Rows: TableKind>(
        _ row: TableRow,
        of rows: Rows.Type,
        map: ColumnMap = ColumnMap(),
        needsLocation: Bool = true
    ) throws(FileError) {
        if let problem = row.problem {
            throw FileError("line \(row.line), which must name the columns: \(problem)")
        }
        texts = (0..<row.count).map(row.trimmed)
        names = try Self.names(texts, of: rows, map)
        for (index, text) in texts.enumerated() {
            guard map.meaning(of: text) == nil else {
                mapped.insert(index)
                continue
            }
            guard let name = names[index],
                ColumnName.simplified(name) != ColumnName.simplified(text)
            else { continue }
            guessed.insert(index)
        }
        for column in rows.columns where column.isRequired && !names.contains(column.name) {
            let isLocation = column.name == TableColumn.location.name
            guard needsLocation || !isLocation, !map.givenByOption.contains(column.name) else {
                continue
            }
            let isSupplier = column.name == "supplier" && rows.kind != SupplierRows.kind
            let others =
                isLocation && ListKind(rawValue: rows.kind) != nil
                ? "For one location's list, add --at LOCATION; for a column for each store, add --per-store. "
                : isSupplier ? "For one supplier's list, add --supplier NAME. " : ""
            // Users follow the hint blindly, so name a column only if exactly one resembles the missing one.
            let alike = unused.filter {
                $0.split { !$0.isLetter }.contains { $0.lowercased() == column.name.lowercased() }
            }
            let hint = alike.count == 1 ? Printable.text(alike[0]) : "COLUMN"
            throw FileError(
                """
                the column \(column.name) is missing; the file has \(Self.list(texts)). \(others)If it has another \
                name there, add: --map "\(hint)=\(column.name)"
                """,
                asking: isSupplier ? FileQuestion(.supplier) : nil
            )
        }
    }

    package var count: Int { texts.count }

    /// Returns the index of a column, or nil if the file doesn't have it.
    package func index(of name: String) -> Int? { names.firstIndex(of: name) }

    func isGuessed(_ index: Int) -> Bool { guessed.contains(index) }

    func isMapped(_ index: Int) -> Bool { mapped.contains(index) }

    /// The columns that neither the import nor the user has given a meaning.
    var unmatched: [Int] {
        texts.indices.filter { names[$0] == nil && !mapped.contains($0) && reasons[$0] == nil }
    }

    /// Gives a column another standard name, or none.
    mutating func name(_ index: Int, _ name: String?) { names[index] = name }

    /// Leaves out a column that belongs to another kind of import, which `unused` then lists with the reason.
    mutating func leaveOut(_ index: Int, because reason: String) {
        names[index] = nil
        reasons[index] = reason
    }

    /// Reads `Product`, which alone is a common name for the title, as the product if the file has variants.
    mutating func resolveProductColumn() {
        if let title = index(of: "title"), isGuessed(title), index(of: "product") == nil,
            ColumnName.simplified(texts[title]) == "product",
            index(of: "options") ?? index(of: "product_title") != nil
        {
            names[title] = "product"
        }
    }

    /// Returns the index of a required column, whose presence the initializer has checked.
    package func required(_ name: String) -> Int {
        guard let index = index(of: name) else {
            preconditionFailure("a header without \(name) should have been refused")
        }
        return index
    }

    /// Returns the columns whose names start with `prefix`, with the prefix removed.
    func prefixed(_ prefix: String) -> [(index: Int, name: String)] {
        names.enumerated().compactMap { index, name in
            guard let name, name.hasPrefix(prefix) else { return nil }
            return (index, String(name.dropFirst(prefix.count)))
        }
    }

    /// A note such as `Loja is location` for each column that the file calls by a non-standard name.
    var renamed: [String] {
        zip(texts, names).compactMap { text, name in
            guard let name, text.lowercased() != name.lowercased() else { return nil }
            return "\(text) is \(name)"
        }
    }

    /// The names of the file's columns that weren't recognized, or are left out.
    var unused: [String] {
        texts.indices.filter { names[$0] == nil && !texts[$0].isEmpty }.map { index in
            texts[index] + (reasons[index].map { " (\($0))" } ?? "")
        }
    }

    // MARK: - Matching

    static func names<Rows: TableKind>(
        _ texts: [String],
        of rows: Rows.Type,
        _ map: ColumnMap
    ) throws(FileError) -> [String?] {
        var names = texts.map { text in map.meaning(of: text) }
        for name in names.compactMap(\.self) where !name.isEmpty && !rows.hasColumn(name) {
            throw FileError(
                "'\(Printable.text(name))' is not a column of \(rows.kind); the known ones are "
                    + list(rows.columns.map(\.name) + rows.prefixes.map { "\($0)NAME" })
            )
        }
        let forms = texts.map(ColumnName.forms)
        for column in rows.columns {
            var found = names.indices.filter { names[$0] == column.name }
            if found.isEmpty {
                let free = names.indices.filter { names[$0] == nil }
                // `ColumnChoice` asks about a tie, because that depends on the columns' values.
                let best = free.compactMap { index in
                    rows.fit(of: forms[index], to: column).map { (index: index, fit: $0) }
                }.min { $0.fit < $1.fit }
                if let best { found = free.filter { forms[$0][0] == forms[best.index][0] } }
            }
            guard found.count < 2 else {
                throw FileError(
                    """
                    the column \(column.name) appears twice: \(list(found.map { texts[$0] })). Rename or delete one \
                    of them
                    """
                )
            }
            if let index = found.first { names[index] = column.name }
        }
        for prefix in rows.prefixes {
            for (index, text) in texts.enumerated() where names[index] == nil {
                names[index] = prefixed(text, prefix)
            }
        }
        // A column that the user mapped to nothing had an empty name until now, so that no synonym matched it.
        names = names.map { $0 == "" ? nil : $0 }
        for (index, name) in names.enumerated() {
            guard let name, names[..<index].contains(name) else { continue }
            throw FileError("the column \(Printable.text(name)) appears twice")
        }
        return names
    }

    /// Normalizes a prefixed name such as `attribute:Size`.
    ///
    /// If the prefix has capitals, the rest is lower-cased too, since its case is then unreliable.
    private static func prefixed(_ text: String, _ prefix: String) -> String? {
        guard text.lowercased().hasPrefix(prefix), text.count > prefix.count else { return nil }
        let rest = text.dropFirst(prefix.count).drop { $0 == " " }
        guard !rest.isEmpty else { return nil }
        return prefix + (text.hasPrefix(prefix) ? String(rest) : rest.lowercased())
    }

    private static func list(_ texts: [String]) -> String {
        let shown = texts.filter { !$0.isEmpty }.prefix(12).map(Printable.shortened)
        return shown.isEmpty ? "no names" : shown.joined(separator: ", ")
    }
}
