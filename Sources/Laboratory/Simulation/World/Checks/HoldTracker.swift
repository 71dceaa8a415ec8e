import Ledger

/// Checks how long holds last, measured from the client's request to the end of the hold.
struct HoldTracker: Sendable {
    /// Identifies one version of a hold, since each change to a hold starts a new lifetime.
    private struct Key: Hashable {
        var id: ReservationID
        var version: UInt64
    }

    private struct Promise {
        var requestedAt: WorldTime
        var answeredAt: WorldTime
        var lasts: Nanoseconds
    }

    /// How much earlier or later than promised a hold may end, to allow for elections and clock offsets.
    private static let slack = Span.seconds(10)
    /// The longest lifetime of a hold whose expiry a run waits for at its end.
    private static let shortMax = Span.seconds(2)

    /// The maximum drift of the monotonic clocks, in parts per million.
    private let driftPPM: UInt64
    private var promises: [Key: Promise] = [:]
    private var ended: [Key: WorldTime] = [:]
    private var short: [Key] = []

    init(driftPPM: Int) { self.driftPPM = UInt64(driftPPM) }

    /// Records the lifetime that an answer promised for a hold.
    mutating func answered(
        _ intent: ClientIntent,
        _ answer: Answer,
        at now: WorldTime
    ) throws(Violation) {
        guard case .reservation(let hold) = answer.outcome, hold.state == .held else { return }
        let key = Key(id: hold.id, version: hold.version)
        guard promises[key] == nil, hold.expireTime > answer.logTime else { return }
        let lasts = (hold.expireTime.microseconds - answer.logTime.microseconds) * 1_000
        promises[key] = Promise(requestedAt: intent.requestedAt, answeredAt: now, lasts: lasts)
        if lasts <= Self.shortMax { short.append(key) }
        if let end = ended[key] { try check(key, endedAt: end) }
    }

    /// Records that a node saw a hold expire, and checks the hold's lifetime if this is the first such report.
    mutating func expired(_ hold: Reservation, at now: WorldTime) throws(Violation) {
        let key = Key(id: hold.id, version: hold.version - 1)
        guard ended[key] == nil else { return }
        ended[key] = now
        try check(key, endedAt: now)
    }

    private func check(_ key: Key, endedAt end: WorldTime) throws(Violation) {
        guard let promise = promises[key] else { return }
        let lasted = end.nanoseconds - promise.requestedAt.nanoseconds
        // The clock of an unreachable peer is estimated from its last reply, so drift can accumulate over the run.
        let drift = 2 * end.nanoseconds / 1_000_000 * driftPPM
        guard lasted + Self.slack + drift >= promise.lasts else {
            throw Violation(
                .holds,
                "\(key.id) was held for \(lasted / 1_000_000) ms, but \(promise.lasts / 1_000_000) ms were promised"
            )
        }
    }

    /// Returns whether a short hold has yet to expire, and throws if one is overdue after the faults have ended.
    func isWaiting(
        for state: SimulatedLedgerState,
        healedAt: WorldTime,
        at now: WorldTime
    ) throws(Violation) -> Bool {
        var isWaiting = false
        for key in short {
            guard let promise = promises[key], let hold = state.reservation(key.id),
                hold.state == .held, hold.version == key.version
            else { continue }
            isWaiting = true
            let latest = max(promise.answeredAt, healedAt)
                .advanced(by: promise.lasts * 3 / 2 + Self.slack)
            guard now <= latest else {
                throw Violation(
                    .holds,
                    "\(key.id) was to be held for \(promise.lasts / 1_000_000) ms, and still is"
                )
            }
        }
        return isWaiting
    }
}
