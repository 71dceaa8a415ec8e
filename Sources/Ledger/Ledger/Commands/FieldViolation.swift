/// A field of a request that violates a limit or a format, regardless of the ledger's state.
public struct FieldViolation: Equatable, Sendable {
    /// The path of the field, such as `lines[2].quantity`.
    public var field: String
    /// The requirement that the field fails, in words for people.
    public var description: String

    public init(field: String, description: String) {
        self.field = field
        self.description = description
    }
}
