import CLIOutput
package import Ledger
import ProcessSupport
package import Tabular

/// The result of a first pass over a file: its format, and the rows that contradict each other.
package struct FileAnalysis<Rows: RowMapping>: Sendable {
    private var shape: FileShape
    private let encoding: TextEncoding
    /// The file's format, from the user's options and from detection.
    ///
    /// `rows(_:_:)` adds the location names and the measures later.
    var format: FieldFormat
    /// The rows that share their subject, such as a SKU, with another row.
    private var duplicates: DuplicateDetector
    private var notes: [String]
    /// What the numbers of the columns that are read show about the decimal sign.
    let numbers: DecimalSignDetector
    /// The positions of the columns that the import reads.
    private let readColumns: [Int]
    /// A hash of the file's rows that doesn't depend on their order.
    let digest: String

    /// The maximum number of other lines that the message about a duplicate row lists.
    private static var linesNamedMax: Int { 5 }

    /// Reads the whole file once to detect its format.
    ///
    /// Throws if the format is ambiguous, before anything is imported.
    package init(
        of input: some TableInput,
        as rows: Rows.Type = Rows.self,
        _ options: FileOptions = FileOptions()
    ) throws {
        try self.init(of: input, FileShape(of: input, as: rows, options), options)
        try settleDecimalSign(by: numbers, options)
    }

    /// Reads the whole file once, and leaves its decimal sign to ``settleDecimalSign(by:_:)``.
    init(of input: some TableInput, _ given: FileShape, _ options: FileOptions) throws {
        shape = given
        if shape.system != nil, Rows.kind == ItemRows.kind {
            try ColumnChoice.checkPrices(ofExport: input, options)
        }
        if Rows.kind == StockRows.kind { shape.found.header.leaveOutOpeningCosts(options.columns) }
        let header = shape.found.header
        var barcodes = GuessedBarcodes(header)
        let ignored = Rows.columns.filter { !$0.isRead }.map(\.name)
        readColumns = header.names.indices.filter { index in
            header.names[index].map { !ignored.contains($0) } == true
        }
        var format = FieldFormat()
        format.currency = options.currency
        format.supplier = options.supplier
        format.clearsEmpty = options.clearsEmpty
        let rows = try Rows(header, format)
        var reader = try shape.lines(of: input)
        var row = TableRow()
        var numbers = DecimalSignDetector(separator: shape.found.separator, options.measures)
        var letters = MojibakeDetector(readAs: input.encoding)
        var subjects = DuplicateDetector()
        let prices = RivalPrices(header, options.columns)
        let amounts = rows.numbers.filter(\.isAmount).map(\.index)
        var linesWithZero = 0
        var sum: (UInt64, UInt64) = (0, 0)
        notes = []
        while try reader.next(&row) {
            guard row.problem == nil else { continue }
            let hash = SipHash128(row.bytes.span)
            sum = (sum.0 &+ hash.first, sum.1 &+ hash.last)
            if reader.exception == .totals {
                notes.append("line \(row.line) has totals, and is passed over")
            }
            guard reader.exception == nil else { continue }
            letters.note(row)
            barcodes?.note(row)
            try prices?.check(row)
            if amounts.contains(where: { NumberText.isZero(row.trimmed($0)) }) {
                linesWithZero += 1
            }
            for field in rows.numbers
            where !row.isNumber(field.index) && !row.isDigits(field.index)
                && row.cellProblem(field.index) == nil
            {
                numbers.note(row, field)
            }
            if !rows.subject.isEmpty, !rows.skips(row) {
                subjects.note(row, rows.subject)
            }
        }
        try letters.check()
        self.numbers = numbers
        format.guessedBarcodes = barcodes
        for index in amounts {
            format.columnMarks[index] = CurrencyMark.ending(header.texts[index])
        }
        if linesWithZero > 0 {
            let lines = linesWithZero == 1 ? "1 line has" : "\(linesWithZero) lines have"
            notes.append("\(lines) a cost or price of 0, which means unknown and changes nothing")
        }
        self.format = format
        encoding = input.encoding
        subjects.finish()
        duplicates = subjects
        notes += input.notes
        digest = "\(sum.0) \(sum.1)"
    }

    /// Chooses the decimal sign, and throws if neither the user nor the file's numbers say which it is.
    mutating func settleDecimalSign(by numbers: DecimalSignDetector, _ options: FileOptions) throws
    {
        // The known systems write no thousands separators, but a spreadsheet that has saved the file again may.
        let isAsExported = shape.system != nil && shape.found.separator == UInt8(ascii: ",")
        if options.decimal == nil, !isAsExported {
            guard !numbers.needsMeasures else { throw LedgerDetailsNeeded() }
            notes += [numbers.summary].compactMap(\.self)
        }
        format.decimal = try numbers.decimalSign(
            configured: options.decimal,
            trustsPoints: isAsExported
        )
    }

    var found: HeaderSearch.Found { shape.found }

    /// The phrases of ``understood`` that are not about separators, the encoding or headings.
    var remarks: [String] { (shape.layout?.notes ?? []) + notes }

    /// The number of items, lines or units that another system's export keeps from sale, by the name of the reason.
    package var omissions: [String: Int] {
        Dictionary(
            uniqueKeysWithValues: (shape.layout?.omissions ?? [:]).map {
                ($0.key.rawValue, $0.value)
            }
        )
    }

    /// Returns a new reader for the file's lines.
    func lines(of input: some TableInput) throws -> LineReader {
        try shape.lines(of: input)
    }

    /// The column names of the lines, which are the file's own unless it has a layout.
    package var columnTexts: [String] { found.header.texts }

    /// Makes the ledger's currency the last default of the file's prices and costs.
    package mutating func inherit(_ settings: LedgerSettings) {
        format.ledgerCurrency = settings.currency
    }

    /// Returns the analysis with which a former SKU names its renamed item; it may read the file once more.
    package func resolving(_ aliases: [SKU: SKU], in input: some TableInput) throws -> Self {
        var analysis = self
        analysis.format.aliases = aliases
        let rows = try Rows(found.header, format)
        guard !aliases.isEmpty, !rows.subject.isEmpty, let column = found.header.index(of: "sku")
        else { return analysis }
        // A file that lists an item under both of its names has it twice.
        analysis.duplicates = DuplicateDetector(renames: (column, aliases))
        var reader = try lines(of: input)
        var row = TableRow()
        while try reader.next(&row) {
            guard row.problem == nil, reader.exception == nil, !rows.skips(row) else { continue }
            analysis.duplicates.note(row, rows.subject)
        }
        analysis.duplicates.finish()
        return analysis
    }

    /// Returns the former SKU by which a row names its item, or nil if it has the present one.
    func alias(in row: TableRow) -> SKU? {
        guard !format.aliases.isEmpty, let column = found.header.index(of: "sku"),
            let sku = try? FieldText.sku(row.trimmed(column))
        else { return nil }
        return format.aliases[sku] == nil ? nil : sku
    }

    func rows(_ locationNames: LocationNames, _ measures: Measures) throws(FileError) -> Rows {
        var format = format
        format.measures = measures
        format.locationNames = locationNames
        return try Rows(found.header, format)
    }

    /// Refuses a row that is malformed, or has an unusable cell in a column that is read.
    func checkCells(of row: TableRow) throws(Rejection) {
        try row.check(columnCount: shape.found.header.count)
        for index in readColumns {
            guard let problem = row.cellProblem(index) else { continue }
            throw Rejection(
                .invalidCell,
                problem.message(column: found.header.texts[index], text: row.trimmed(index))
            )
        }
    }

    /// Refuses a row if another row of the file has the same subject, such as the same SKU.
    func check(_ row: TableRow, _ rows: Rows) throws(Rejection) {
        guard let lines = duplicates.lines(like: row, rows.subject), !rows.skips(row) else {
            return
        }
        let others = lines.filter { $0 != row.line }.prefix(Self.linesNamedMax).map { "\($0)" }
        let name = rows.subject.map(row.trimmed).joined(separator: " at ")
        throw Rejection(
            .repeated,
            "\(Printable.shortened(name)) is also on line \(others.joined(separator: ", ")): keep only one line for it"
        )
    }

    /// A sentence for the user on how the file was read, or nil if it has the same format as an export.
    package var understood: String? { understood(adding: []) }

    /// Returns ``understood`` with further phrases, unless it has them already.
    func understood(adding others: [String]) -> String? {
        var parts: [String] = []
        switch found.separator {
        case UInt8(ascii: ";"): parts.append("semicolons")
        case UInt8(ascii: "\t"): parts.append("tabs")
        case UInt8(ascii: "|"): parts.append("vertical bars")
        default: break
        }
        if encoding != .utf8 { parts.append(encoding.rawValue) }
        if format.decimal == .comma { parts.append("decimal commas") }
        var sentences = (shape.layout?.notes ?? []) + [parts.joined(separator: ", ")]
        let renamed = shape.system == nil ? found.header.renamed : []
        if !renamed.isEmpty { sentences.append("column " + renamed.joined(separator: ", ")) }
        let unused = found.header.unused
        if !unused.isEmpty { sentences.append("not used: " + unused.joined(separator: ", ")) }
        sentences += notes
        for phrase in others where !sentences.contains(phrase) { sentences.append(phrase) }
        let text = sentences.filter { !$0.isEmpty }.joined(separator: "; ")
        return text.isEmpty ? nil : "Read as: \(text)."
    }
}

/// The user's options for reading a file.
package struct FileOptions: Sendable {
    var columns = ColumnMap()
    var decimal: DecimalSign?
    var currency: String?
    var clearsEmpty = false
    /// The id or name of the location that all lines are for.
    package var location: String?
    package var spread: ColumnSpread?
    /// The id, name or tax id of the supplier that all lines are about.
    package var supplier: String? {
        didSet { columns.givenByOption = supplier == nil ? [] : ["supplier"] }
    }
    /// Whether rows of a products file that lack a SKU of their own get one.
    package var makesSKUs = false
    /// Whether the user has confirmed that an export has none of its ``ShopSystem/unmarked`` rows.
    package var isAllForSale = false
    /// Whether the file's items, stock and costs are imported in one go, so that no note need suggest a further import.
    var isWhole = false
    /// The ledger's locations, which must be supplied if the analysis throws ``LedgerDetailsNeeded``.
    package var locations: [Location]?
    /// The ledger's measured items, which must be supplied along with ``locations``.
    package var measures: Measures?

    package init(
        columns: ColumnMap = ColumnMap(),
        decimal: DecimalSign? = nil,
        currency: String? = nil,
        clearsEmpty: Bool = false
    ) {
        self.columns = columns
        self.decimal = decimal
        self.currency = currency
        self.clearsEmpty = clearsEmpty
    }
}
