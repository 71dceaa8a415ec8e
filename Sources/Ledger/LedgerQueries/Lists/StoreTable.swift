package import Ledger

/// A list about stores and their agents that can be read page by page.
package enum StoreTable: Hashable, Sendable {
    /// Lists the agent of one store, or all agents if the location is nil.
    case stores(LocationID?)
    /// Lists the open conflicts of one store, or of all stores if the location is nil.
    case conflicts(LocationID?)
    case quarantined(LocationID?)
    case allotments(LocationID)
    case levels(LocationID)
    case offers(LocationID)
    /// Lists the open reservations that hold units at the location.
    case openReservations(LocationID)
    /// Lists the open transfers from or to the location.
    case openTransfers(LocationID)

    /// The location to which the list is restricted, or nil for all locations.
    package var location: LocationID? {
        switch self {
        case .stores(let id), .conflicts(let id), .quarantined(let id): id
        case .allotments(let id), .levels(let id), .offers(let id), .openReservations(let id),
            .openTransfers(let id):
            id
        }
    }

    /// A hash of the table and its location, which binds a page token to this list.
    var fingerprint: UInt64 {
        var hash = QueryFingerprint(kind: 5)
        hash.add(number)
        hash.add(location?.text ?? "")
        return hash.value
    }

    private var number: UInt64 {
        switch self {
        case .stores: 1
        case .conflicts: 2
        case .quarantined: 3
        case .allotments: 4
        case .levels: 5
        case .offers: 6
        case .openReservations: 7
        case .openTransfers: 8
        }
    }
}

/// Rows of one table about stores, in the order of their keys.
package enum StoreRows: Equatable, Sendable {
    case stores([StoreReport])
    case conflicts([ConflictRow])
    case quarantined([QuarantinedFact])
    case allotments([AllotmentView])
    case levels([LevelView])
    case offers([Offer])
    /// Open reservations, in creation order.
    case reservations([Reservation])
    /// Open transfers, in creation order.
    case transfers([Transfer])
}

/// One page of a ``StoreTable``.
package struct StoreList: Equatable, Sendable {
    package var rows: StoreRows
    /// The token for the next page, or nil if this is the last page.
    ///
    /// A page may be short or even empty without being the last.
    package var nextPageToken: String?
    /// The ledger's current time, against which ages are measured.
    package var logTime = LogTime(microseconds: 0)
}

/// A store's agent, with the numbers of its open conflicts and quarantined facts.
package struct StoreReport: Equatable, Sendable {
    /// The value at which the counts in a report are capped.
    package static let countMax = 1_000

    package var agent: StoreAgent
    /// The number of open conflicts, capped at ``countMax``.
    package var openConflicts: Int
    /// The number of quarantined facts, capped at ``countMax``.
    package var quarantined: Int

    package init(agent: StoreAgent, openConflicts: Int, quarantined: Int) {
        self.agent = agent
        self.openConflicts = openConflicts
        self.quarantined = quarantined
    }
}

/// An open conflict with the key that names it.
package struct ConflictRow: Equatable, Sendable {
    package var key: StoreRecordKey
    package var conflict: Conflict
}
