import Ledger
import ProcessSupport
import Tabular

/// Reads a column that is taken for barcodes because of a name such as `EAN`.
///
/// Other systems fill such a column with a placeholder, such as `SEM GTIN` or `0`, for an item without a code.
struct GuessedBarcodes: Sendable {
    let index: Int
    private let sku: Int
    /// The first line that has each code as its barcode or as its SKU.
    private var owners: [ItemCode: (line: Int, isBarcode: Bool)] = [:]
    /// The codes that several lines have, since the import can't know which of them is right, with two of those lines.
    private var shared: [ItemCode: [Int]] = [:]

    init?(_ header: TableHeader) {
        guard let index = header.index(of: "barcodes"), header.isGuessed(index) else { return nil }
        self.index = index
        sku = header.required("sku")
    }

    mutating func note(_ row: TableRow) {
        for code in parsed(row) ?? [] { claim(code, line: row.line, isBarcode: true) }
        claim(FieldText.code(row.trimmed(sku)), line: row.line, isBarcode: false)
    }

    private mutating func claim(_ text: String, line: Int, isBarcode: Bool) {
        let code = ItemCode(text)
        guard let owner = owners[code] else {
            owners[code] = (line, isBarcode)
            return
        }
        guard owner.line != line, owner.isBarcode || isBarcode else { return }
        shared[code] = [owner.line, line]
    }

    /// Returns the codes of a row, once all rows have been noted.
    func codes(of row: TableRow) throws(Rejection) -> [String] {
        let text = row.trimmed(index)
        try FieldText.refuseRounded(text, "barcode", else: .malformed)
        guard let codes = parsed(row) else {
            throw Rejection(
                .malformed,
                "'\(Printable.shortened(text))' is not a barcode: correct or empty the cell"
            )
        }
        for code in codes {
            guard let other = shared[ItemCode(code)]?.first(where: { $0 != row.line }) else {
                continue
            }
            throw Rejection(
                .repeated,
                "the barcode \(code) is also on line \(other): keep it for only one item"
            )
        }
        return codes
    }

    /// Returns nil if the cell has anything other than barcodes or a placeholder.
    private func parsed(_ row: TableRow) -> [String]? {
        guard row.cellProblem(index) == nil else { return nil }
        let text = FieldText.oneLine(row.trimmed(index))
        guard !FieldText.isRounded(text) else { return nil }
        guard text.contains(where: { "1"..."9" ~= $0 }) else { return [] }
        // A label prints one code in groups, as in `5 901234 123457`.
        let digits = text.filter { $0 != " " }
        if [8, 13].contains(digits.count), digits.allSatisfy({ "0"..."9" ~= $0 }) {
            return [digits]
        }
        // A spreadsheet or pandas may write a code as a number: `4.006.381.333.931`, or `4006381333931.0`.
        if text.contains(where: { $0 == "." || $0 == "," || $0 == "\u{A0}" }),
            let number = (try? NumberText(text, .point)) ?? (try? NumberText(text, .comma)),
            number.mark.isEmpty, !number.hasFraction
        {
            let whole = String(number.digits.prefix { $0 != "." })
            if [8, 12, 13, 14].contains(whole.count), whole.allSatisfy(\.isNumber) {
                return [whole]
            }
        }
        let codes = FieldText.codes(text)
        let isValid = codes.allSatisfy {
            ItemCode.lengths.contains($0.utf8.count) && NameRule.plain.accepts($0)
                && $0.contains { "1"..."9" ~= $0 }
        }
        let isDistinct = Set(codes.map(ItemCode.init(_:))).count == codes.count
        return isValid && isDistinct && codes.count <= ItemCode.perItemMax ? codes : nil
    }
}
