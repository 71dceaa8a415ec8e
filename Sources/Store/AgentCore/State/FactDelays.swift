package import Ledger

/// A histogram of the time from a fact to its acknowledgement, by the agent's clock.
///
/// Each acknowledgement is counted once, for its oldest fact, so the histogram shows the worst case.
package struct FactDelays: Equatable, Sendable {
    /// The upper bounds of the buckets in milliseconds, not including the last, unbounded bucket.
    package static let bounds: [UInt64] = [
        10, 25, 50, 100, 250, 1_000, 5_000, 60_000, 600_000, 3_600_000, 86_400_000,
    ]

    /// The count in each bucket, not cumulative.
    package private(set) var counts = [UInt64](repeating: 0, count: bounds.count + 1)
    /// The sum of all delays.
    package private(set) var sum = Milliseconds(0)

    /// Records one delay, which counts as zero if the clock was set back.
    mutating func note(from claimed: LogTime, to now: LogTime) {
        let delay = now > claimed ? (now.microseconds - claimed.microseconds) / 1_000 : 0
        let bucket = Self.bounds.firstIndex { delay <= $0 } ?? Self.bounds.count
        counts[bucket] += 1
        sum = sum + Milliseconds(delay)
    }
}
