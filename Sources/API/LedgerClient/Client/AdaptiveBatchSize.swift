/// The number of rows for one call, adapted to what the link and the nodes handle in a target time.
///
/// A call that is too large for its link fails every time, and blocks the link for other calls meanwhile.
package struct AdaptiveBatchSize: Sendable {
    /// Rows for the next call.
    package private(set) var rows: Int
    private let bounds: ClosedRange<Int>
    private let time: Duration
    private let timeout: Duration

    /// It begins with the lower bound, and goes below only where that would take more than half of a call's
    /// `timeout`: one that is slow for its distance gets no quicker with fewer rows.
    package init(_ bounds: ClosedRange<Int>, in time: Duration, timeout: Duration) {
        rows = bounds.lowerBound
        self.bounds = bounds
        self.time = time
        self.timeout = timeout
    }

    /// A call with so many rows has ended after so long, whether it was answered or given up.
    package mutating func note(_ count: Int, took: Duration) {
        func fitting(in time: Duration) -> Int {
            Int(Double(count) * min(2, time / max(took, .nanoseconds(1))))
        }
        // A short one that was quick, such as the last, says nothing against longer ones.
        let next = took > time ? min(rows, fitting(in: time)) : max(rows, fitting(in: time))
        let fewest = min(bounds.lowerBound, fitting(in: timeout / 2))
        rows = min(max(next, fewest, 1), bounds.upperBound)
    }
}
