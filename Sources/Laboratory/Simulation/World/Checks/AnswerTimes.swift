import Ledger

/// The earliest and the latest time in any answer: the ledger's time passes no faster than the world's.
///
/// A leap ends holds and forgets answers, but shows only if somebody asks for one of them again.
struct AnswerTimes: Sendable {
    /// What clocks may differ by while they agree.
    private static let slack = Span.seconds(10)

    private var earliest = UInt64.max
    private var latest = UInt64.min

    mutating func note(_ time: LogTime, at now: WorldTime) throws(Violation) {
        earliest = min(earliest, time.microseconds)
        latest = max(latest, time.microseconds)
        // A clock that drifts stays below twice the pace.
        guard latest - earliest <= (2 * now.nanoseconds + Self.slack) / 1_000 else {
            throw Violation(
                .noLeap,
                "answers are \((latest - earliest) / 1_000_000) s apart after \(now) s"
            )
        }
    }
}
