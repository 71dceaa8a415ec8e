import HTTPSupport
import Ledger

extension Route {
    /// The permission that a caller needs for this route.
    var need: AccessNeed {
        switch self {
        case .availability, .availabilityBatch, .item, .itemLocations, .items, .location,
            .locations, .stock, .offer, .changes, .changesPoll:
            .goods
        case .reservation: .holds
        case .holds, .hold: .carts
        case .staff(let index): StaffRoute.all[index].need
        case .movements, .transfer, .sale, .stores, .store, .conflicts: .books
        case .cluster, .clusterHistory, .metrics: .operations
        // Pages are static and fetch their data separately, and health probes have no credentials.
        case .page, .pageFile, .openAPI, .docs, .docsStyle, .live, .ready, .caughtUp,
            .readyForWrites,
            .session, .other:
            .nothing
        }
    }
}

extension RequestTarget {
    /// The permission that the request needs: the route's, except that `as_of` requires an authenticated caller.
    var need: AccessNeed {
        let isHistorical = route == .stock && QueryParameters(query).contains { $0.name == "as_of" }
        return isHistorical ? .named : route.need
    }

    /// Whether the HTTP address serves the target to `caller` while roles are not enforced.
    ///
    /// The operations page is static, but would have nothing to show. ``StaffAccess`` decides on the routes for staff.
    func isOpen(to caller: AccessGrant) -> Bool {
        route.declaration != nil || caller.allows(isOperationsPage ? .operations : need)
    }
}
