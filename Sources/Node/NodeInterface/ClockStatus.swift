package import Ledger
package import Replica

/// What a node makes of the members' clocks, for people.
package struct ClockStatus: Equatable, Sendable {
    /// By name.
    package var wrong: [WrongClock] = []
    /// No majority of clocks agrees: the ledger's time runs on without them.
    package var isDisputed = false
    /// So far the ledger's time is ahead, since clocks were wrong once; 0 within the tolerance.
    package var ledgerMicrosecondsAhead: UInt64 = 0
    /// What an entry would be stamped with, a moment ago: remaining times of holds count from it.
    package var ledgerTime: LogTime?

    package init() {}
}
