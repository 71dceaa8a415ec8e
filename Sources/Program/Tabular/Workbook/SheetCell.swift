import XML

/// One cell of a sheet, collected from its XML.
struct SheetCell {
    /// The content of a cell.
    struct Value {
        var text: [UInt8]
        /// Whether the workbook types the cell as a number, which always has a decimal point as its separator.
        var isNumber = false
        var problem: CellProblem?
    }

    let column: Int
    /// The range that an array formula in this cell fills, such as `C2:C9`.
    private(set) var arrayRange: String?
    private let type: String
    private let style: Int
    /// The content of `<v>`, or nil if the cell has no such element.
    private var stored: [UInt8]?
    private var formula: [UInt8]?
    private var inline = RichText()
    private var isInValue = false
    private var isInFormula = false

    init(column: Int, _ attributes: [String: String]) {
        self.column = column
        type = attributes["t"] ?? "n"
        style = attributes["s"].flatMap { Int($0) } ?? 0
    }

    /// Processes an XML event from inside the cell's element.
    mutating func take(_ event: XMLReader.Event) {
        switch event {
        case .start("v", _): (stored, isInValue) = ([], true)
        case .end("v"): isInValue = false
        case .start("f", let attributes):
            (formula, isInFormula) = ([], true)
            if attributes["t"] == "array" { arrayRange = attributes["ref"] }
        case .end("f"): isInFormula = false
        case .text(let bytes) where isInValue: stored? += bytes
        case .text(let bytes) where isInFormula: formula? += bytes
        default: inline.take(event)
        }
    }

    /// Returns the cell's value, or nil if the cell refers to a text that the workbook lacks.
    package func value(in workbook: Workbook) -> Value? {
        if let formula, !hasResult(in: workbook) {
            return Value(text: [UInt8(ascii: "=")] + formula, problem: .uncomputedFormula)
        }
        guard inline.bytes.isEmpty, let stored, !stored.isEmpty else {
            return Value(text: inline.bytes)
        }
        let text = String(decoding: stored, as: UTF8.self)
        switch type {
        case "s": return Int(text).flatMap { workbook.texts[$0] }.map { Value(text: Array($0)) }
        case "e": return Value(text: stored, problem: .error)
        case "b": return Value(text: Array((["1", "true"].contains(text) ? "TRUE" : "FALSE").utf8))
        case "n":
            if let number = Double(text), abs(number) >= 1e15 {
                return Value(text: stored, problem: .tooManyDigits)
            }
            let format =
                workbook.formats.indices.contains(style) ? workbook.formats[style] : .number
            let shown = CellNumber.text(text, format, from1904: workbook.countsFrom1904)
            return Value(text: Array(shown.utf8), isNumber: format == .number)
        default: return Value(text: CellText.unescaped(stored))
        }
    }

    /// Whether the cell's formula was computed.
    ///
    /// openpyxl stores an empty value for a formula, and XlsxWriter stores 0. A computed empty text has the type `str`.
    private func hasResult(in workbook: Workbook) -> Bool {
        guard let stored else { return !inline.bytes.isEmpty }
        if stored.isEmpty { return type == "str" }
        return !workbook.needsCalculation || stored != [UInt8(ascii: "0")]
    }
}
