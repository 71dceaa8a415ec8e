/// A barcode, normalized for comparison.
public struct ItemCode: Hashable, Sendable {
    public let text: String

    /// The allowed lengths of a barcode.
    ///
    /// A shorter code could be mistaken for a word of a title in a search.
    package static let lengths = 6...64
    package static let perItemMax = 32
    static let scaleDigitsMax = 6
    /// The characters that may separate two barcodes in an import file.
    package static let separators = " ,;|"

    /// Normalizes a barcode by padding numeric codes to 14 digits.
    ///
    /// EAN-8, UPC, EAN-13 and GTIN-14 differ only in their leading zeros, which scanners and spreadsheets add and drop
    /// freely.
    public init(_ code: String) {
        let count = code.utf8.count
        let isGTIN = (8...14).contains(count) && code.utf8.allSatisfy { (0x30...0x39).contains($0) }
        text = isGTIN ? String(repeating: "0", count: 14 - count) + code : code
    }

    /// Normalizes an item's number on scale labels, which equals no barcode because a barcode has no space.
    public init(scaleCode: String) { text = "scale \(scaleCode.drop { $0 == "0" })" }
}

/// The barcode of a pack that contains several units, written as `CODE=UNITS`.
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
    /// Returns the scannable barcode in one of this field's values, without the `=UNITS` suffix of a case code.
    package func code(of value: String) -> String {
        bit == UpsertItem.Fields.cases.bits ? CaseCode(value)?.code ?? value : value
    }

    func codes(of item: Item) -> [String] {
        if case .codes(let path) = shape { item[path].map(code) } else { [] }
    }
}

extension Item {
    private static let codeFields = fields.filter {
        if case .codes = $0.shape { true } else { false }
    }

    /// All of the item's barcodes, including those of cases, without normalization.
    package var codes: [String] { Self.codeFields.flatMap { $0.codes(of: self) } }

    /// The normalized codes by which the item is found: its barcodes and its scale code.
    package var lookupCodes: [ItemCode] {
        codes.map { ItemCode($0) } + (scaleCode.isEmpty ? [] : [ItemCode(scaleCode: scaleCode)])
    }

    package func has(_ code: ItemCode) -> Bool { lookupCodes.contains(code) }

    /// Returns the number of units that one scan of `code` stands for: the size of the case, or else 1.
    package func units(of code: ItemCode) -> Quantity {
        cases.compactMap(CaseCode.init).first { ItemCode($0.code) == code }?.units ?? 1
    }
}
