import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeInterface
import Synchronization

/// Authorizes the requests to ``StaffRoute``s at one address, and passes them to the routes' handlers.
final class StaffResponder: Sendable {
    let access: StaffAccess
    private let node: any LedgerNode
    private let services: StaffServices
    private let limits: HTTPLimits
    private let log: RequestLog?
    /// The requests in flight, with commands counted apart so that slow lists can't use up the slots of sales.
    private let inFlight = Mutex([Bool: Int]())

    init(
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

    func respond(
        to request: HTTPRequest,
        _ target: RequestTarget,
        _ route: StaffRoute
    ) async -> HTTPResponse {
        do throws(HTTPProblem) {
            guard route.supports(request.method) else { throw .methodNotAllowed(target.route) }
            let grant = try access.grant(for: request, needing: route.need, target.route.label)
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
            return try await route.respond(call)
        } catch {
            return error.reply.response(isShared: false)
        }
    }

    @discardableResult
    private func count(_ route: StaffRoute, _ change: Int) -> Int {
        inFlight.withLock { counts in
            counts[route.takesKey, default: 0] += change
            return counts[route.takesKey, default: 0]
        }
    }
}
