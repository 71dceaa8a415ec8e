import Ledger
import Tabular

/// The parts of a products file, in the order in which they are imported.
package enum ProductPart: String, CaseIterable, Sendable {
    case items
    case stock
    case costs
}

/// Turns the rows of a products sheet into the lines of a file of items, of opening stock or of opening costs.
struct SheetLayout: FileLayout {
    let header: TableHeader
    private(set) var notes: [String] = []
    private let part: ProductPart
    private let entries: [Int: Result<SheetItems.Entry, Rejection>]
    /// The sheet's columns whose cells end each line as they are.
    private let copied: [Int]
    /// The columns of quantities, each with its location, or with nil if the column `location` names that.
    private var places: [(index: Int, location: String?)] = []
    private let locationColumn: Int?
    private let productTitleColumn: Int?
    private let hasVariants: Bool

    /// The columns that ``SheetItems`` replaces.
    private static let variantColumns = ["product", "product_title", "options"]

    var columns: [String] { header.texts }

    /// Creates the layout, or returns nil if the sheet has no column for the part.
    init?(
        _ part: ProductPart,
        _ sheet: SheetColumns,
        _ entries: [Int: Result<SheetItems.Entry, Rejection>],
        location: String?
    ) {
        let own = sheet.header
        self.part = part
        self.entries = entries
        locationColumn = own.index(of: "location")
        productTitleColumn = own.index(of: "product_title")
        hasVariants =
            !sheet.options.isEmpty || own.index(of: "options") != nil
            || own.index(of: "product").map { !own.isGuessed($0) } == true
        var made = ["sku"]
        func name(_ index: Int) -> String {
            own.names[index] == "category" ? "attribute:category" : own.names[index] ?? ""
        }
        switch part {
        case .items:
            made += ["title"] + (hasVariants ? Self.variantColumns : [])
            let replaced = made + (hasVariants ? Self.variantColumns : ["product"])
            copied = own.names.indices.filter {
                ItemRows.hasColumn(name($0)) && !replaced.contains(name($0))
            }
            let others = own.names.indices.filter { [copied] index in
                !copied.contains(index) && own.names[index] != nil
                    && own.texts[index].lowercased() != own.names[index]
            }
            let meanings = others.map { "\(own.texts[$0]) is \(name($0))" }
            if !meanings.isEmpty { notes.append("column " + meanings.joined(separator: ", ")) }
            if !own.unused.isEmpty {
                notes.append("not used: " + own.unused.joined(separator: ", "))
            }
        case .stock:
            places = sheet.stores.map { ($0.index, $0.id.text) }
            if let index = own.index(of: "opening") { places.append((index, location)) }
            guard !places.isEmpty else { return nil }
            made += ["location", "opening"]
            copied = []
            if let location { notes.append("the quantities are at \(location)") }
        case .costs:
            guard own.index(of: "unit_cost") != nil else { return nil }
            copied = ["unit_cost", "currency"].compactMap(own.index(of:))
        }
        let guessed = copied.enumerated().filter { own.isGuessed($0.element) }
        header = TableHeader(
            made.map { ($0, $0) } + copied.map { (own.texts[$0], name($0)) },
            guessed: Set(guessed.map { made.count + $0.offset })
        )
    }

    func lines(of row: TableRow) throws(Rejection) -> [[TableCell]] {
        guard let entry = try entries[row.line]?.get() else { return [] }
        let sku = TableCell(entry.sku)
        guard part != .stock else {
            return places.filter { row.hasFigure($0.index) }.map { index, location in
                [sku, location.map { TableCell($0) } ?? row.cell(locationColumn), row.cell(index)]
            }
        }
        guard !entry.isFurtherLocation else { return [] }
        let cells = copied.map {
            row.isVoid($0) && row.cellProblem($0) == nil ? TableCell("") : row.cell($0)
        }
        guard part == .items else { return [[sku] + cells] }
        let variant = [
            TableCell(entry.product),
            productTitleColumn == nil
                ? TableCell(entry.productTitle) : row.cell(productTitleColumn),
            TableCell(entry.options.optionsText),
        ]
        return [[sku, TableCell(entry.title)] + (hasVariants ? variant : []) + cells]
    }
}
