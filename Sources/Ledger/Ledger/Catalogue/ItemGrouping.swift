/// How a report adds up the rows of several items.
public enum ItemGrouping: Equatable, Sendable, LosslessStringConvertible {
    /// All variants of a product share a row, and any other item has its own.
    case product
    /// The items with the same value of this option, or else attribute, share a row, as do all that have neither.
    case attribute(String)

    package static let rule =
        "must be product, or attribute:NAME with the name of an attribute or an option"
    private static let prefix = "attribute:"

    /// Parses `product` or `attribute:NAME`.
    public init?(_ text: String) {
        if text == "product" {
            self = .product
            return
        }
        let name = text.utf8.dropFirst(Self.prefix.utf8.count)
        guard text.utf8.starts(with: Self.prefix.utf8),
            (1...LedgerLimits.titleBytesMax).contains(name.count)
        else { return nil }
        self = .attribute(String(decoding: name, as: UTF8.self))
    }

    public var description: String {
        switch self {
        case .product: "product"
        case .attribute(let name): Self.prefix + name
        }
    }
}
