/// A reading of a node's own monotonic clock, in nanoseconds.
///
/// The clock counts time that the machine spent suspended: an age must not stand still with it.
/// Readings of two nodes are never compared.
public struct NodeInstant: Hashable, Comparable, Sendable {
    public let nanoseconds: UInt64

    public init(nanoseconds: UInt64) { self.nanoseconds = nanoseconds }

    public static func < (left: NodeInstant, right: NodeInstant) -> Bool {
        left.nanoseconds < right.nanoseconds
    }

    /// The nanoseconds from `earlier` to this reading; 0 when it is not earlier.
    public func nanoseconds(since earlier: NodeInstant) -> UInt64 {
        nanoseconds > earlier.nanoseconds ? nanoseconds - earlier.nanoseconds : 0
    }

    public func advanced(byNanoseconds duration: UInt64) -> NodeInstant {
        NodeInstant(nanoseconds: nanoseconds &+ duration)
    }
}
