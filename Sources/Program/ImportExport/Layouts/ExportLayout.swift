import Ledger
import ProcessSupport
import Tabular

/// The layout of another system's export, read as items, as stores' prices or as opening stock.
struct ExportLayout: FileLayout {
    private(set) var columns = ["sku"]
    private(set) var notes: [String] = []
    private let export: ExportColumns
    private var products: ExportProducts
    /// The columns for variants and goods by weight that the export needs, and the user hasn't added.
    private var goodsColumns: [String] = []
    /// The location of every line, if the file names none or the user has named another.
    private var location: String?

    init(_ export: ExportColumns, of input: some TableInput, _ options: FileOptions) throws {
        self.export = export
        products = ExportProducts(export)
        guard export.kind.hasLocations || options.location == nil else {
            throw FileError("--at is only for stock and offers")
        }
        var stores = Set(storeColumns.map(\.store))
        var found = products
        try forEachRow(of: input) { row in
            found.note(row)
            if !row.text(export.location).isEmpty { stores.insert(row.text(export.location)) }
        }
        products = found
        let fields = zip(export.texts, export.names).compactMap { text, name in
            name.flatMap { text.lowercased() == $0 ? nil : "\(text) is \($0)" }
        }
        notes = [export.system.name]
        if !fields.isEmpty { notes.append("column " + fields.joined(separator: ", ")) }
        switch export.kind {
        case .items: try addItemColumns(of: input)
        case .offers: columns += ["location", "price"]
        case .stock: columns += ["location", "opening"]
        }
        columns += export.added.map(\.name)
        if export.kind.hasLocations { try chooseLocation(among: stores, options) }
    }

    private var storeColumns: [ExportColumns.StoreColumn] {
        export.kind == .stock ? export.storeQuantities : export.storePrices
    }

    /// WooCommerce writes its export in pages, and a page lacks the last columns if only later products need them.
    var fieldsMin: Int? {
        guard export.system.grouping == .parent else { return nil }
        return [export.price, export.relatives].compactMap(\.self).max().map { $0 + 1 }
    }

    private var hasPrices: Bool { export.price != nil || !export.storePrices.isEmpty }
    private var hasBarcodes: Bool { export.barcode != nil || export.extras != nil }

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

    /// Adds the columns of items, and notes what the user should know about them.
    private mutating func addItemColumns(of input: some TableInput) throws {
        var (others, derived, inactive, ownPrices, variants, weighed) = (0, 0, 0, 0, 0, 0)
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
            if variant.isInactive { inactive += 1 }
            let price = price(of: row).text
            if export.storePrices.contains(where: {
                Self.price(row.cell($0.index)).map { $0.text != price } == true
            }) {
                ownPrices += 1
            }
        }
        if variants > 0 { goodsColumns += ["product", "product_title", "options"] }
        if weighed > 0 { goodsColumns.append("unit") }
        goodsColumns.removeAll(where: export.added.map(\.name).contains)
        // The name `barcode`, unlike `barcodes`, adds to an item's codes, and allows placeholders.
        columns += [
            export.title == nil ? nil : "title", hasPrices ? "price" : nil,
            hasBarcodes ? "barcode" : nil,
        ].compactMap(\.self)
        columns += goodsColumns
        let counts = [
            (others, "rows that are groups, pictures or translations, and are passed over"),
            (goodsColumns.contains("unit") ? weighed : 0, "items that are sold by weight, in kg"),
            (derived, "items without a SKU, which get one such as \(example ?? "")"),
            (inactive, "drafts and disabled products, which are imported like the others"),
            (ownPrices, "items with another price in some store, which `import offers` reads"),
        ]
        notes += counts.filter { $0.0 > 0 }.map { "\($0.1): \($0.0)" }
        if !export.quantities.isEmpty || !export.storeQuantities.isEmpty {
            notes.append("for its quantities, import the same file as stock")
        }
    }

    private mutating func chooseLocation(among stores: Set<String>, _ options: FileOptions) throws {
        guard !storeColumns.isEmpty || export.kind == .stock && !export.quantities.isEmpty else {
            throw FileError(
                "the file is \(export.system.name), but has no "
                    + (export.kind == .stock
                        ? "quantities: export the inventory instead" : "prices for a store")
            )
        }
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
            try refuseSharedStock(row)
            return []
        }
        let added = export.added.map { row.cell($0.index) }
        guard export.kind.hasLocations else { return [item(variant, row) + added] }
        var cells = storeColumns.map { (TableCell($0.store), row.cell($0.index)) }
        if cells.isEmpty {
            let quantity = export.quantities.first { !row.isEmpty($0) } ?? export.quantities.first
            cells = [(row.cell(export.location), row.cell(quantity))]
        }
        return cells.compactMap { store, cell in
            let value = export.kind == .stock ? Self.quantity(cell) : Self.price(cell)
            return value.map { [variant.sku, location.map { TableCell($0) } ?? store, $0] + added }
        }
    }

    private func item(_ variant: ExportProducts.Variant, _ row: TableRow) -> [TableCell] {
        let goods = [
            "product": variant.product.id, "product_title": variant.product.title,
            "options": variant.options.optionsText, "unit": variant.isWeighed ? "kg" : "",
        ]
        let fields = [
            variant.sku, export.title == nil ? nil : variant.title,
            hasPrices ? price(of: row) : nil, hasBarcodes ? products.barcode(of: row) : nil,
        ]
        return fields.compactMap(\.self) + goodsColumns.map { TableCell(goods[$0] ?? "") }
    }

    /// Refuses stock that WooCommerce keeps for all variants of a product together, which no single item can take.
    private func refuseSharedStock(_ row: TableRow) throws(Rejection) {
        let quantity = row.text(export.quantities.first)
        guard export.kind == .stock, export.system.grouping == .parent,
            quantity.contains(where: { "1"..."9" ~= $0 })
        else { return }
        throw Rejection(
            .invalidQuantity,
            """
            the stock of \(Printable.shortened(quantity)) is shared by all variants of \
            '\(Printable.shortened(row.text(export.title)))': count each variant, and import those numbers
            """
        )
    }

    /// Returns an item's own price, or else its price in the first store that has one.
    private func price(of row: TableRow) -> TableCell {
        let indexes = [export.price].compactMap(\.self) + export.storePrices.map(\.index)
        let prices = indexes.compactMap { Self.price(row.cell($0)) }
        return prices.first { !NumberText.isZero($0.text) } ?? prices.first ?? TableCell("")
    }

    /// Returns nil for a cell without a price, such as that of an item whose price is entered at Loyverse's till.
    private static func price(_ cell: TableCell) -> TableCell? {
        cell.problem == nil && ["", "variable", "variável"].contains(cell.text.lowercased())
            ? nil : cell
    }

    /// Returns nil for a cell which says that the location has no stock of the variant itself.
    private static func quantity(_ cell: TableCell) -> TableCell? {
        cell.problem == nil && ["", "not stocked", "parent"].contains(cell.text.lowercased())
            ? nil : cell
    }
}
