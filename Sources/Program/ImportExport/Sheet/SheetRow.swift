import Foundation
import Ledger
import ProcessSupport
import Tabular

/// The cells of a products sheet's row that say which item it is about.
struct SheetRow: Sendable {
    let line: Int
    /// The row's own code in the form of a SKU, or as it is written if it is no valid SKU.
    let code: String
    /// The code that the variants of the row's product share, from a column of its own.
    var reference: String
    let name: String
    let options: [Attribute]
    let hasStock: Bool
    /// A hash of the cells other than the location and the quantity, if the sheet has a row for each location.
    let digest: UInt64?

    init(
        _ row: TableRow,
        _ header: TableHeader,
        options columns: [(index: Int, name: String)] = [],
        quantities: [Int] = []
    ) throws(Rejection) {
        func text(_ index: Int?) throws(Rejection) -> String {
            guard let index else { return "" }
            if let problem = row.cellProblem(index) {
                let message = problem.message(column: header.texts[index], text: row.trimmed(index))
                throw Rejection(.invalidCell, message)
            }
            return row.isVoid(index) ? "" : FieldText.oneLine(row.trimmed(index))
        }
        line = row.line
        let written = try text(header.index(of: "sku"))
        code = (try? FieldText.sku(written))?.text ?? written
        reference = FieldText.code(try text(header.index(of: "product")))
        try FieldText.refuseRounded(reference, "product", else: .malformed)
        name = try text(header.index(of: "title"))
        var options: [Attribute] = []
        for column in columns {
            let value = FieldText.code(try text(column.index)).replacing("|", with: "/")
            if !value.isEmpty { options.append(Attribute(name: column.name, value: value)) }
        }
        guard let listed = [Attribute](optionsText: try text(header.index(of: "options"))) else {
            throw Rejection(.malformed, "options must be like Size=M|Colour=Blue")
        }
        self.options = options + listed
        hasStock = quantities.contains(where: row.hasFigure)
        digest = header.index(of: "location").map { _ in
            let cells = header.names.indices.filter {
                ![nil, "location", "opening"].contains(header.names[$0])
            }
            let bytes = Array(cells.map(row.trimmed).joined(separator: "\0").utf8)
            return SipHash128(bytes.span).first
        }
    }

    /// Whether the row's code is one that a SKU can be made of; a code that a spreadsheet has rounded is not.
    var hasValidCode: Bool { (try? FieldText.sku(code)) != nil }

    /// The SKU that the row gets on request, or nil if it has nothing to make one of.
    var madeSKU: SKU? {
        guard code.isEmpty || hasValidCode && !options.isEmpty else { return nil }
        let base = [code, reference, MadeSKU.part(name)].first { !$0.isEmpty }
        return base.map { MadeSKU.make($0, options.map(\.value)) }
    }
}

/// Makes SKUs of a row's own cells, so that neither the other rows nor their order affects the result.
///
/// The results must never change, or a later import of the same sheet would create its items again.
enum MadeSKU {
    /// The most bytes of a long SKU that stand before its hash.
    private static let startMax = 48

    /// Returns a SKU such as `CAM-01-AZUL-M`, with a hash in place of what is too long or not allowed.
    static func make(_ base: String, _ values: [String]) -> SKU {
        let text = ([base] + values.map(part)).joined(separator: "-")
        if let sku = SKU(text) { return sku }
        let bytes = Array(text.utf8)
        let start = bytes.filter { 0x21...0x7E ~= $0 }.drop { $0 == UInt8(ascii: "-") }
        let head = start.isEmpty ? "ITEM" : String(decoding: start.prefix(startMax), as: UTF8.self)
        return SKU(
            unchecked: head + "-" + String(SipHash128(bytes.span).first, radix: 36).uppercased()
        )
    }

    /// Returns a text in capitals without accents, with a hyphen between its words.
    static func part(_ text: String) -> String {
        // `38,5` and `38.5` are one size, which a workbook writes with a point.
        folded(text).replacing(",", with: ".").uppercased()
            .split { !$0.isLetter && !$0.isNumber && $0 != "." && $0 != "+" }
            .map { $0.trimmingCharacters(in: ["."]) }.filter { !$0.isEmpty }.joined(separator: "-")
    }

    /// Returns a text without the differences of case, accents and spacing, which don't make it another name.
    static func folded(_ text: String) -> String { FieldText.plain(text).lowercased() }
}

extension [Attribute] {
    /// The options' values in a form that is the same for the same variant, whatever the options are called.
    var variantKey: [String] {
        map { MadeSKU.folded($0.value).replacing(",", with: ".") }.sorted()
    }
}
