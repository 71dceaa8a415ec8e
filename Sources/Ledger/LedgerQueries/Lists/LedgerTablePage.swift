package import Ledger

/// A table of the ledger that can be listed page by page.
package enum LedgerTable: UInt8, Equatable, Sendable {
    case locations = 1
    case levels = 2
    case reservations = 3
    case offers = 4
    case transfers = 5
}

/// Rows of one ledger table, in the order of their keys.
package enum LedgerTableRows: Equatable, Sendable {
    case locations([Location])
    case levels([LevelView])
    /// Those in volumes as they ended, then the others in the order of their creation.
    case reservations([Reservation])
    case offers([Offer])
    /// Those in volumes as they ended, then the others in the order of their creation.
    case transfers([Transfer])
}

/// One page of a ledger table.
package struct LedgerTablePage: Equatable, Sendable {
    package var rows: LedgerTableRows
    /// Nil when there is nothing behind this page.
    package var nextPageToken: String?
    /// When the agents of the locations in it were last heard of; those without an agent are left out.
    package var seen: [LocationID: LogTime] = [:]
    /// The ledger's time: how long an agent is silent is told by it.
    package var logTime = LogTime(microseconds: 0)
}
