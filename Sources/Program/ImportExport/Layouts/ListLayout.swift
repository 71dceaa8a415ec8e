import Ledger
import ProcessSupport
import Tabular

/// The way in which a list spreads its numbers over several columns, with the standard column that they stand for.
package enum ColumnSpread: Sendable {
    case perStore(String)
    case perSize(String)
}

/// The layout of a list for one location, or with a column for each store or each size.
struct ListLayout: FileLayout {
    private(set) var columns: [String]
    private(set) var notes: [String] = []
    /// The standard column that each of the file's own columns is read as, or nil.
    private(set) var ownNames: [String?]
    /// The indexes of the file's columns that every line repeats.
    private let shared: [Int]
    /// The columns that each give a line of their own, with the id of their location or the name of their size.
    private var spread: [(index: Int, name: String)] = []
    /// The index of the SKU to which a size is appended, or nil if the columns aren't sizes.
    private var style: Int?
    private let location: String?

    /// The letter sizes of English, Portuguese and Spanish lists.
    private static let sizes: Set = [
        "xxxs", "xxs", "xs", "s", "m", "l", "xl", "xxl", "xxxl", "xxxxl", "pp", "p", "g", "gg",
        "xg", "xgg", "eg", "egg", "ch", "u", "unico", "unica", "onesize",
    ]

    init(_ header: TableHeader, isStock: Bool, _ options: FileOptions) throws {
        ownNames = header.names
        let sku = header.required("sku")
        let free = header.texts.indices.filter {
            $0 != sku && options.columns.meaning(of: header.texts[$0]) == nil
        }
        var added: [String] = []
        switch options.spread {
        case .perStore(let meaning):
            guard let locations = options.locations else { throw LedgerDetailsNeeded() }
            let names = LocationNames(locations)
            for index in free {
                do throws(Rejection) {
                    guard let id = try names.known(header.texts[index]) else { continue }
                    spread.append((index, id.text))
                } catch {
                    throw FileError("the column \(error.message)")
                }
            }
            added = [meaning, "location"]
        case .perSize(let meaning):
            spread = free.map { ($0, header.texts[$0]) }.filter { Self.isSize($0.1) }
            style = sku
            added = [meaning]
        case nil: break
        }
        let own = Set(spread.map(\.index))
        location = options.location
        shared = header.texts.indices.filter { !own.contains($0) }
        columns = shared.map { header.texts[$0] } + added + (location == nil ? [] : ["location"])
        if let index = header.index(of: "location"), !own.contains(index),
            location != nil || added.contains("location")
        {
            let name = Printable.text(header.texts[index])
            throw FileError(
                """
                the column \(name) already names each line's location: leave out --at and --per-store, or ignore \
                the column with --map "\(name)="
                """
            )
        }
        if let location { notes.append("every line is for \(location)") }
        guard let meaning = added.first else { return }
        try checkSpread(meaning, isStock: isStock)
        for index in own { ownNames[index] = meaning }
        let names = spread.map { header.texts[$0.index] }.joined(separator: ", ")
        notes.append("\(meaning) for each \(style == nil ? "store" : "size"): \(names)")
    }

    private func checkSpread(_ meaning: String, isStock: Bool) throws(FileError) {
        // A count is left out because it needs a book value for each column.
        let meanings = isStock ? ["opening", "receive", "adjust"] : ["price"]
        guard meanings.contains(meaning) else {
            throw FileError(
                "--per-store and --per-size must be one of: " + meanings.joined(separator: ", ")
            )
        }
        guard spread.isEmpty else { return }
        throw FileError(
            style == nil
                ? "no column has the id or the name of a location: create the locations first"
                : "no column is named like a size, such as S, XL, GG or 38"
        )
    }

    /// Returns whether a column's name is a size such as `M`, `2XL`, `38`, `38.5` or `36/38`.
    private static func isSize(_ text: String) -> Bool {
        let name = ColumnName.simplified(text)
        let letters = String(name.drop(while: \.isNumber))
        guard letters.isEmpty else { return sizes.contains(letters) }
        return !name.isEmpty && text.split { !$0.isNumber }.allSatisfy { $0.count <= 3 }
    }

    func lines(of row: TableRow) -> [[TableCell]] {
        let end = location.map { [TableCell($0)] } ?? []
        guard !spread.isEmpty else { return [shared.map(row.cell) + end] }
        return spread.filter { !row.isEmpty($0.index) }.map { column in
            let cells = shared.map { index in
                var cell = row.cell(index)
                if index == style, !cell.text.isEmpty, cell.problem == nil {
                    cell = TableCell(FieldText.code(cell.text) + "-" + column.name)
                }
                return cell
            }
            return cells + [row.cell(column.index)] + (style == nil ? [TableCell(column.name)] : [])
                + end
        }
    }
}
