/// The number of an entry in the log.
///
/// The first entry has index 1, and 0 stands for the position before it.
@frozen
public struct LogIndex: Counter {
    public var rawValue: UInt64

    @inlinable
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
