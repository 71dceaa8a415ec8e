package import Ledger

/// An event that the driver passes to `AgentCore`.
package enum AgentInput: Equatable, Sendable {
    /// A till's request, which is answered exactly once under the ticket.
    indirect case till(ticket: UInt64, TillRequest)
    /// The cluster may be reachable, and has this id if the id is known.
    ///
    /// A ledger that was restored from a backup has a new cluster id.
    case connected(to: Reference?)
    /// The cluster can't be reached.
    case disconnected
    /// The result of a call to the cluster.
    case answered(call: UInt64, ClusterAnswer)
    /// Rows from the feed, in order, which cover whole log entries.
    case changes([FeedRow], after: Position, through: Position)
    /// The feed has ended.
    case feedLost(FeedLoss)
    /// The store's current catalogue entry.
    indirect case described(Location)
    /// Time has passed.
    case tick
}

/// Why the feed ended.
package enum FeedLoss: Equatable, Sendable {
    /// The connection broke, and the feed can be resumed at the same position.
    case broken
    /// The rows after the position are gone, so the mirror must be downloaded again.
    case compacted
}

/// An action for the driver to perform, which depends only on state that is already durable.
package enum AgentEffect: Equatable, Sendable {
    indirect case answer(ticket: UInt64, TillAnswer)
    /// Sends a call to the cluster.
    indirect case call(ClusterCall)
    /// Follows the location's feed after this position, and ends any earlier feed.
    case follow(after: Position)
    /// Schedules a tick at this time of the monotonic clock, replacing any tick scheduled before.
    case wake(at: Milliseconds)
    /// Closes the connection and connects again.
    case redial
}
