package import Raft

/// A member whose clock surely shows another time than the others do.
package struct WrongClock: Equatable, Sendable {
    package var node: NodeID
    /// By how much at least; below zero it is behind.
    package var microsecondsAhead: Int64

    package init(node: NodeID, microsecondsAhead: Int64) {
        self.node = node
        self.microsecondsAhead = microsecondsAhead
    }
}
