/// An entry's index and term, which together identify the entry across all nodes' logs.
@frozen
public struct LogPosition: Hashable, Sendable, CustomStringConvertible {
    public var index: LogIndex
    public var term: Term

    @inlinable
    public init(index: LogIndex, term: Term) {
        self.index = index
        self.term = term
    }

    /// The position before the very first entry of a log.
    public static let zero = Self(index: 0, term: 0)

    /// The position as `INDEX@TERM`, the notation of scenario scripts.
    public var description: String { "\(index)@\(term)" }

    /// Returns whether a log that ends at this position is at least as up to date as one that ends at `other`.
    ///
    /// This is the election restriction (Raft thesis, section 3.6.1): the later last term wins, and with equal terms
    /// the longer log wins.
    @inlinable
    public func isAtLeastAsUpToDate(as other: Self) -> Bool {
        term != other.term ? term > other.term : index >= other.index
    }
}
