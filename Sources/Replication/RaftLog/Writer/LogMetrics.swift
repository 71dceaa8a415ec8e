/// The metrics of a `LogWriter`.
package struct LogMetrics: Hashable, Sendable {
    package var counters = LogCounters()
    /// The durations of the log's syncs.
    package var syncTimes = TimeHistogram()
    /// Whether the writer is waiting for disk space, or the last attempt to preallocate a segment failed.
    package var isShortOfSpace = false
}

/// A Prometheus-style histogram of durations, whose bucket bounds double.
package struct TimeHistogram: Hashable, Sendable {
    /// The upper bound of the first bucket; each following bound is twice the previous one.
    package static let firstBound = Duration.microseconds(64)
    /// The number of buckets that have an upper bound, the highest of which is about two seconds.
    package static let bucketCount = 16
    private static let bounds = (0..<bucketCount).compactMap(bound)

    /// The number of durations in each bucket; the last bucket has no upper bound.
    package private(set) var buckets = [UInt64](repeating: 0, count: bucketCount + 1)
    /// The number of durations recorded.
    package private(set) var count: UInt64 = 0
    package private(set) var sum = Duration.zero
    package private(set) var longest = Duration.zero

    package init() {}

    /// The upper bound of a bucket; `nil` for the last.
    package static func bound(of bucket: Int) -> Duration? {
        bucket < bucketCount ? firstBound * (1 << bucket) : nil
    }

    package mutating func record(_ duration: Duration) {
        buckets[Self.bounds.firstIndex { duration <= $0 } ?? Self.bucketCount] += 1
        count += 1
        sum += duration
        longest = max(longest, duration)
    }
}
