import NIOHTTP1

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
    /// The route at this index of ``StaffRoute/all``.
    case staff(Int)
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
        ] + StaffRoute.all.indices.map(Route.staff) + [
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
        case .staff(let index): StaffRoute.labels[index]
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

    /// Whether the ``NodeMonitor`` answers the route.
    var isMonitoring: Bool { isProbe || self == .cluster || self == .clusterHistory }

    /// Whether the route changes something or takes personal data, in which case cross-origin requests are rejected.
    var isWrite: Bool {
        switch self {
        case .holds, .hold, .session: true
        case .staff(let index): !StaffRoute.all[index].supports(.GET)
        default: false
        }
    }

    /// The route's declaration, if it is a route for staff.
    var declaration: StaffRoute? {
        if case .staff(let index) = self { StaffRoute.all[index] } else { nil }
    }

    /// Whether the request's body is a file, to which the limit on bodies doesn't apply.
    var takesFile: Bool { declaration?.takesFile ?? false }

    /// Whether the change feed serves the route.
    var isFeed: Bool { self == .changes || self == .changesPoll }

    var supportsGet: Bool { self != .availabilityBatch && !isWrite }

    /// The methods that the route supports, as the `Allow` header lists them.
    var allow: String {
        declaration?.allow ?? (supportsGet ? "GET, HEAD, OPTIONS" : "POST, OPTIONS")
    }
}
