import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI

/// Decides who may use the routes for staff, such as `POST /v1/sales` and `GET /v1/orders/W42`, on an HTTP port.
enum WriteAccess: Sendable {
    /// Nobody may, because the port has no access control and may be public.
    case nobody
    /// Anyone who can connect may, because only staff can reach this address.
    case everybody
    /// Callers that the `ConnectionHandler` has already authorized may.
    case admitted(Authorizer)
    /// Callers with a valid token may.
    case tokens(Authorizer)

    var authorizer: Authorizer? {
        switch self {
        case .nobody, .everybody: nil
        case .admitted(let authorizer), .tokens(let authorizer): authorizer
        }
    }

    /// Returns the caller's grant, or nil if access control is off; throws if the caller may not write here.
    func grant(for request: HTTPRequest) throws(HTTPProblem) -> AccessGrant? {
        switch self {
        case .nobody:
            throw HTTPProblem(
                .staffOnly,
                detail:
                    "send the request to the node's --staff-address, or start the node with --access roles"
            )
        case .everybody: return nil
        case .admitted(let authorizer):
            let name = request[header: HTTPCaller.nameField].flatMap { Ledger.Actor($0) }
            // Looks the grant up again, so that a revocation takes effect at once. The token comes first, because the
            // token in the node's own data directory has no grant under a name.
            let grant =
                if let token = HTTPCaller.token(in: request, or: .node) {
                    authorizer.grants.grant(token: token)
                } else {
                    authorizer.grants.grant(named: name ?? .anonymous)
                }
            guard let grant else { throw HTTPProblem(.unauthenticated(showsToken: false)) }
            return grant
        case .tokens(let authorizer): return try ImportCaller.grant(request, authorizer).0
        }
    }

    /// Returns the grant of a caller who has the route's permission, or nil if access control is off.
    ///
    /// An anonymous caller is refused whatever its role, because these routes show personal data by numbers that can be
    /// guessed.
    func namedGrant(for request: HTTPRequest, to route: Route) throws(HTTPProblem) -> AccessGrant? {
        guard case .tokens(let authorizer) = self else {
            let grant = try grant(for: request)
            if grant?.name == .anonymous { throw HTTPProblem(.unauthenticated(showsToken: false)) }
            return grant
        }
        do throws(Authorizer.AuthorizationError) {
            return try authorizer.authorize(
                token: HTTPCaller.token(in: request, or: .node),
                to: route.need,
                route.label,
                from: RequestOrigin(request)
            )
        } catch {
            throw HTTPProblem(error)
        }
    }
}
