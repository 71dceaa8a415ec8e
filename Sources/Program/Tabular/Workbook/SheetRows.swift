import XML

/// Converts a sheet's XML into an internal CSV format, so that the sheet is unpacked once, can be read repeatedly, and
/// is never wholly in memory.
///
/// The first field is the row's number. Every other non-empty field begins with a byte that marks it as text, a number
/// or a `CellProblem`.
struct SheetRows {
    /// The sheet contradicts itself, so any reading of it could drop or misplace values.
    struct Invalid: Error {
        var cause: String
    }

    /// The marker byte in front of fields that the workbook types as numbers.
    static let numberMark = UInt8(0x01)
    private static let textMark = UInt8(0x02)

    private let workbook: Workbook
    private var row = 0
    private var column = 0
    private var cell: SheetCell?
    private var cells: [(column: Int, value: SheetCell.Value)] = []
    /// The size of the texts in `cells`.
    private var textBytes = 0
    /// For each column, the last row that an uncomputed array formula fills.
    ///
    /// Only the array's first cell holds the formula.
    private var arrays: [Int: (lastRow: Int, value: SheetCell.Value)] = [:]
    private(set) var hiddenRows = 0
    /// The first range of merged cells that spans several rows.
    private(set) var mergedRows: String?

    /// The maximum number of columns that spreadsheets allow.
    private static let columnsMax = 16_384

    init(_ workbook: Workbook) { self.workbook = workbook }

    /// Processes an XML event of the sheet, and returns a CSV line whenever a row is complete.
    mutating func take(_ event: XMLReader.Event) throws(Invalid) -> [UInt8]? {
        switch event {
        case .start("row", let facts):
            // Require ascending rows: a row numbered below the header would be skipped as a title.
            let number = facts["r"].map { Int32($0).map(Int.init) ?? 0 } ?? row + 1
            guard number > row else { throw Invalid(cause: "the row after \(row) is out of order") }
            (row, column) = (number, 0)
            if ["1", "true"].contains(facts["hidden"] ?? "") { hiddenRows += 1 }
        case .start("c", let facts):
            column = facts["r"].map { Self.position($0[...])?.column ?? 0 } ?? column + 1
            guard 1...Self.columnsMax ~= column else {
                throw Invalid(cause: "a cell of row \(row) has an invalid address")
            }
            cell = SheetCell(column: column, facts)
        case .end("c"): try endCell()
        case .end("row"): return try endRow()
        case .start("mergeCell", let facts):
            guard mergedRows == nil, let range = facts["ref"].flatMap(Self.range) else { break }
            if range.first.row != range.last.row { mergedRows = facts["ref"] }
        default: cell?.take(event)
        }
        return nil
    }

    private mutating func endCell() throws(Invalid) {
        guard let cell = cell.take() else { return }
        guard let value = cell.value(in: workbook) else {
            throw Invalid(cause: "the text of a cell in row \(row) is missing")
        }
        if value.problem == .uncomputedFormula, let range = cell.arrayRange.flatMap(Self.range) {
            // A row with further columns is refused anyway.
            let last = min(range.last.column, CSVLimits().fieldsMax)
            for column in stride(from: range.first.column, through: last, by: 1) {
                arrays[column] = (range.last.row, value)
            }
        }
        if !value.text.isEmpty { cells.append((cell.column, value)) }
        textBytes += value.text.count
        try checkLength(textBytes)
    }

    /// Throws for a row that the CSV reader wouldn't take, before it has used more memory.
    private func checkLength(_ bytes: Int) throws(Invalid) {
        let limit = CSVLimits().recordBytesMax
        guard bytes <= limit else {
            throw Invalid(cause: "row \(row) is longer than \(limit) bytes")
        }
    }

    private mutating func endRow() throws(Invalid) -> [UInt8] {
        defer { cells.removeAll(keepingCapacity: true) }
        textBytes = 0
        if !arrays.isEmpty {
            arrays = arrays.filter { [row] in $0.value.lastRow >= row }
            cells = cells.filter { arrays[$0.column] == nil } + arrays.map { ($0, $1.value) }
        }
        cells.sort { $0.column < $1.column }
        var line = Array("\(row)".utf8)
        var at = 0
        for (column, value) in cells {
            guard column > at else { throw Invalid(cause: "row \(row) has a cell twice") }
            for _ in at..<column { line.append(UInt8(ascii: ",")) }
            at = column
            line.append(UInt8(ascii: "\""))
            line.append(
                value.problem?.rawValue ?? (value.isNumber ? Self.numberMark : Self.textMark)
            )
            for byte in value.text {
                if byte == UInt8(ascii: "\"") { line.append(byte) }
                line.append(byte)
            }
            line.append(UInt8(ascii: "\""))
            try checkLength(line.count + 1)
        }
        line.append(UInt8(ascii: "\n"))
        return line
    }

    private typealias Position = (column: Int, row: Int)

    /// Parses a cell range such as `C2:D9`.
    private static func range(_ text: String) -> (first: Position, last: Position)? {
        let corners = text.split(separator: ":").compactMap(position)
        return corners.count == 2 ? (corners[0], corners[1]) : nil
    }

    /// Parses a cell address such as `C5`, which is column 3 and row 5.
    private static func position(_ address: Substring) -> Position? {
        let letters = address.utf8.prefix { UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0 | 0x20 }
        guard 1...3 ~= letters.count else { return nil }
        let column = letters.reduce(0) { $0 * 26 + Int($1 & 0x1F) }
        return (column, Int(address[letters.endIndex...]) ?? 0)
    }
}
