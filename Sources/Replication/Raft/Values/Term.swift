/// A Raft term, which has at most one leader.
///
/// A new node starts in term 0, and no entry has that term.
@frozen
public struct Term: Counter {
    public var rawValue: UInt64

    @inlinable
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
