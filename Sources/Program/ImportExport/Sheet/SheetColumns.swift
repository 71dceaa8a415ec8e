import Ledger
import ProcessSupport
import Tabular

/// The meaning of each column of a shop's own products sheet.
struct SheetColumns: Sendable {
    private(set) var found: HeaderSearch.Found
    /// The columns that each have one location's opening stock.
    private(set) var stores: [(index: Int, id: LocationID)] = []
    /// The columns with options: colour, then size, then the others by name, so that their order in the file has no effect.
    private(set) var options: [(index: Int, name: String)] = []

    var header: TableHeader { found.header }

    init(of input: some TableInput, _ map: ColumnMap, _ locations: [Location]) throws {
        found = try HeaderSearch.find(
            in: input,
            of: ProductColumns.self,
            map: map,
            needsLocation: false
        )
        found.header.resolveProductColumn()
        guard header.index(of: "sku") ?? header.index(of: "title") != nil else {
            throw FileError(
                """
                the file has no column with the products' codes or names. If one has another heading, add: \
                --map "COLUMN=sku" or --map "COLUMN=title"
                """
            )
        }
        try matchStores(StoreHeadings(locations))
        options = ["colour", "size"].compactMap(header.index(of:)).map {
            ($0, Self.optionName(header.texts[$0]))
        }
        options += header.prefixed(ProductColumns.optionPrefix).sorted { $0.name < $1.name }
    }

    private mutating func matchStores(_ headings: StoreHeadings) throws(FileError) {
        // A location may be called `Depósito` or `Estoque`, like a column of locations or of quantities.
        let generic = ["location", "opening"].compactMap(header.index(of:)).filter(header.isGuessed)
        var named = (header.unmatched + generic).map { ($0, header.texts[$0]) }
        named += header.prefixed(ProductColumns.stockPrefix).map { ($0.index, $0.name) }
        for (index, name) in named.sorted(by: { $0.0 < $1.0 }) {
            guard let id = headings.location(named: name) else {
                guard !header.isMapped(index) else {
                    throw FileError(
                        "no location has the id or the name '\(Printable.shortened(name))': create it, or correct --map"
                    )
                }
                if !generic.contains(index) { found.header.name(index, nil) }
                continue
            }
            if let other = stores.first(where: { $0.id == id }) {
                let texts = [other.index, index].map { header.texts[$0] }
                throw FileError(
                    """
                    both \(texts.map(Printable.text).joined(separator: " and ")) have the stock of \(id): ignore one \
                    with --map "\(Printable.text(texts[1]))="
                    """,
                    asking: FileQuestion(.stores, columns: texts)
                )
            }
            stores.append((index, id))
            found.header.name(index, ProductColumns.stockPrefix + id.text)
        }
        // Beside the stores' columns, a column of quantities may be their total or another store.
        if let index = header.index(of: "opening"), header.isGuessed(index),
            !stores.isEmpty
        {
            found.header.name(index, nil)
        }
        if let index = header.index(of: "location"), header.index(of: "opening") == nil {
            found.header.name(index, nil)
        }
    }

    /// Returns the name of the option that a heading stands for, such as `Cor` for `COR`.
    private static func optionName(_ text: String) -> String {
        let name = text.split { !$0.isLetter && !$0.isNumber }.joined(separator: " ").lowercased()
        return name.prefix(1).uppercased() + name.dropFirst()
    }

    /// The columns with quantities.
    var quantities: [Int] { stores.map(\.index) + [header.index(of: "opening")].compactMap(\.self) }

    /// Recognizes a last row of totals, also in a sheet without codes.
    var totals: TotalsRow? {
        var header = header
        if header.index(of: "sku") == nil { header.name(header.required("title"), "sku") }
        return TotalsRow(header)
    }
}
