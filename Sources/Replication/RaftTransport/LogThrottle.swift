import NIOCore

/// Limits logging to one line per interval, and counts the lines that it suppresses.
struct LogThrottle {
    private let interval: TimeAmount
    private var opensAt: NIODeadline?
    private var suppressed = 0

    init(interval: TimeAmount) {
        self.interval = interval
    }

    /// Returns nil if a line must be suppressed now, or else the number of lines suppressed since the last one.
    mutating func admit(at now: NIODeadline) -> Int? {
        if let opensAt, now < opensAt {
            suppressed += 1
            return nil
        }
        opensAt = now + interval
        defer { suppressed = 0 }
        return suppressed
    }
}
