import Raft

/// When a node closes a transaction: the members take turns by the wall clock.
///
/// They apply the same entries at the same moments, so they would else all write to SQLite at once, and no majority
/// would be quick meanwhile. A wrong clock costs only that.
enum SealTurns {
    /// Microseconds from one transaction to the node's next turn: a quarter of `period` to five quarters.
    static func pause(
        of node: NodeID,
        among members: [NodeID],
        period: UInt64,
        wallMicroseconds now: UInt64
    ) -> UInt64 {
        guard period > 0, let place = members.firstIndex(of: node) else { return period }
        let turn = period * UInt64(place) / UInt64(members.count)
        let pause = (turn + period - now % period) % period
        return pause < period / 4 ? pause + period : pause
    }
}
