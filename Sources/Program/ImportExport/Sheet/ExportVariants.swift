import Ledger
import ProcessSupport
import Tabular

/// The variants in another system's export, which get SKUs like those of a shop's own sheet if they share one.
struct ExportVariants: ProductSource {
    private let shapes: [ProductPart: FileShape]
    private(set) var rows: [SheetRow] = []
    let namesProducts = true
    let doubts: [FileError] = []

    init(_ shapes: [ProductPart: FileShape], of input: some TableInput) throws {
        self.shapes = shapes
        guard let items = shapes[.items] else { return }
        let header = items.found.header
        var reader = try items.lines(of: input)
        var row = TableRow()
        while try reader.next(&row) {
            // The reader of items refuses a line that is unusable here.
            guard row.problem == nil, reader.exception == nil,
                let variant = try? SheetRow(row, header), !variant.options.isEmpty
            else { continue }
            rows.append(variant)
        }
    }

    func shape(of part: ProductPart, _ items: SheetItems) -> FileShape? {
        guard var shape = shapes[part], let layout = shape.layout else { return nil }
        var skus: [Int: Result<String, Rejection>] = [:]
        for row in rows {
            switch items.entries[row.line] {
            case .success(let entry) where entry.sku != row.code:
                skus[row.line] = .success(entry.sku)
            case .failure(let rejection): skus[row.line] = .failure(rejection)
            default: continue
            }
        }
        shape.layout = RenamingLayout(base: layout, skus: skus)
        return shape
    }
}

/// Another system's export in which variants that share a SKU have one each.
private struct RenamingLayout: FileLayout {
    let base: any FileLayout
    /// The SKU for each row that doesn't keep its own, or the reason why it gets none, by the row's line.
    let skus: [Int: Result<String, Rejection>]

    var columns: [String] { base.columns }
    var notes: [String] { base.notes }
    var fieldsMin: Int? { base.fieldsMin }
    var omissions: [Omission: Int] { base.omissions }

    func lines(of row: TableRow) throws(Rejection) -> [[TableCell]] {
        guard let sku = try skus[row.line]?.get(), let column = columns.firstIndex(of: "sku") else {
            return try base.lines(of: row)
        }
        return try base.lines(of: row).map { cells in
            var cells = cells
            cells[column] = TableCell(sku)
            return cells
        }
    }
}
