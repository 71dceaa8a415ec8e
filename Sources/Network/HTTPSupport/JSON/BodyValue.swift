/// A parsed request body, whose objects are dictionaries so that ``JSONReader`` finds duplicate members in constant time.
package enum BodyValue: Equatable {
    case object([String: BodyValue])
    case list([BodyValue])
    case text(String)
    case integer(Int64)
    /// A number that isn't an integer, or is too large to represent exactly.
    case fraction
    case bool(Bool)
    case null
}
