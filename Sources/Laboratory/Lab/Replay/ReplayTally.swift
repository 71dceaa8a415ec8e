import Ledger
import LedgerClient

/// The counters of a replay.
struct ReplayTally: Equatable, Sendable {
    /// Orders that were reserved, confirmed and fulfilled.
    var orders = 0
    /// The lines of those orders, after merging lines of the same item.
    var orderLines = 0
    /// The number of commands that returned sold goods.
    var returns = 0
    var adjustments = 0
    /// The number of lines of the file that have been replayed.
    var lines = 0
    /// Commands that were acknowledged.
    var commands = 0
    /// The number of commands that were refused or got no answer, which should be zero.
    var failures = 0
    var firstFailure: String?

    static func += (left: inout Self, right: Self) {
        left.orders += right.orders
        left.orderLines += right.orderLines
        left.returns += right.returns
        left.adjustments += right.adjustments
        left.lines += right.lines
        left.commands += right.commands
        left.failures += right.failures
        left.firstFailure = left.firstFailure ?? right.firstFailure
    }

    mutating func fail(_ error: EstoqueError) {
        failures += 1
        if firstFailure == nil { firstFailure = "\(error)" }
    }
}
