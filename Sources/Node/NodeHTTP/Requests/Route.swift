/// The node's HTTP routes, which also form the bounded set of `route` labels in the metrics.
enum Route: Hashable, CaseIterable, Sendable {
    case availability
    case availabilityBatch
    case item
    case itemLocations
    case items
    case location
    case locations
    case stock
    case offer
    case movements
    case reservation
    case transfer
    case sale
    case stores
    case store
    case conflicts
    case changes
    case changesPoll
    case holds
    case hold
    /// The route at this index of ``CommandRoute/all``.
    case command(Int)
    case order
    case findSale
    case orderPolicy
    case eraseCustomer
    case exportCustomer
    case cluster
    case clusterHistory
    case session
    case page
    case pageFile
    case openAPI
    case docs
    case docsStyle
    case live
    case ready
    case caughtUp
    case readyForWrites
    case metrics
    /// Every path that is none of the above.
    case other

    static let allCases: [Route] =
        [
            .availability, .availabilityBatch, .item, .itemLocations, .items, .location, .locations,
            .stock, .offer, .movements, .reservation, .transfer, .sale, .stores, .store, .conflicts,
            .changes, .changesPoll, .holds, .hold,
        ] + CommandRoute.all.indices.map(Route.command) + [
            .order, .findSale, .orderPolicy, .eraseCustomer, .exportCustomer,
            .cluster, .clusterHistory, .session, .page, .pageFile, .openAPI, .docs, .docsStyle,
            .live, .ready, .caughtUp, .readyForWrites, .metrics, .other,
        ]

    private static let indices = Dictionary(uniqueKeysWithValues: zip(allCases, 0...))

    /// The route's index in ``allCases``, which the metrics use as an array index.
    var index: Int {
        guard let index = Self.indices[self] else { preconditionFailure("\(self) is not listed") }
        return index
    }

    /// The route's label in the metrics.
    var label: String {
        switch self {
        case .availability: "availability"
        case .availabilityBatch: "availability_batch"
        case .item: "item"
        case .itemLocations: "item_locations"
        case .items: "items"
        case .location: "location"
        case .locations: "locations"
        case .stock: "stock"
        case .offer: "offer"
        case .movements: "movements"
        case .reservation: "reservation"
        case .transfer: "transfer"
        case .sale: "sale"
        case .stores: "stores"
        case .store: "store"
        case .conflicts: "conflicts"
        case .changes: "changes"
        case .changesPoll: "changes_poll"
        case .holds: "holds"
        case .hold: "hold"
        case .command(let index): CommandRoute.all[index].label
        case .order: "order"
        case .findSale: "find_sale"
        case .orderPolicy: "order_policy"
        case .eraseCustomer: "erase_customer"
        case .exportCustomer: "export_customer"
        case .cluster: "cluster"
        case .clusterHistory: "cluster_history"
        case .session: "session"
        case .page: "page"
        case .pageFile: "page_file"
        case .openAPI: "openapi"
        case .docs: "docs"
        case .docsStyle: "docs_style"
        case .live: "livez"
        case .ready: "readyz"
        case .caughtUp: "readyz_caught_up"
        case .readyForWrites: "readyz_write"
        case .metrics: "metrics"
        case .other: "other"
        }
    }

    /// Whether the route reads the ledger at a consistency level that the caller chooses.
    var isRead: Bool {
        switch self {
        case .availability, .availabilityBatch, .item, .itemLocations, .items, .location,
            .locations, .stock, .offer, .movements, .reservation, .transfer, .sale,
            .stores, .store, .conflicts:
            true
        default: false
        }
    }

    /// Whether the route's response never changes while the node runs.
    var isStatic: Bool {
        switch self {
        case .openAPI, .docs, .docsStyle: true
        default: false
        }
    }

    /// Whether the route is for monitoring, and so is served even beyond the connection limit.
    var isProbe: Bool {
        switch self {
        case .live, .ready, .caughtUp, .readyForWrites, .metrics: true
        default: false
        }
    }

    /// Whether the route changes something or takes personal data, in which case cross-origin requests are rejected.
    var isWrite: Bool {
        switch self {
        case .holds, .hold, .session, .command, .eraseCustomer, .exportCustomer: true
        default: false
        }
    }

    /// Whether the ``OrderResponder`` serves the route.
    var isAboutOrders: Bool {
        switch self {
        case .order, .findSale, .orderPolicy, .eraseCustomer, .exportCustomer: true
        default: false
        }
    }

    /// Whether the route is one of the ``CommandRoute``s.
    var isShopWrite: Bool { if case .command = self { true } else { false } }

    /// Whether the change feed serves the route.
    var isFeed: Bool { self == .changes || self == .changesPoll }

    var supportsGet: Bool { self != .availabilityBatch && !isWrite }

    /// The methods that the route supports, as the `Allow` header lists them.
    var allow: String {
        supportsGet ? "GET, HEAD, OPTIONS" : "POST, OPTIONS"
    }
}
