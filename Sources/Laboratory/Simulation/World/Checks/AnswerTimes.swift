import Ledger

/// Checks from the log times in answers that the ledger's time passes no faster than true time.
///
/// A leap would expire holds and remembered answers early, which other checks notice only if a client asks for one
/// again.
struct AnswerTimes: Sendable {
    /// The tolerance for the offset between clocks that count as agreeing.
    private static let slack = Span.seconds(10)

    private var earliest = UInt64.max
    private var latest = UInt64.min

    mutating func note(_ time: LogTime, at now: WorldTime) throws(Violation) {
        earliest = min(earliest, time.microseconds)
        latest = max(latest, time.microseconds)
        // Even a drifting clock runs at less than twice the true rate.
        guard latest - earliest <= (2 * now.nanoseconds + Self.slack) / 1_000 else {
            throw Violation(
                .noLeap,
                "answers are \((latest - earliest) / 1_000_000) s apart after \(now) s"
            )
        }
    }
}
