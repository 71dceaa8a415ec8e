package import Access
import HTTPCommon
package import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1
package import NodeInterface
package import NodeRoutes
import Synchronization

/// Authorizes the requests to the routes for staff at one address, and passes them to the routes' handlers.
package final class StaffResponder: Sendable {
    package let access: StaffAccess
    private static let handlers = Dictionary(
        uniqueKeysWithValues: StaffHandler.all.map { ($0.route, $0) }
    )
    private static let table = RouteTable(StaffHandler.all.map(\.route))
    private let node: any LedgerNode
    private let services: StaffServices
    private let limits: HTTPLimits
    private let log: RequestLog?
    /// The requests in flight, with commands counted apart so that slow lists can't use up the slots of sales.
    private let inFlight = Mutex([Bool: Int]())

    package init(
        node: any LedgerNode,
        access: StaffAccess,
        services: StaffServices,
        limits: HTTPLimits,
        log: RequestLog?
    ) {
        self.node = node
        self.access = access
        self.services = services
        self.limits = limits
        self.log = log
    }

    package func respond(to request: HTTPRequest, _ target: RequestTarget) async -> HTTPResponse {
        let route = target.route
        do throws(HTTPProblem) {
            guard let handler = Self.handlers[route] else { throw .notFound }
            guard route.supports(request.method) else {
                throw .methodNotAllowed(allow: Self.table.allow(route))
            }
            let grant = try access.grant(for: request, needing: route.need, route.label)
            if route.method == .POST { try SameOrigin.check(request) }
            let call = StaffCall(
                request: request,
                target: target,
                query: try ReadQuery(target, limits),
                grant: grant,
                authorizer: access.authorizer,
                node: node,
                services: services,
                limits: limits,
                log: log
            )
            defer { count(route, -1) }
            guard count(route, 1) <= limits.writesInFlightMax else {
                throw HTTPProblem(
                    .overloaded,
                    detail: "too many requests are in flight; retry shortly"
                )
            }
            return try await handler.respond(call)
        } catch {
            return error.reply.response(isShared: false)
        }
    }

    @discardableResult
    private func count(_ route: Route, _ change: Int) -> Int {
        inFlight.withLock { counts in
            counts[route.key == .required, default: 0] += change
            return counts[route.key == .required, default: 0]
        }
    }
}
