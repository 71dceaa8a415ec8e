/// Slows a replica down to the pace of its database, based on the backlog of applied changes not yet written to it.
///
/// | backlog, as a share of the limit | effect |
/// |---|---|
/// | from a quarter to half | the window for bulk writes shrinks, if other clients are writing |
/// | from half | applying waits after each turn, longer as the backlog grows |
/// | at the limit | applying pauses until the backlog has halved |
///
/// The short waits keep a node from reaching the full pause, which would stall every caller.
struct Backpressure {
    /// The wait per entry at the limit, rising linearly from half of it; this suits a database that writes 25,000 a
    /// second.
    private static let microsecondsPerEntry = 40
    /// An extra wait per entry that rises over the last eighth of the limit, for a database whose commits take seconds.
    private static let lastMicrosecondsPerEntry = 1_000
    /// The longest wait, which is far shorter than the timeout after which a node is considered unable to apply.
    private static let microsecondsMax = 200_000

    private let limit: Int
    private var backlog = 0
    private(set) var isPaused = false
    /// The time before which no more entries are applied.
    private(set) var resumesAt = NodeInstant(nanoseconds: 0)

    init(limit: Int) { self.limit = limit }

    mutating func update(backlog new: Int, now: NodeInstant) {
        let growth = new - backlog
        backlog = new
        if backlog >= limit { isPaused = true }
        if backlog <= limit / 2 {
            isPaused = false
            resumesAt = NodeInstant(nanoseconds: 0)
        } else if growth > 0 {
            let wait =
                ramp(Self.microsecondsPerEntry * growth, overLast: 2)
                + ramp(Self.lastMicrosecondsPerEntry * growth, overLast: 8)
            resumesAt = now.advanced(byNanoseconds: UInt64(min(wait, Self.microsecondsMax)) * 1_000)
        }
    }

    func scale(window: Int) -> Int {
        let quarter = max(limit / 4, 1)
        return window * min(max(2 * quarter - backlog, 0), quarter) / quarter
    }

    /// Scales `value` linearly from zero to its full size as the backlog crosses the last `1 / part` of the limit.
    private func ramp(_ value: Int, overLast part: Int) -> Int {
        let length = max(limit / part, 1)
        return value * min(max(backlog - limit + length, 0), length) / length
    }
}
