/// The meaning of the text that a scanner sent or a person typed.
///
/// Every text is a barcode, because shops also use codes of their own. A text that follows no standard has only itself
/// as a candidate.
package struct Barcode: Equatable, Sendable {
    /// The codes under which a catalogue may list the item, in the order in which to look them up.
    ///
    /// The first is always the text itself, so a code that a shop has given to an item never changes its meaning.
    package private(set) var candidates: [String]
    /// The item's Global Trade Item Number with 14 digits, if the text contains a valid one.
    package private(set) var gtin: String?
    /// The number of pieces or cases that a GS1 code states.
    package private(set) var count: Count?
    /// The net weight, volume, length or area that a GS1 code states.
    package private(set) var amount: NetAmount?
    /// The expiry date that a GS1 code states, or else its best-before date.
    package private(set) var expiry: LabelDate?
    /// The content of a scale's label, if the text fits one of the layouts.
    package private(set) var scaleLabel: ScaleLabel?
    /// Whether the text is an EAN-13 or a UPC-A that begins with 2, the range in which scales print their labels.
    package private(set) var isInScaleRange = false

    /// The two kinds of count in GS1 codes.
    package enum Count: Equatable, Sendable {
        /// The package with the GTIN contains this number of pieces.
        case pieces(Int64)
        /// A pallet or a carton contains this number of packages with the GTIN.
        case packages(Int64)
    }

    /// The length beyond which a text is not analyzed, which is more than a retail symbol holds.
    package static let bytesMax = 1_024

    /// Reads a text, and tries a store's scale layouts in their order.
    package init(_ text: String, layouts: [ScaleLayout] = []) {
        candidates = [text]
        guard text.utf8.count <= Self.bytesMax else { return }
        let data = Self.withoutSymbology(Array(text.utf8)[...])
        add([data.text])
        if let fields = GS1Fields(data) {
            (count, amount, expiry) = (fields.count, fields.amount, fields.expiry)
            take([fields.gtin])
            return
        }
        take(GTIN.readings(of: data))
        guard let digits = GTIN(data)?.digits else { return }
        isInScaleRange = digits.starts(with: "02".utf8) || digits.starts(with: "002".utf8)
        guard digits.first == .digit(0) else { return }
        scaleLabel = layouts.lazy.compactMap { $0.read(Array(digits[1...])) }.first
    }

    /// Removes the three characters, such as `]E0`, with which a scanner can name the kind of symbol.
    private static func withoutSymbology(_ bytes: ASCII) -> ASCII {
        bytes.count > 3 && bytes.first == UInt8(ascii: "]") ? bytes.dropFirst(3) : bytes
    }

    private mutating func take(_ readings: [GTIN]) {
        gtin = readings.first?.text
        add(readings.flatMap(\.spellings))
    }

    private mutating func add(_ codes: [String]) {
        var seen = Set(candidates)
        candidates += codes.filter { seen.insert($0).inserted }
    }
}
