import CLIOutput
import Ledger
import ProcessSupport
package import Tabular

/// The result of a first pass over a file: its format, and the rows that contradict each other.
package struct FileAnalysis<Rows: RowMapping>: Sendable {
    private var found: HeaderSearch.Found
    private let encoding: TextEncoding
    /// The file's format, from the user's options and from detection.
    ///
    /// `rows(_:)` adds the location names later.
    private(set) var format: FieldFormat
    /// The line numbers of rows that share their subject (such as a SKU) with another row, keyed by the subject's hash.
    private let repeated: [UInt64: [Int]]
    private let notes: [String]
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
        found = try HeaderSearch.find(in: input, of: rows, map: options.columns)
        try found.dropInvalidColumns(of: input)
        let ignored = Rows.columns.filter { !$0.isRead }.map(\.name)
        readColumns = found.header.names.enumerated().compactMap { index, name in
            name.flatMap { ignored.contains($0) ? nil : index }
        }
        var format = FieldFormat()
        format.currency = options.currency
        format.clearsEmpty = options.clearsEmpty
        let rows = try Rows(found.header, format)
        var reader = try input.reader(separator: found.separator, encoding: nil)
        var row = TableRow()
        var numbers = DecimalSignDetector()
        var letters = MojibakeDetector()
        var subjects = DuplicateDetector()
        var sum: (UInt64, UInt64) = (0, 0)
        while try reader.next(&row) {
            guard row.line > found.line, row.problem == nil, !row.isBlank else { continue }
            let hash = SipHash128(row.bytes.span)
            sum = (sum.0 &+ hash.first, sum.1 &+ hash.last)
            letters.note(row)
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
        format.decimal = try numbers.decimalSign(configured: options.decimal)
        self.format = format
        encoding = reader.encoding
        repeated = subjects.repeated
        notes = input.notes
        digest = "\(sum.0) \(sum.1)"
    }

    /// Returns a new reader for the file, with the detected separator and encoding.
    ///
    /// It starts at the file's first row.
    func reader(of input: some TableInput) throws(ByteSourceError) -> any TableReader {
        try input.reader(separator: found.separator, encoding: encoding)
    }

    /// The column names as the file writes them.
    package var columnTexts: [String] { found.header.texts }

    /// Whether the import reads a column that 0.2.0 ignored, and that the user did not ask for.
    package var hasTentativeColumns: Bool { !found.header.tentative.isEmpty }

    /// Leaves out the columns that 0.2.0 ignored, unless the user asked for them.
    package mutating func dropTentativeColumns(because reason: String) {
        for column in found.header.tentative {
            found.header.leaveOut(column.index, because: reason)
        }
    }

    /// The line number of the header row.
    var headerLine: Int { found.line }

    func rows(_ locationNames: LocationNames) throws(FileError) -> Rows {
        var format = format
        format.locationNames = locationNames
        return try Rows(found.header, format)
    }

    /// Refuses a row that has an unusable cell in a column that is read.
    func checkCells(of row: TableRow) throws(Rejection) {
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
        guard !repeated.isEmpty, !rows.skips(row),
            let lines = repeated[DuplicateDetector.hash(row, rows.subject)]
        else { return }
        let others = lines.filter { $0 != row.line }.prefix(Self.linesNamedMax).map { "\($0)" }
        let name = rows.subject.map(row.trimmed).joined(separator: " at ")
        throw Rejection(
            .repeated,
            "\(Printable.shortened(name)) is also on line \(others.joined(separator: ", ")): keep only one line for it"
        )
    }

    /// A sentence for the user on how the file was read, or nil if it has the same format as an export.
    package var understood: String? {
        var parts: [String] = []
        switch found.separator {
        case UInt8(ascii: ";"): parts.append("semicolons")
        case UInt8(ascii: "\t"): parts.append("tabs")
        case UInt8(ascii: "|"): parts.append("vertical bars")
        default: break
        }
        if encoding != .utf8 { parts.append(encoding.rawValue) }
        if format.decimal == .comma { parts.append("decimal commas") }
        var sentences = [parts.joined(separator: ", ")]
        let renamed = found.header.renamed
        if !renamed.isEmpty { sentences.append("column " + renamed.joined(separator: ", ")) }
        let unused = found.header.unused
        if !unused.isEmpty { sentences.append("not used: " + unused.joined(separator: ", ")) }
        sentences += notes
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

/// Detects UTF-8 text that another program has read as Windows-1252 and saved again.
private struct MojibakeDetector {
    private var misread: (line: Int, text: String, original: String)?
    /// Whether some non-ASCII text can't be the result of such a misreading, which shows that the file is fine.
    private var isSound = false

    mutating func note(_ row: TableRow) {
        guard !isSound, row.bytes.contains(where: { $0 >= 0x80 }) else { return }
        for text in row.fields where text.utf8.contains(where: { $0 >= 0x80 }) {
            guard let original = Windows1252.original(of: text) else {
                isSound = true
                return
            }
            if misread == nil { misread = (row.line, text, original) }
        }
    }

    func check() throws(FileError) {
        guard !isSound, let misread else { return }
        throw FileError(
            """
            '\(Printable.shortened(misread.text))' on line \(misread.line) was \
            '\(Printable.shortened(misread.original))' before a program misread the file as Windows-1252 and saved \
            it. Open the original file as UTF-8, or use a workbook (.xlsx); nothing was imported
            """
        )
    }
}

/// Infers the decimal sign from all of a file's numbers.
private struct DecimalSignDetector {
    private struct Example {
        var line: Int
        var text: String
    }

    private var point: Example?
    private var comma: Example?
    private var open: Example?

    mutating func note(_ row: TableRow, _ field: NumberField) {
        let text = row.trimmed(field.index)
        let example = Example(line: row.line, text: text)
        switch NumberShape(text) {
        case .plain: break
        case .decimal(.point): if point == nil { point = example }
        case .decimal(.comma): if comma == nil { comma = example }
        case .open:
            // A price isn't ambiguous if its currency has three decimals or none.
            let currency = field.currency.map(row.trimmed)?.uppercased() ?? ""
            let decimals = Price.decimals(of: currency)
            if field.currency == nil || decimals == 2, open == nil { open = example }
        }
    }

    func decimalSign(configured: DecimalSign?) throws(FileError) -> DecimalSign {
        if let configured { return configured }
        switch (point, comma) {
        case (let point?, let comma?):
            throw FileError(
                """
                line \(point.line) has '\(Printable.shortened(point.text))' but line \(comma.line) has \
                '\(Printable.shortened(comma.text))': choose the decimal separator with --decimal point or --decimal \
                comma; nothing was imported
                """
            )
        case (nil, _?): return .comma
        case (_?, nil): return .point
        case (nil, nil): break
        }
        guard let open else { return .point }
        throw FileError(
            """
            '\(Printable.shortened(open.text))' on line \(open.line) may mean thousands or decimals: choose the \
            decimal separator with --decimal comma or --decimal point; nothing was imported
            """
        )
    }
}

/// Finds rows that have the same subject, such as the same SKU.
private struct DuplicateDetector {
    private var first: [UInt64: Int32] = [:]
    private(set) var repeated: [UInt64: [Int]] = [:]

    mutating func note(_ row: TableRow, _ subject: [Int]) {
        let hash = Self.hash(row, subject)
        guard let line = first.updateValue(Int32(clamping: row.line), forKey: hash) else { return }
        repeated[hash, default: [Int(line)]].append(row.line)
    }

    static func hash(_ row: TableRow, _ subject: [Int]) -> UInt64 {
        var bytes: [UInt8] = []
        for index in subject {
            bytes.append(contentsOf: row.trimmed(index).utf8)
            bytes.append(0)
        }
        return SipHash128(bytes.span).first
    }
}
