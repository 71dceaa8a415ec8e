package import Ledger
package import Replica

/// A node's assessment of the members' clocks, for display to operators.
package struct ClockStatus: Equatable, Sendable {
    /// The members whose clocks are wrong, sorted by name.
    package var wrong: [WrongClock] = []
    /// Whether no majority of clocks agrees, in which case the ledger's time advances without them.
    package var isDisputed = false
    /// How far the ledger's time is ahead of the clocks, after they were once wrong; 0 if within the tolerance.
    package var ledgerMicrosecondsAhead: UInt64 = 0
    /// The timestamp that a new entry would have got a moment ago, from which the remaining time of holds is computed.
    package var ledgerTime: LogTime?

    package init() {}
}
