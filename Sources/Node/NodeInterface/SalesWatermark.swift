package import Ledger

/// A time up to which the sales of all connected stores are in the ledger.
///
/// Heartbeats move it on without a log entry, so it travels with the stamp of a read and not with the items.
package struct SalesWatermark: Equatable, Sendable {
    package var time: LogTime
    /// It holds for the stores that were connected at this position, in any state from this position on.
    package var position: Position

    package init(time: LogTime, position: Position) {
        self.time = time
        self.position = position
    }
}
