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
    /// Archived reservations in the order in which they ended, followed by the others in creation order.
    case reservations([Reservation])
    case offers([Offer])
    /// Archived transfers in the order in which they ended, followed by the others in creation order.
    case transfers([Transfer])
}

/// One page of a ledger table.
package struct LedgerTablePage: Equatable, Sendable {
    package var rows: LedgerTableRows
    /// The token for the next page, or nil if this is the last page.
    package var nextPageToken: String?
    /// The time at which the agent of each listed location was last seen; locations without an agent are omitted.
    package var seen: [LocationID: LogTime] = [:]
    /// The ledger's current time, against which the times in `seen` are measured.
    package var logTime = LogTime(microseconds: 0)
}
