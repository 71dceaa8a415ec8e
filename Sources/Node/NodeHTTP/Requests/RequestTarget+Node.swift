import HTTPSupport
import Ledger
import NIOHTTP1
import NodeRoutes
import StaffHTTP

extension RequestTarget {
    /// Parses the target of a request to the node.
    init(_ text: String, method: HTTPMethod = .GET) {
        self = Route.table.target(text, method: method)
    }

    /// The permission that the request needs: the route's, except that `as_of` requires an authenticated caller.
    var need: AccessNeed {
        let isHistorical = route == .stock && QueryParameters(query).contains { $0.name == "as_of" }
        return isHistorical ? .named : route.need
    }

    /// Whether the HTTP address serves the target to `caller` while roles are not enforced.
    ///
    /// The operations page is static, but would have nothing to show. ``StaffAccess`` decides on the routes for staff.
    func isOpen(to caller: AccessGrant) -> Bool {
        route.kind == .staff || caller.allows(isOperationsPage ? .operations : need)
    }
}
