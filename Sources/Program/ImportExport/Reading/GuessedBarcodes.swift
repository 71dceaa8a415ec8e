import Ledger
import ProcessSupport
import Tabular

/// Finds the usable codes in a column that is taken for barcodes only because of a name such as `EAN`.
///
/// Other systems check such a column loosely, and 0.2.0 ignored it. So a bad cell doesn't refuse its line: the item is
/// imported without the code, and the report names it.
struct GuessedBarcodes: Sendable {
    let index: Int
    private let sku: Int
    /// The first line that has each code as its barcode or as its SKU.
    private var owners: [ItemCode: (line: Int, isBarcode: Bool)] = [:]
    /// The codes that several lines have, since the import can't know which of them is right.
    private var shared: Set<ItemCode> = []
    private var leftOut: [Int: String] = [:]

    private static let examplesMax = 10

    init?(_ header: TableHeader) {
        guard let index = header.index(of: "barcodes"), header.isGuessed(index) else { return nil }
        self.index = index
        sku = header.required("sku")
    }

    mutating func note(_ row: TableRow) {
        let codes = parsed(row)
        if codes == nil { leftOut[row.line] = row.trimmed(index) }
        for code in codes ?? [] { claim(code, line: row.line, isBarcode: true) }
        claim(FieldText.code(row.trimmed(sku)), line: row.line, isBarcode: false)
    }

    private mutating func claim(_ text: String, line: Int, isBarcode: Bool) {
        let code = ItemCode(text)
        guard let owner = owners[code] else {
            owners[code] = (line, isBarcode)
            return
        }
        guard owner.line != line, owner.isBarcode || isBarcode else { return }
        shared.insert(code)
        if owner.isBarcode { leftOut[owner.line] = text }
        if isBarcode { leftOut[line] = text }
    }

    /// Returns the codes of a row that can be imported, once all rows have been noted.
    func codes(of row: TableRow) -> [String] {
        (parsed(row) ?? []).filter { !shared.contains(ItemCode($0)) }
    }

    /// Returns nil if the cell has anything other than barcodes.
    private func parsed(_ row: TableRow) -> [String]? {
        guard row.cellProblem(index) == nil else { return nil }
        let text = FieldText.oneLine(row.trimmed(index))
        guard !FieldText.isRounded(text) else { return nil }
        // A label prints one code in groups, as in `5 901234 123457`.
        let digits = text.filter { $0 != " " }
        if [8, 13].contains(digits.count), digits.allSatisfy({ "0"..."9" ~= $0 }) {
            return [digits]
        }
        let codes = FieldText.codes(text)
        let isValid = codes.allSatisfy {
            ItemCode.lengths.contains($0.utf8.count) && NameRule.plain.accepts($0)
                && $0.contains { "1"..."9" ~= $0 }
        }
        let isDistinct = Set(codes.map(ItemCode.init(_:))).count == codes.count
        return isValid && isDistinct && codes.count <= ItemCode.perItemMax ? codes : nil
    }

    /// A phrase for the user on the codes that are left out, or nil if there are none.
    var summary: String? {
        guard !leftOut.isEmpty else { return nil }
        let examples = leftOut.keys.sorted().prefix(Self.examplesMax).map {
            "'\(Printable.shortened(leftOut[$0] ?? ""))' on line \($0)"
        }
        return "barcodes that are invalid or belong to several items, and are left out: "
            + "\(leftOut.count) (\(examples.joined(separator: ", "))"
            + (leftOut.count > examples.count ? ", …)" : ")")
    }
}
