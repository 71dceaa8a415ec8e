import Histogram
import NIOCore

/// The load generator's counters and latency histogram.
struct LoadTally: Sendable {
    /// The latencies in the measured period, in microseconds.
    var latencies = Histogram<UInt64>(
        highestTrackableValue: 600_000_000,
        numberOfSignificantValueDigits: .three
    )
    /// The number of reservations acknowledged in the measured period.
    var operations = 0
    /// The longest time without an acknowledgement in the measured period.
    private(set) var longestPause = TimeAmount.zero
    private var lastAcknowledgedAt: NIODeadline?
    /// The number of reservations acknowledged in the whole run.
    var acknowledged = 0
    /// The number of reservations refused in the whole run.
    var refused = 0
    /// The number of retries in the whole run.
    var retried = 0
    /// The requests that were still unanswered when the run ended.
    var unknown: [LoadRequest] = []
    /// The reason for the first refusal, for the report.
    var firstRefusal: String?
    var firstRetry: String?
    /// Whether the measured period is in progress.
    private(set) var isMeasuring = false

    /// Starts or ends the measured period.
    mutating func measure(_ isMeasuring: Bool, at now: NIODeadline) {
        notePause(until: now)
        self.isMeasuring = isMeasuring
        lastAcknowledgedAt = isMeasuring ? now : nil
    }

    mutating func acknowledge(_ pending: LoadRequest, at now: NIODeadline) {
        acknowledged += 1
        guard isMeasuring else { return }
        operations += 1
        notePause(until: now)
        lastAcknowledgedAt = now
        let microseconds = (now - pending.began).nanoseconds / 1_000
        _ = latencies.record(UInt64(min(max(microseconds, 1), 600_000_000)))
    }

    private mutating func notePause(until now: NIODeadline) {
        guard let last = lastAcknowledgedAt else { return }
        longestPause = max(longestPause, now - last)
    }

    mutating func refuse(_ reason: String) {
        refused += 1
        if firstRefusal == nil { firstRefusal = reason }
    }

    mutating func retry(_ reason: String) {
        retried += 1
        if firstRetry == nil { firstRetry = reason }
    }
}
