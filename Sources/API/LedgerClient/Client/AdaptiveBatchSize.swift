/// The number of rows for one call, adapted to what the link and the nodes handle in a target time.
///
/// A call that is too large for its link fails every time, and blocks the link for other calls meanwhile.
package struct AdaptiveBatchSize: Sendable {
    /// The number of rows to put into the next call.
    package private(set) var rows: Int
    private let bounds: ClosedRange<Int>
    private let time: Duration
    private let timeout: Duration

    /// Creates a batch size that starts at the lower bound and aims for calls that take `time`.
    ///
    /// It drops below that bound only if a call would otherwise take more than half of `timeout`, because fewer rows
    /// don't help a call that is slow from latency alone.
    package init(_ bounds: ClosedRange<Int>, in time: Duration, timeout: Duration) {
        rows = bounds.lowerBound
        self.bounds = bounds
        self.time = time
        self.timeout = timeout
    }

    /// Adjusts the size after a call with `count` rows has succeeded or failed in the time `took`.
    package mutating func note(_ count: Int, took: Duration) {
        func fitting(in time: Duration) -> Int {
            Int(Double(count) * min(2, time / max(took, .nanoseconds(1))))
        }
        // A small, quick call, such as the last one, is no reason to shrink the batch size.
        let next = took > time ? min(rows, fitting(in: time)) : max(rows, fitting(in: time))
        let fewest = min(bounds.lowerBound, fitting(in: timeout / 2))
        rows = min(max(next, fewest, 1), bounds.upperBound)
    }
}
