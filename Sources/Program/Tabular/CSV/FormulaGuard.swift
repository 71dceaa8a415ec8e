/// Keeps text that looks like a formula text.
///
/// Spreadsheets compute what a CSV file has in its cells, whatever it was meant to be: `=1+1`, and `+351 912` too.
/// Such text is written behind an apostrophe, and read without it.
package enum FormulaGuard {
    /// The text as a cell of a CSV file has it.
    static func cell(_ text: String) -> String { isComputed(text.utf8) ? "'" + text : text }

    /// The text as a cell of a workbook has it, whose type says already that it is text.
    static func typedCell(_ text: String) -> String {
        text.utf8.first == apostrophe ? cell(text) : text
    }

    /// A cell of unknown meaning, as another file has it: numbers stay numbers.
    package static func sameCell(_ cell: String) -> String {
        let rest = cell.utf8.dropFirst()
        let isNumber =
            !rest.isEmpty
            && rest.allSatisfy {
                UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 || DecimalSign($0) != nil
            }
        return isNumber || cell.utf8.first == apostrophe ? cell : Self.cell(cell)
    }

    /// The text that such a cell stands for.
    static func text<Bytes: BidirectionalCollection<UInt8>>(_ cell: Bytes) -> Bytes.SubSequence {
        cell.first == apostrophe && isComputed(cell) ? cell.dropFirst() : cell[...]
    }

    /// Text with an apostrophe of its own gets another, so that it keeps the first.
    private static func isComputed(_ text: some Collection<UInt8>) -> Bool {
        guard let first = text.first(where: { $0 != apostrophe }) else { return false }
        return signs.contains(first)
    }

    private static let apostrophe = UInt8(ascii: "'")
    private static let signs = ["=", "+", "-", "@", "\t", "\r"].map { UInt8(ascii: $0) }
}
