import Ledger
import LedgerQueries
import NodeInterface

/// A parsed read: the requested resource and the required consistency.
struct ReadRequest: Equatable, Sendable {
    enum Resource: Equatable, Sendable {
        /// The availability of each SKU, at one location or over all locations that sell online.
        case availability([SKU], at: LocationID?)
        case item(SKU)
        /// The locations at which an item can be picked up.
        case itemLocations(SKU, LocationPage)
        case stock(LocationID, SKU)
        case stockAsOf(LocationID, SKU, AsOf)
        case reservation(ReservationID)
        case transfer(TransferID)
        case sale(SaleID)
        case offer(LocationID, SKU)
        case search(ItemSearch)
        case location(LocationID)
        case locations(pageSize: Int, token: String?)
        case history(HistoryQuery)
        /// A page of the list of stores or of conflicts.
        case storeTable(StoreTable, pageSize: Int, token: String?)
        /// The record of one store's agent.
        case store(LocationID)
    }

    var resource: Resource
    var consistency: Consistency
    /// Whether the reply may be cached; false for a `POST`.
    var isCacheable: Bool
    /// Whether the node enforces roles, and the caller has shown no credentials.
    var isAnonymous = false

    /// Whether shared caches may store the reply: true for the catalogue and stock, false for documents and history.
    var isShared: Bool {
        switch resource {
        case .availability, .item, .itemLocations, .stock, .offer, .search, .location,
            .locations:
            isCacheable
        case .stockAsOf, .reservation, .transfer, .sale, .history, .storeTable, .store: false
        }
    }

    /// The SKUs whose items the read needs; empty for other resources.
    var skus: [SKU] {
        switch resource {
        case .availability(let skus, _): skus
        case .item(let sku), .stock(_, let sku), .itemLocations(let sku, _): [sku]
        default: []
        }
    }

    /// The location that must exist for the read to succeed, if any.
    var location: LocationID? {
        switch resource {
        case .availability(_, let location): location
        case .stock(let location, _): location
        default: nil
        }
    }

    var isSearch: Bool { if case .search = resource { true } else { false } }

    /// Whether the read is answered from the database rather than from memory.
    var isDatabaseQuery: Bool {
        switch resource {
        case .search, .history, .stockAsOf, .locations, .storeTable, .store: true
        default: false
        }
    }
}
