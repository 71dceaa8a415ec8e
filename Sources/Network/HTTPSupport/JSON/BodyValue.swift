/// A JSON body as it came, before anybody knows what is asked.
package enum BodyValue: Equatable {
    case object([String: BodyValue])
    case list([BodyValue])
    case text(String)
    case integer(Int64)
    /// A number that isn't a whole one, or is too great.
    case fraction
    case bool(Bool)
    case null
}
