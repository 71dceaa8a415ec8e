package import Ledger

/// Identifies a call within its history.
package struct CallID: Hashable, Comparable, Sendable {
    /// The call's index, counted from 0 in recording order.
    package let rawValue: Int

    init(_ rawValue: Int) { self.rawValue = rawValue }

    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The outcome of a call, as far as its client knows.
package enum CallOutcome: Equatable, Sendable {
    /// The ledger's answer, which is a success or a refusal by a business rule.
    case answered(Answer)
    /// The answer to a read.
    case read(ReadReport)
    /// The command certainly never reached the log, or no node answered the read.
    case notApplied
    /// The command may take effect at any later time, or never.
    case unknown
}

/// One call of a client, from its invocation to its return.
package struct HistoryCall: Equatable, Sendable {
    package let id: CallID
    /// The number of the client that made the call.
    package let client: Int
    package let operation: HistoryOperation
    /// The time just before the call was sent.
    package let invokedAt: HistoryInstant
    /// The time at which the client learned the outcome, or nil while the call is in flight.
    package internal(set) var returnedAt: HistoryInstant?
    /// The outcome as the client knows it, which is `unknown` while the call is in flight.
    package internal(set) var outcome: CallOutcome
}
