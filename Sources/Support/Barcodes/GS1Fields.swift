/// The fields of a GS1-128, GS1 DataMatrix or Digital Link code that a till uses.
///
/// Each field begins with an application identifier. A field that is unknown or malformed is skipped, so that the item
/// is still found.
struct GS1Fields {
    let gtin: GTIN
    let count: Barcode.Count?
    let amount: NetAmount?
    let expiry: LabelDate?

    /// Reads a code, or returns nil if it has no valid GTIN.
    init?(_ code: ASCII) {
        guard let fields = Self.inLink(code) ?? Self.inBrackets(code) ?? Self.inElements(code)
        else { return nil }
        func value(_ identifier: String) -> ASCII? {
            fields.first { $0.starts(with: identifier.utf8) }?.dropFirst(identifier.utf8.count)
        }
        func number(_ identifier: String) -> Int64? {
            value(identifier).flatMap { $0.count <= 8 ? $0.number : nil }
        }
        guard let gtin = (value("01") ?? value("02")).flatMap(GTIN.init(_:)) else { return nil }
        self.gtin = gtin
        count =
            value("01") == nil
            ? number("37").map { .packages($0) } : number("30").map { .pieces($0) }
        amount = fields.lazy.compactMap(NetAmount.init(field:)).first
        expiry = (value("17") ?? value("15")).flatMap(LabelDate.init)
    }

    // MARK: Splitting a code into fields, each with its identifier

    /// The character that ends a field of variable length.
    private static let separator: UInt8 = 0x1D

    /// Splits the form in barcodes, where the fields follow each other.
    private static func inElements(_ code: ASCII) -> [ASCII]? {
        var fields: [ASCII] = []
        var rest = code.drop { $0 == separator }
        while !rest.isEmpty {
            guard let start = rest.prefix(2).number else { return nil }
            let length = fixedLength(ofFieldStarting: start)
            let field = rest.prefix(length ?? rest.count).prefix { $0 != separator }
            // A short field means other digits that only begin like a GS1 code, such as an EAN-13 with an add-on.
            guard field.count >= length ?? 3 else { return nil }
            fields.append(field)
            rest = rest.dropFirst(field.count).drop { $0 == separator }
        }
        return fields
    }

    /// Returns the length of a field that needs no separator, including its identifier.
    private static func fixedLength(ofFieldStarting digits: Int64) -> Int? {
        switch digits {
        case 0: 20
        case 1...3, 41: 16
        case 4: 18
        case 11...19: 8
        case 20: 4
        case 31...36: 10
        default: nil
        }
    }

    /// Splits the form that is printed under a barcode, such as `(01)…(17)…`.
    private static func inBrackets(_ code: ASCII) -> [ASCII]? {
        guard code.first == UInt8(ascii: "(") else { return nil }
        return code.filter { $0 != UInt8(ascii: " ") }.split(separator: UInt8(ascii: "("))
            .compactMap { field(in: $0, dividedBy: ")") }
    }

    /// Splits a Digital Link, a web address whose path has `/01/GTIN` and whose query has more fields.
    private static func inLink(_ code: ASCII) -> [ASCII]? {
        guard code.begins(withWord: "https://") || code.begins(withWord: "http://") else {
            return nil
        }
        let address = code.prefix { $0 != UInt8(ascii: "#") }
        let path = address.prefix { $0 != UInt8(ascii: "?") }
        let segments = path.split(separator: UInt8(ascii: "/")).dropFirst(2)
        let key = zip(segments, segments.dropFirst()).first { $0.text == "01" && GTIN($1) != nil }
        guard let key else { return nil }
        let parameters = address.dropFirst(path.count + 1).split { "&;".utf8.contains($0) }
        return [key.0 + key.1] + parameters.compactMap { field(in: $0, dividedBy: "=") }
    }

    /// Joins an identifier and its value, unless the identifier has a length that would change its meaning.
    private static func field(in pair: ASCII, dividedBy mark: Unicode.Scalar) -> ASCII? {
        let identifier = pair.prefix { $0 != UInt8(ascii: mark) }
        guard identifier.isDigits, let start = identifier.prefix(2).number,
            identifier.count == ((31...36).contains(start) ? 4 : 2)
        else { return nil }
        return identifier + pair.dropFirst(identifier.count + 1)
    }
}
