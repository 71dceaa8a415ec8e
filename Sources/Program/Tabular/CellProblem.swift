import ProcessSupport

/// The reason why a cell has no usable value, although its row can be read.
package enum CellProblem: UInt8, Sendable {
    /// The spreadsheet shows an error such as `#N/A`.
    case error = 3
    /// The workbook stores a formula without its result.
    case uncomputedFormula
    /// The number has more than the 15 digits that spreadsheets keep.
    case tooManyDigits

    /// The errors of English and Portuguese spreadsheets, which become plain text in a CSV file.
    static let errorTexts: Set = [
        "#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!", "#NUM!", "#NULL!", "#SPILL!", "#CALC!",
        "#ERROR!", "#N/D", "#VALOR!", "#NOME?", "#NÚM!", "#NULO!",
    ]

    /// Describes the cause and the remedy for a cell with the given text.
    package func message(column: String, text: String) -> String {
        let cell = "\(Printable.shortened(column)) '\(Printable.shortened(text))'"
        return switch self {
        case .error: "\(cell) is a spreadsheet error: correct the cell and save the file again"
        case .uncomputedFormula:
            "\(cell) is a formula that was never computed: open the file in a spreadsheet, "
                + "recalculate it and save it"
        case .tooManyDigits:
            "\(cell) is a number with more than the 15 digits that spreadsheets keep: format the "
                + "column as text and enter it again"
        }
    }
}
