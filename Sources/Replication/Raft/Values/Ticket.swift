/// The sequence number of one atomic write to the log on disk.
///
/// Tickets are issued and completed in order, and ticket 0 counts as complete from the start.
@frozen
public struct Ticket: Counter {
    public var rawValue: UInt64

    @inlinable
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
