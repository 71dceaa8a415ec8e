/// Slows a replica down to the pace of its database, by one signal: the backlog of applied changes that it lacks.
///
/// | backlog, of the limit | effect |
/// |---|---|
/// | from a quarter to half | the bulk window closes, if others write |
/// | from half | applying waits after each turn, and the longer the larger the backlog is |
/// | all | applying pauses until the backlog has halved |
///
/// The waits keep a node away from the pause, during which every caller would stall.
struct Backpressure {
    /// The wait for each entry at the limit, which grows evenly from half; it suits a database that takes 25,000 a second.
    private static let microsecondsPerEntry = 40
    /// A further wait that grows over the last eighth, for a database that takes seconds for a transaction.
    private static let lastMicrosecondsPerEntry = 1_000
    /// Far less than it takes for other nodes to conclude that this one can't apply.
    private static let microsecondsMax = 200_000

    private let limit: Int
    private var backlog = 0
    private(set) var isPaused = false
    /// Nothing is applied before this.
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

    /// Rises from zero to `value` over the last `1 / part` of the limit.
    private func ramp(_ value: Int, overLast part: Int) -> Int {
        let length = max(limit / part, 1)
        return value * min(max(backlog - limit + length, 0), length) / length
    }
}
