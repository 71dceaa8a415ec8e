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

extension Item {
    private static let codePaths = fields.compactMap { field -> Field<Item>.Path<[String]>? in
        if case .codes(let path) = field.shape { path } else { nil }
    }

    /// As they were written.
    package var codes: [String] { Self.codePaths.flatMap { self[keyPath: $0] } }

    package func has(_ code: ItemCode) -> Bool { codes.contains { ItemCode($0) == code } }
}
