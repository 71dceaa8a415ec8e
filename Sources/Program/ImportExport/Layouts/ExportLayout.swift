import Ledger
import ProcessSupport
import Tabular

/// The layout of another system's export, read as items, as stores' prices, as opening stock or as its costs.
struct ExportLayout: FileLayout {
    private(set) var columns = ["sku"]
    private(set) var notes: [String] = []
    private(set) var omissions: [Omission: Int] = [:]
    private let export: ExportColumns
    private var products: ExportProducts
    /// The location of every line, if the file names none or the user has named another.
    private var location: String?

    init(_ export: ExportColumns, of input: some TableInput, _ options: FileOptions) throws {
        self.export = export
        products = ExportProducts(export)
        guard export.kind != .items || options.location == nil else {
            throw FileError("--at is only for stock and offers")
        }
        let perStore = export.kind == .stock ? export.storeQuantities : export.storePrices
        var stores = Set(perStore.map(\.store))
        var found = products
        try forEachRow(of: input) { row in
            found.note(row)
            if !row.text(export[.location]).isEmpty { stores.insert(row.text(export[.location])) }
        }
        products = found
        let fields = zip(export.texts, export.names).compactMap { text, name in
            name.flatMap { text.lowercased() == $0 ? nil : "\(text) is \($0)" }
        }
        notes = [export.system.name, export.system.caveat].compactMap(\.self)
        if !fields.isEmpty { notes.append("column " + fields.joined(separator: ", ")) }
        switch export.kind {
        case .items:
            try require(export[.title] ?? export[.price] != nil, "products: import it as stock")
            try addItemColumns(of: input)
            if export.hasQuantities, !options.isWhole {
                notes.append("for its quantities, import the same file as stock")
            }
        case .stock where export[.book] != nil:
            columns += ["location", "counted", "book", "book_version"]
            try chooseLocation(among: stores, options)
            notes.append("only the lines whose quantity on hand was edited are booked, as a count")
        case .offers:
            try require(!perStore.isEmpty, "prices for a store")
            columns += ["location", "price"]
            try chooseLocation(among: stores, options)
        case .stock:
            try require(export.hasQuantities, "quantities: export the inventory instead")
            columns += ["location", "opening"]
            try chooseLocation(among: stores, options)
            if !options.isAllForSale { try askAboutUnmarkedRows() }
            try noteOmittedStock(of: input)
        case .costs:
            try require(export.hasCosts, "costs")
            location = options.location
            columns += ["unit_cost"] + (location == nil ? [] : ["location"])
        }
        columns += export.added.map(\.name).filter { !columns.contains($0) }
    }

    var fieldsMin: Int? {
        guard export.system.hasShortRows else { return nil }
        return [export[.price], export[.parent]].compactMap(\.self).max().map { $0 + 1 }
    }

    /// The name `barcode`, unlike `barcodes`, adds to an item's codes, and allows placeholders.
    private var barcodeName: String { export.system.hasAllBarcodes ? "barcodes" : "barcode" }

    private func require(_ isPresent: Bool, _ what: String) throws(FileError) {
        guard !isPresent else { return }
        throw FileError("the file is \(export.system.name), but has no \(what)")
    }

    private func askAboutUnmarkedRows() throws(FileError) {
        guard let rows = export.system.unmarked else { return }
        throw FileError(
            """
            \(export.system.name) doesn't mark \(rows.rawValue), whose quantities must not go on sale: remove their \
            rows, if it has any, and add --all-for-sale; nothing was imported
            """,
            asking: FileQuestion(rows == .kits ? .kits : .disabled)
        )
    }

    private func forEachRow(of input: some TableInput, _ body: (TableRow) -> Void) throws {
        var reader = LineReader(
            try input.reader(separator: export.separator),
            below: export.line,
            width: export.texts.count,
            totals: TotalsRow(export)
        )
        var row = TableRow()
        while try reader.next(&row) {
            if row.problem == nil, reader.exception == nil { body(row) }
        }
    }

    private mutating func note(_ counts: [(count: Int?, text: String)]) {
        for case (let count?, let text) in counts where count > 0 {
            notes.append("\(text): \(count)")
        }
    }

    /// Adds the columns of items, and notes what the user should know about them.
    private mutating func addItemColumns(of input: some TableInput) throws {
        var (others, derived, drafts, ownPrices, variants, weighed) = (0, 0, 0, 0, 0, 0)
        var example: String?
        try forEachRow(of: input) { row in
            guard let variant = products.variant(of: row) else {
                others += 1
                return
            }
            if !variant.product.id.isEmpty { variants += 1 }
            if variant.isWeighed { weighed += 1 }
            if variant.isSKUDerived {
                derived += 1
                example = example ?? variant.sku.text
            }
            if variant.isDraft { drafts += 1 }
            let price = price(of: row).text
            let storePrices = export.numbers(row, export.storePrices.flatMap(\.indexes))
            if storePrices.contains(where: { $0.text != price }) { ownPrices += 1 }
        }
        if export[.title] != nil { columns.append("title") }
        if export[.price] != nil || !export.storePrices.isEmpty { columns.append("price") }
        if export[.barcode] ?? export[.extras] != nil { columns.append(barcodeName) }
        if variants > 0 { columns += ["product", "product_title", "options"] }
        if weighed > 0 { columns.append("unit") }
        if drafts > 0 {
            columns.append("state")
            omissions[.drafts] = drafts
        }
        note([
            (others, "rows that are groups, pictures or translations, and are passed over"),
            (
                export.added.contains { $0.name == "unit" } ? 0 : weighed,
                "items that are sold by weight, in kg"
            ),
            (derived, "items without a SKU, which get one such as \(example ?? "")"),
            (drafts, "drafts and disabled products, which are archived, and so not on sale"),
            (ownPrices, "items with another price in some store, which `import offers` reads"),
        ])
    }

    private mutating func noteOmittedStock(of input: some TableInput) throws {
        var counts: [Omission: Int] = [:]
        try forEachRow(of: input) { row in
            // A row with an invalid number is refused when its lines are read.
            guard let variant = products.variant(of: row),
                let stock = try? StockOnSale(row, variant, export)
            else { return }
            counts.merge(stock.omissions, uniquingKeysWith: +)
        }
        omissions = counts
        note([
            (
                counts[.drafts],
                "quantities of drafts and other goods not on sale, which are left out"
            ),
            (counts[.untracked], "items whose quantity isn't tracked, which get no stock"),
            (counts[.withheld], "committed and unavailable units, which are left out"),
        ])
    }

    private mutating func chooseLocation(among stores: Set<String>, _ options: FileOptions) throws {
        if let chosen = options.location {
            guard stores.count < 2 else {
                let names = stores.sorted().prefix(5).map(Printable.shortened)
                throw FileError(
                    "the file has several locations (\(names.joined(separator: ", "))), so leave out --at"
                )
            }
            location = chosen
        } else if stores.isEmpty {
            guard let locations = options.locations else { throw LedgerDetailsNeeded() }
            guard locations.count == 1 else {
                throw FileError(
                    "the file is \(export.system.name), which doesn't say where the stock is: "
                        + (locations.isEmpty ? "create a location first" : "add --at LOCATION")
                )
            }
            location = locations[0].id.text
        }
        if let location { notes.append("every line is for \(location)") }
    }

    // MARK: - Lines

    func lines(of row: TableRow) throws(Rejection) -> [[TableCell]] {
        guard let variant = products.variant(of: row) else {
            if export.kind == .stock { try StockOnSale.refuseShared(row, export) }
            return []
        }
        let lines: [[String: TableCell]] =
            switch export.kind {
            case .items: [item(variant, row)]
            case .costs: [["unit_cost": products.cell(.cost, of: row)]]
            case .offers:
                export.storePrices.compactMap { store, indexes in
                    export.numbers(row, indexes).first.map {
                        ["location": TableCell(store), "price": $0]
                    }
                }
            case .stock where export[.book] != nil: editedCount(row)
            case .stock:
                try StockOnSale(row, variant, export).lines.map {
                    ["location": $0.store, "opening": $0.quantity]
                }
            }
        return lines.map { cells in
            var cells = cells
            cells["sku"] = variant.sku
            if let location { cells["location"] = TableCell(location) }
            for (index, name) in export.added where cells[name] == nil || !row.isEmpty(index) {
                cells[name] = row.cell(index)
            }
            return columns.map { cells[$0] ?? TableCell("") }
        }
    }

    /// Returns the line of a count if a row's quantity differs from the exported one, and otherwise none.
    private func editedCount(_ row: TableRow) -> [[String: TableCell]] {
        let (counted, book) = (row.cell(export[.quantity]), row.cell(export[.book]))
        guard counted.text != book.text || counted.problem != nil else { return [] }
        return [
            [
                "location": row.cell(export[.location]), "counted": counted, "book": book,
                "book_version": row.cell(export[.bookVersion]),
            ]
        ]
    }

    private func item(_ variant: ExportProducts.Variant, _ row: TableRow) -> [String: TableCell] {
        [
            "title": variant.title, "price": price(of: row),
            barcodeName: products.cell(.barcode, of: row),
            "product": TableCell(variant.product.id),
            "product_title": TableCell(variant.product.title),
            "options": TableCell(variant.options.optionsText),
            "unit": TableCell(variant.isWeighed ? "kg" : ""),
            // No state is set otherwise, so that a later import doesn't restore what the user has archived.
            "state": TableCell(variant.isDraft ? "archived" : ""),
        ]
    }

    /// Returns an item's own price, or else its price in the first store that has one.
    private func price(of row: TableRow) -> TableCell {
        let indexes = export.all(.price).prefix(1) + export.storePrices.flatMap(\.indexes)
        let prices = export.numbers(row, Array(indexes))
        return prices.first { !NumberText.isZero($0.text) } ?? prices.first ?? TableCell("")
    }
}
