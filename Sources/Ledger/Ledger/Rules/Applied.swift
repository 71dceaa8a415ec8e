/// The result of applying one log entry.
public struct Applied: Equatable, Sendable {
    /// The answer to the request, or nil if the entry was a tick or a boundary.
    public var answer: Answer?
    /// The token of a boundary entry, after which the database must end its transaction.
    public var boundary: UInt64?

    public init(answer: Answer?, boundary: UInt64?) {
        self.answer = answer
        self.boundary = boundary
    }
}

extension Outcome {
    /// Whether a business rule refused the command.
    public var isRefusal: Bool {
        if case .refused = self { true } else { false }
    }
}
