import Histories
import Ledger

/// Checks a small history by trying every order that real time allows, with the ledger's real rules.
///
/// It is slow, but as simple as possible: every call is a separate operation, including retries, and each state is a
/// whole ledger.
struct BruteForce {
    /// How log time restricts the possible orders.
    enum Time {
        /// Each entry gets the log time of its answer whatever came before, and times in reservations are ignored.
        ///
        /// Use this for histories in which nothing expires.
        case ignored
        /// Log time must rise from entry to entry, and unseen ticks may lie between entries.
        case rising
    }

    private let calls: [HistoryCall]
    private let time: Time
    /// For each call, whether it is still to be placed in the order.
    private var isOpen: [Bool]

    private init(_ history: HistoryRecorder, _ time: Time) {
        calls = history.calls.filter { call in
            switch (call.operation, call.outcome) {
            case (_, .notApplied), (.read, .unknown): false
            default: true
            }
        }
        self.time = time
        isOpen = Array(repeating: true, count: calls.count)
    }

    /// Whether some order explains the history.
    static func explains(_ history: HistoryRecorder, _ time: Time = .ignored) -> Bool {
        var search = BruteForce(history, time)
        return search.complete(InMemoryLedgerState())
    }

    private mutating func complete(_ state: InMemoryLedgerState) -> Bool {
        let rest = calls.indices.filter { isOpen[$0] && mustHappen(calls[$0]) }
        guard let deadline = rest.compactMap({ calls[$0].returnedAt }).min() else { return true }
        for index in calls.indices where isOpen[index] && begin(calls[index]) <= deadline {
            isOpen[index] = false
            for next in states(after: calls[index], from: state) where complete(next) {
                return true
            }
            isOpen[index] = true
        }
        guard time == .rising, let expiry = state.earliestExpiry else { return false }
        var expired = SequentialLedger(state)
        expired.tick(to: expiry)
        return complete(expired.state)
    }

    private func mustHappen(_ call: HistoryCall) -> Bool { call.outcome != .unknown }

    /// Returns the earliest time at which a call may take effect, which for a read allows for its reported staleness.
    private func begin(_ call: HistoryCall) -> HistoryInstant {
        guard case .read(_, let promise) = call.operation, case .read(let report) = call.outcome
        else { return call.invokedAt }
        if case .linearizable = promise { return call.invokedAt }
        guard let staleness = report.claimedStaleness else { return HistoryInstant(nanoseconds: 0) }
        let begin = call.invokedAt.nanoseconds
        return HistoryInstant(nanoseconds: begin < staleness ? 0 : begin - staleness)
    }

    /// Returns the ledger after a call if its result matches the observed one, and otherwise an empty array.
    private func states(
        after call: HistoryCall,
        from state: InMemoryLedgerState
    ) -> [InMemoryLedgerState] {
        switch (call.operation, call.outcome) {
        case (.read(let subject, _), .read(let report)):
            let found = state.value(of: subject)
            return plain(found) == plain(report.value) ? [state] : []
        case (.command(let request), .answered(let observed)):
            var state = state
            switch time {
            case .ignored:
                state.header.logTime = LogTime(microseconds: observed.logTime.microseconds - 1)
            case .rising:
                guard observed.replayed || state.header.logTime < observed.logTime else {
                    return []
                }
            }
            var ledger = SequentialLedger(state)
            let answer = ledger.apply(
                request,
                at: observed.replayed ? LogTime(microseconds: 0) : observed.logTime
            )
            return plain(answer.outcome) == plain(observed.outcome) ? [ledger.state] : []
        case (.command(let request), _):
            var ledger = SequentialLedger(state)
            _ = ledger.apply(request, at: LogTime(microseconds: 0))
            return [ledger.state]
        default: return []
        }
    }

    // MARK: - Without times

    private func plain(_ outcome: Outcome) -> Outcome {
        guard case .reservation(let reservation) = outcome else { return outcome }
        return .reservation(plain(reservation))
    }

    private func plain(_ value: ReadValue) -> ReadValue {
        guard case .reservation(let reservation?) = value else { return value }
        return .reservation(plain(reservation))
    }

    private func plain(_ reservation: Reservation) -> Reservation {
        guard time == .ignored else { return reservation }
        var plain = reservation
        plain.expireTime = LogTime(microseconds: 0)
        plain.maxExpireTime = LogTime(microseconds: 0)
        return plain
    }
}
