import Ledger

/// A ledger without a cluster, which applies one entry at a time by the real rules.
struct SequentialLedger {
    private(set) var state: InMemoryLedgerState
    /// Whether the next entries use paced expiry.
    var isPaced = false
    /// Whether the next entries follow the rules that record prices.
    var recordsPrices = false

    init(_ state: InMemoryLedgerState = InMemoryLedgerState()) { self.state = state }

    /// The log time between two entries in microseconds, unless an entry specifies its own time.
    static let stride: UInt64 = 1_000

    /// Applies a request as the next entry.
    mutating func apply(_ request: Request, at time: LogTime? = nil) -> Answer {
        guard let answer = apply(.request(request, stamp: time ?? nextTime)).answer else {
            preconditionFailure("a request is answered")
        }
        return answer
    }

    /// Advances the log time with a tick.
    mutating func tick(to time: LogTime) {
        _ = apply(LedgerEntry(stamp: time, content: .tick))
    }

    var position: Position { state.header.position }
    var time: LogTime { state.header.logTime }

    private var nextTime: LogTime { LogTime(microseconds: time.microseconds + Self.stride) }

    private mutating func apply(_ entry: LedgerEntry) -> Applied {
        var changes = LedgerChanges()
        var entry = entry
        entry.featureVersion = recordsPrices ? .newest : isPaced ? .pacedExpiry : .first
        let next = Position(position.rawValue + 1)
        return LedgerRules.apply(entry, at: next, to: &state, changes: &changes)
    }
}
