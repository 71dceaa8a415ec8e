/// A time on the Raft core's logical clock, which advances only with `Input.tick`.
///
/// The driver decides how long a tick lasts; the core only counts ticks.
@frozen
public struct Tick: Counter {
    public var rawValue: UInt64

    @inlinable
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
