/// A run of consecutive log entries with the same term; a few runs describe the terms of a whole log.
@frozen
public struct TermRun: Hashable, Sendable {
    /// The first index of the run, which ends where the next run starts or the log ends.
    public var first: LogIndex
    public var term: Term

    @inlinable
    public init(first: LogIndex, term: Term) {
        self.first = first
        self.term = term
    }
}
