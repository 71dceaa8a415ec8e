/// Escapes text that a spreadsheet would otherwise evaluate as a formula.
///
/// Spreadsheets evaluate CSV cells such as `=1+1`, and even `+351 912`. Such text is written with a leading apostrophe,
/// which reading removes again.
package enum FormulaGuard {
    /// Returns the text for a CSV cell, with a leading apostrophe if it looks like a formula.
    package static func cell(_ text: String) -> String { isComputed(text.utf8) ? "'" + text : text }

    /// Returns the text for a workbook cell.
    ///
    /// The cell's type already marks it as text, so only text that looks escaped needs escaping.
    package static func typedCell(_ text: String) -> String {
        text.utf8.first == apostrophe ? cell(text) : text
    }

    /// Escapes a cell that is copied from another file.
    ///
    /// Signed numbers, and cells that are already escaped, stay unchanged.
    package static func sameCell(_ cell: String) -> String {
        let rest = cell.utf8.dropFirst()
        let isNumber =
            !rest.isEmpty
            && rest.allSatisfy {
                UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 || ".,".utf8.contains($0)
            }
        return isNumber || cell.utf8.first == apostrophe ? cell : Self.cell(cell)
    }

    /// Returns a cell's original text, without the apostrophe that escaping added.
    package static func text(_ cell: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        cell.first == apostrophe && isComputed(cell) ? cell.dropFirst() : cell
    }

    /// Returns whether the text looks like a formula.
    ///
    /// Leading apostrophes are ignored, so that they survive a round trip.
    private static func isComputed(_ text: some Collection<UInt8>) -> Bool {
        guard let first = text.first(where: { $0 != apostrophe }) else { return false }
        return signs.contains(first)
    }

    private static let apostrophe = UInt8(ascii: "'")
    private static let signs = ["=", "+", "-", "@", "\t", "\r"].map { UInt8(ascii: $0) }
}
