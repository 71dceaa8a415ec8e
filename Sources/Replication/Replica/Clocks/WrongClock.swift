import Raft

/// A member whose clock definitely disagrees with the other members' clocks.
public struct WrongClock: Equatable, Sendable {
    public var node: NodeID
    /// The minimum amount by which the clock is ahead; negative if it is behind.
    public var microsecondsAhead: Int64

    public init(node: NodeID, microsecondsAhead: Int64) {
        self.node = node
        self.microsecondsAhead = microsecondsAhead
    }
}
