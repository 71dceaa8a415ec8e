package import JSON

/// A query parameter of a ``Route``.
///
/// A string literal names a parameter that ``OpenAPI`` already describes, such as `page_size`.
package struct RouteParameter: Sendable, ExpressibleByStringLiteral {
    package let name: String
    package var meaning: String?
    package var schema: JSONValue?
    package var isRequired = false

    package init(_ name: String, _ meaning: String, _ schema: JSONValue, isRequired: Bool = false) {
        self.name = name
        self.meaning = meaning
        self.schema = schema
        self.isRequired = isRequired
    }

    package init(stringLiteral name: String) { self.name = name }
}

extension [RouteParameter] {
    /// The parameters with which a read chooses its consistency.
    static let consistency: Self = ["consistency", "max_staleness", "min_position"]
    /// The parameters of a read that returns a page.
    static let paging: Self = ["page_size", "page_token"] + consistency
}
