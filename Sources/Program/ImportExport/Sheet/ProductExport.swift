import ProcessSupport
import Tabular

/// Another system's export, read as a products file.
struct ProductExport {
    let items: ExportColumns
    private let stock: ExportColumns?
    private let costs: ExportColumns?

    /// Returns nil for a file that no known system has exported.
    init?(_ input: some TableInput, _ map: ColumnMap) throws {
        func find<Rows: RowMapping>(_ rows: Rows.Type) throws -> ExportColumns? {
            try ExportColumns.find(in: input, of: rows, map.restricted(to: rows))
        }
        guard let items = try find(ItemRows.self) else { return nil }
        self.items = items
        stock = try find(StockRows.self).flatMap { $0.hasQuantities ? $0 : nil }
        costs = try find(OpeningCostRows.self).flatMap { $0.hasCosts ? $0 : nil }
    }

    /// The standard column that each of the file's columns is read as by any part, or nil.
    var names: [String?] {
        let all = [items, stock, costs].compactMap { $0?.names }
        return items.texts.indices.map { index in all.lazy.compactMap { $0[index] }.first }
    }

    /// Returns the shape of each part that the export has.
    func shapes(
        of input: some TableInput,
        _ options: FileOptions
    ) throws -> [ProductPart: FileShape] {
        guard stock?.names.contains(where: { $0 == "location" || $0 == "counted" }) != true else {
            throw FileError(
                "the file is \(items.system.name), with a row for each location: import it as stock, after the products"
            )
        }
        func shape<Rows: RowMapping>(
            _ rows: Rows.Type,
            at location: String? = nil
        ) throws -> FileShape {
            var options = options
            options.columns = options.columns.restricted(to: rows)
            options.location = location
            return try FileShape(of: input, as: rows, options)
        }
        var shapes = [ProductPart.items: try shape(ItemRows.self)]
        if stock != nil { shapes[.stock] = try shape(StockRows.self, at: options.location) }
        if costs != nil { shapes[.costs] = try shape(OpeningCostRows.self) }
        return shapes
    }
}
