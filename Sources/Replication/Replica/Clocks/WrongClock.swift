import Raft

/// A member whose clock surely shows another time than the others do.
public struct WrongClock: Equatable, Sendable {
    public var node: NodeID
    /// By how much at least; below zero it is behind.
    public var microsecondsAhead: Int64

    public init(node: NodeID, microsecondsAhead: Int64) {
        self.node = node
        self.microsecondsAhead = microsecondsAhead
    }
}
