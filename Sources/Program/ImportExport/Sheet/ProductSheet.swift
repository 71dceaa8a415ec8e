import Ledger
import ProcessSupport
import Tabular

/// A shop's own products sheet after a first pass over its rows.
struct ProductSheet: ProductSource {
    let columns: SheetColumns
    private(set) var rows: [SheetRow] = []
    /// The rows with an unusable code, name or option, by their lines.
    private var refused: [Int: Rejection] = [:]
    private(set) var doubts: [FileError] = []
    /// The location of a single column of quantities, unless the sheet names one in each row.
    private var location: String?

    init(_ columns: SheetColumns, of input: some TableInput, _ options: FileOptions) throws {
        self.columns = columns
        let header = columns.header
        let prices = RivalPrices(header, options.columns)
        var evidence = header.unmatched.map(QuantityEvidence.init(of:))
        let quantities = columns.quantities
        var filled: Set<Int> = []
        let read = header.names.indices.filter { header.names[$0] != nil }
        var reader = try columns.found.rows(of: input, totals: columns.totals)
        var row = TableRow()
        while try reader.next(&row) {
            guard reader.exception == nil, (try? row.check(columnCount: header.count)) != nil else {
                continue
            }
            for index in evidence.indices { evidence[index].note(row) }
            filled.formUnion(
                header.names.indices.filter { !filled.contains($0) && row.hasFigure($0) }
            )
            // A row with nothing but a name, in a sheet that has codes, heads a section.
            if header.index(of: "sku") != nil, read.count > 2,
                read.allSatisfy({ row.isEmpty($0) || header.names[$0] == "title" })
            {
                continue
            }
            try prices?.check(row)
            do throws(Rejection) {
                rows.append(
                    try SheetRow(row, header, options: columns.options, quantities: quantities)
                )
            } catch {
                refused[row.line] = error
            }
        }
        askAboutUnmatched(filled: filled, stock: evidence.filter(\.looksLikeStock).map(\.index))
        try chooseLocation(
            isNeeded: header.index(of: "opening").map(filled.contains) == true,
            options
        )
    }

    /// Asks about each unmatched column that may have prices, costs or a store's stock.
    private mutating func askAboutUnmatched(filled: Set<Int>, stock: [Int]) {
        let header = columns.header
        var texts = header.unmatched.filter(filled.contains).map { header.texts[$0] }
        for column in ProductColumns.columns where header.index(of: column.name) == nil {
            let alike = texts.filter { text in
                column.name == "price" && RivalPrices.looksLikePrice(text)
                    || column.name == "unit_cost" && column.resembles(text)
                        && !ColumnName.words(of: text).contains("total")
            }
            guard !alike.isEmpty else { continue }
            doubts.append(.choice(of: column.name, among: alike))
            texts.removeAll(where: alike.contains)
        }
        let stores = stock.map { header.texts[$0] }
            .filter { texts.contains($0) && !$0.isEmpty && StoreHeadings.mayBeStore($0) }
        guard let first = stores.first.map(Printable.text) else { return }
        let names = stores.map(Printable.text).joined(separator: ", ")
        doubts.append(
            FileError(
                """
                \(stores.count == 1 ? "the column \(names) looks" : "the columns \(names) look") like a store's stock, \
                but no single location has such a name: create the location, name it with \
                --map "\(first)=stock:LOCATION", or ignore the column with --map "\(first)="
                """,
                asking: FileQuestion(.stores, columns: stores)
            )
        )
    }

    private mutating func chooseLocation(isNeeded: Bool, _ options: FileOptions) throws(FileError) {
        let header = columns.header
        guard let index = header.index(of: "opening"), header.index(of: "location") == nil else {
            guard options.location == nil || columns.quantities.isEmpty else {
                throw FileError("the file names the locations of its stock, so leave out --at")
            }
            return
        }
        let locations = options.locations ?? []
        location = options.location ?? (locations.count == 1 ? locations[0].id.text : nil)
        guard location == nil, isNeeded else { return }
        doubts.append(
            FileError(
                "the column \(Printable.text(header.texts[index])) doesn't say where the stock is: "
                    + (locations.isEmpty ? "create a location first" : "add --at LOCATION"),
                asking: FileQuestion(.location)
            )
        )
    }

    var namesProducts: Bool {
        columns.header.index(of: "product").map { !columns.header.isGuessed($0) } == true
    }

    func shape(of part: ProductPart, _ items: SheetItems) -> FileShape? {
        let entries = items.entries.merging(refused.mapValues { .failure($0) }) { own, _ in own }
        guard let layout = SheetLayout(part, columns, entries, location: location) else {
            return nil
        }
        return FileShape(columns.found, layout, header: layout.header, totals: columns.totals)
    }
}
