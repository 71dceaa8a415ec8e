/// A further name of an item, in the form in which it is compared.
public struct ItemCode: Hashable, Sendable {
    public let text: String

    /// Shorter ones would be taken for words of titles.
    package static let lengths = 6...64
    package static let perItemMax = 32
    /// What files may have between two of them.
    package static let separators = " ,;|"

    /// EAN-8, UPC, EAN-13 and GTIN-14 are one number with more or fewer zeros before it, which scanners and
    /// spreadsheets add and drop as they like.
    public init(_ code: String) {
        let count = code.utf8.count
        let isGTIN = (8...14).contains(count) && code.utf8.allSatisfy { (0x30...0x39).contains($0) }
        text = isGTIN ? String(repeating: "0", count: 14 - count) + code : code
    }
}

/// A barcode that means several units, written `CODE=UNITS`.
struct CaseCode {
    static let sizes: ClosedRange<Quantity> = 2...10_000

    let code: String
    let units: Quantity

    init?(_ text: String) {
        guard let mark = text.lastIndex(of: "="), let units = Quantity(text[mark...].dropFirst()),
            Self.sizes.contains(units), text[mark...] == "=\(units)"
        else { return nil }
        code = String(text[..<mark])
        self.units = units
    }
}

extension Field<Item> {
    /// What a scanner reads of one of its values.
    package func code(of value: String) -> String {
        bit == UpsertItem.Fields.cases.rawValue ? CaseCode(value)?.code ?? value : value
    }

    func codes(of item: Item) -> [String] {
        if case .codes(let path) = shape { item[path].map(code) } else { [] }
    }
}

extension Item {
    private static let codeFields = fields.filter {
        if case .codes = $0.shape { true } else { false }
    }

    /// As they were written.
    package var codes: [String] { Self.codeFields.flatMap { $0.codes(of: self) } }

    package func has(_ code: ItemCode) -> Bool { codes.contains { ItemCode($0) == code } }

    /// How many units one scan of a code of its means.
    package func units(of code: ItemCode) -> Quantity {
        cases.compactMap(CaseCode.init).first { ItemCode($0.code) == code }?.units ?? 1
    }
}
