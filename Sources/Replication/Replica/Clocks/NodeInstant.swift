/// A reading of a node's own monotonic clock, in nanoseconds.
///
/// The clock includes time during which the machine was suspended, so that staleness bounds keep growing. Readings of
/// different nodes are never compared.
public struct NodeInstant: Hashable, Comparable, Sendable {
    public let nanoseconds: UInt64

    public init(nanoseconds: UInt64) { self.nanoseconds = nanoseconds }

    public static func < (left: NodeInstant, right: NodeInstant) -> Bool {
        left.nanoseconds < right.nanoseconds
    }

    /// Returns the nanoseconds from `earlier` to this reading, or 0 if `earlier` is in fact later.
    public func nanoseconds(since earlier: NodeInstant) -> UInt64 {
        nanoseconds > earlier.nanoseconds ? nanoseconds - earlier.nanoseconds : 0
    }

    public func advanced(byNanoseconds duration: UInt64) -> NodeInstant {
        NodeInstant(nanoseconds: nanoseconds &+ duration)
    }
}
