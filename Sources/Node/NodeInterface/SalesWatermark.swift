package import Ledger

/// A time up to which the sales of all connected stores are in the ledger.
///
/// Heartbeats advance it without a log entry, so it is part of a read's stamp rather than of the cached items.
package struct SalesWatermark: Equatable, Sendable {
    package var time: LogTime
    /// The watermark covers the stores that were connected at this position, and is valid for any later state.
    package var position: Position

    package init(time: LogTime, position: Position) {
        self.time = time
        self.position = position
    }
}
