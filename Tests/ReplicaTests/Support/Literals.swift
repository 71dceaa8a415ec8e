public import Ledger

/// Lets tests write identifiers as string literals.
extension ClientIdentifier {
    /// Creates an identifier without validating it.
    public init(stringLiteral text: String) { self.init(unchecked: text) }
}

extension SKU: ExpressibleByStringLiteral {}
extension LocationID: ExpressibleByStringLiteral {}
