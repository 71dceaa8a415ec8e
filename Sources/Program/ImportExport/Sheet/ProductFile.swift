import CLIOutput
import Ledger
import LedgerAPI
package import LedgerClient
import NIOPosix
import ProcessSupport
package import Tabular

/// The rows of a products file, which is a shop's own sheet or another system's export.
protocol ProductSource: Sendable {
    var rows: [SheetRow] { get }
    /// Whether the rows' references are known to be the ids of their products.
    var namesProducts: Bool { get }
    /// The questions that the columns leave open.
    var doubts: [FileError] { get }
    /// Returns the shape with which the reader of one part sees the file, or nil if the file lacks that part.
    func shape(of part: ProductPart, _ items: SheetItems) -> FileShape?
}

/// A products file, analyzed as the file of items, of opening stock and of opening costs that it stands for.
///
/// Whatever any of the parts leaves open is asked here, all at once and before the first part is imported.
package struct ProductFile: Sendable {
    let input: any TableInput
    private(set) var items: FileAnalysis<ItemRows>
    private(set) var stock: FileAnalysis<StockRows>?
    private(set) var costs: FileAnalysis<OpeningCostRows>?
    let locationNames: LocationNames
    /// The measures that the ledger has once the file's items are imported.
    private(set) var measures: Measures
    private var madeSKUs: [(line: Int, sku: SKU)] = []

    /// Analyzes a shop's own sheet or another system's export, and writes its preview to the path `preview`, if any.
    package static func read(
        _ input: any TableInput,
        _ given: FileOptions,
        preview: String?,
        at client: EstoqueClient
    ) async throws -> ProductFile {
        let position = try await client.position()
        var completed = given
        completed.isWhole = true
        completed.locations = try await client.locations(from: position)
        completed.measures = try await client.allMeasures()
        let options = completed
        let aliases = try await client.allAliases()
        let settings = try await client.settingsIfServed(.session(minPosition: position))
        let pool = NIOThreadPool.singleton
        let source = try await pool.runIfActive {
            if let preview { try FilePreview.writeProducts(input, options, to: preview) }
            return try Self.source(of: input, options)
        }
        let candidates = SheetItems.candidates(of: source.rows)
        let present = try await client.items(candidates, from: position, callSize: 250)
        return try await pool.runIfActive {
            try ProductFile(input, source, options, present, aliases, settings)
        }
    }

    private static func source(
        of input: any TableInput,
        _ options: FileOptions
    ) throws -> any ProductSource {
        if let export = try ProductExport(input, options.columns) {
            return try ExportVariants(export.shapes(of: input, options), of: input)
        }
        let columns = try SheetColumns(of: input, options.columns, options.locations ?? [])
        return try ProductSheet(columns, of: input, options)
    }

    private init(
        _ input: any TableInput,
        _ source: any ProductSource,
        _ options: FileOptions,
        _ present: [SKU: Item],
        _ aliases: [SKU: SKU],
        _ settings: LedgerSettings
    ) throws {
        self.input = input
        locationNames = LocationNames(options.locations ?? [])
        var doubts = source.doubts
        let rows = SheetItems(source.rows, namesProducts: source.namesProducts, ledger: present)
        madeSKUs = rows.newSKUs
        guard let shape = source.shape(of: .items, rows) else {
            preconditionFailure("every products file has items")
        }
        items = try FileAnalysis(of: input, shape, options).resolving(aliases, in: input)
        measures = try items.measures(in: input, over: options.measures ?? Measures())
        var later = options
        later.measures = measures
        if let shape = source.shape(of: .stock, rows) {
            stock = try FileAnalysis(of: input, shape, later).resolving(aliases, in: input)
        }
        if let shape = source.shape(of: .costs, rows) {
            costs = try FileAnalysis(of: input, shape, later).resolving(aliases, in: input)
        }
        if !options.makesSKUs, let question = askForSKUs() { doubts.append(question) }
        do {
            try settleDecimalSign(later)
        } catch let error as FileError {
            doubts.append(error)
        }
        if let question = try settleCurrency(settings, options) { doubts.append(question) }
        if let error = FileError(joining: doubts) { throw error }
    }

    private func askForSKUs() -> FileError? {
        guard let (line, sku) = madeSKUs.first else { return nil }
        let lines =
            madeSKUs.count == 1
            ? "line \(line) has" : "\(madeSKUs.count) lines, from line \(line), have"
        return FileError(
            """
            \(lines) no code, or one code for several colours or sizes: give each line its own, or add --make-skus \
            for SKUs such as \(sku)
            """,
            asking: FileQuestion(.skus, example: sku.text)
        )
    }

    /// Chooses one decimal sign by the prices, the quantities and the costs together.
    private mutating func settleDecimalSign(_ options: FileOptions) throws {
        var numbers = items.numbers
        for other in [stock?.numbers, costs?.numbers].compactMap(\.self) { numbers.merge(other) }
        try items.settleDecimalSign(by: numbers, options)
        try stock?.settleDecimalSign(by: numbers, options)
        try costs?.settleDecimalSign(by: numbers, options)
    }

    /// Gives amounts without a currency the ledger's, or else the only one in the file, or else returns the question.
    private mutating func settleCurrency(
        _ settings: LedgerSettings,
        _ options: FileOptions
    ) throws -> FileError? {
        var currency = settings.currency
        if currency.isEmpty, options.currency == nil {
            let all = try items.currencies(in: input).union(costs?.currencies(in: input) ?? [])
            let named = all.subtracting([""])
            guard named.count == 1 || !all.contains("") else {
                return FileError(
                    "neither the file nor the ledger's settings name the currency: add --currency, such as --currency EUR",
                    asking: FileQuestion(.currency)
                )
            }
            if named.count == 1 { currency = named.joined() }
        }
        items.format.ledgerCurrency = currency
        costs?.format.ledgerCurrency = currency
        return nil
    }

    /// A sentence for the user on how the file was read.
    package var understood: String? {
        let made = madeSKUs.first.map { "SKUs that are made, such as \($0.sku): \(madeSKUs.count)" }
        return items.understood(
            adding: (stock?.remarks ?? []) + (costs?.remarks ?? []) + [made].compactMap(\.self)
        )
    }

    /// What another system's export keeps from sale; a draft counts once, as an item.
    package var omissions: [String: Int] {
        items.omissions.merging(stock?.omissions ?? [:]) { ofItems, _ in ofItems }
    }

    /// Passes the file's own header row to `body`, and then the rows on `lines`, each with its line.
    package func copyRows(on lines: Set<Int>, to body: (Int?, [String]) throws -> Void) throws {
        var reader = try input.reader(separator: items.found.separator)
        var row = TableRow()
        while try reader.next(&row) {
            if row.line == items.found.line {
                try body(nil, row.fields)
                if lines.isEmpty { return }
            }
            if lines.contains(row.line) { try body(row.line, row.fields) }
        }
    }
}

extension FileAnalysis {
    /// Calls `body` for each well-formed line.
    func forEachLine(in input: some TableInput, _ body: (TableRow) -> Void) throws {
        var reader = try lines(of: input)
        var row = TableRow()
        while try reader.next(&row) {
            if row.problem == nil, reader.exception == nil { body(row) }
        }
    }

    /// Returns the currencies of the file's prices or costs, with an empty string for those that name none.
    fileprivate func currencies(in input: some TableInput) throws -> Set<String> {
        let amounts = try rows(LocationNames(), Measures()).numbers.filter(\.isAmount)
        var currencies: Set<String> = []
        try forEachLine(in: input) { row in
            for field in amounts where row.hasAmount(field.index) {
                let text = format.amount(row, field.index)
                guard let number = try? NumberText(text, format.sign(row, field.index)) else {
                    continue
                }
                let named = format.namedCurrency(row, field.currency)
                currencies.insert(named.isEmpty ? CurrencyMark.currency(number.mark) ?? "" : named)
            }
        }
        return currencies
    }
}

extension FileAnalysis<ItemRows> {
    /// Returns the measures that the ledger has after the import, unless it refuses a line.
    fileprivate func measures(in input: some TableInput, over present: Measures) throws -> Measures
    {
        let (unit, decimals) = (found.header.index(of: "unit"), found.header.index(of: "decimals"))
        guard unit != nil || decimals != nil else { return present }
        let column = found.header.required("sku")
        var measures = present
        try forEachLine(in: input) { row in
            guard let sku = try? format.sku(row.trimmed(column)) else { return }
            let before = present[sku]
            var name = before.unit
            if let unit, format.clearsEmpty || !row.isEmpty(unit) {
                name = FieldText.unit(named: row.trimmed(unit)) ?? name
            }
            let places = decimals.flatMap { Int(row.trimmed($0).prefix(while: \.isNumber)) }
            let usual = name == before.unit ? before.decimals : Measure.defaultDecimals(for: name)
            measures[sku] = Measure(unit: name, decimals: places ?? usual)
        }
        return measures
    }
}
