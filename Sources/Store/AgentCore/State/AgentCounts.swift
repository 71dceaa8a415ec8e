/// The agent's counters since it started.
package struct AgentCounts: Equatable, Sendable {
    /// The number of sales.
    package var sales: UInt64 = 0
    /// The number of facts of all kinds.
    package var facts: UInt64 = 0
    /// The number of till requests that were refused.
    package var refused: UInt64 = 0
    /// The number of units sold beyond the allotment.
    package var overdrawnUnits: UInt64 = 0
    /// The number of facts for which the ledger reported a conflict.
    package var conflicts: UInt64 = 0
    /// The number of facts that the ledger quarantined instead of booking.
    package var quarantined: UInt64 = 0
    /// The number of reconnections caused by a stalled outbox.
    package var redials: UInt64 = 0
    /// The number of full downloads of the mirror.
    package var resyncs: UInt64 = 0
    /// The number of price edits that the ledger refused.
    package var editsRefused: UInt64 = 0
    /// The number of grant requests.
    package var grants: UInt64 = 0
    /// A histogram of the time from a fact to its acknowledgement.
    package var delays = FactDelays()

    package init() {}
}
