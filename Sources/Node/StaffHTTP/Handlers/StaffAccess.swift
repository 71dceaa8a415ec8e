package import Access
package import HTTPCommon
package import HTTPSupport
package import Ledger
import LedgerAPI

/// Decides who may use the routes for staff, such as `POST /v1/sales` and `GET /v1/orders/W42`, on an HTTP port.
package enum StaffAccess: Sendable {
    /// Nobody may, because the port has no access control and may be public.
    case nobody
    /// Anyone who can connect may, because only staff can reach this address.
    case everybody
    /// Callers that the `NodeConnection` has already authorized may.
    case admitted(Authorizer)
    /// Callers with a valid token may.
    case tokens(Authorizer)

    /// The access that applies now: while roles aren't enforced, it is that of a node without them.
    private var current: StaffAccess {
        switch self {
        case .admitted(let authorizer) where authorizer.ifEnforced == nil: .nobody
        case .tokens(let authorizer) where authorizer.ifEnforced == nil: .everybody
        default: self
        }
    }

    /// The node's authorizer, whether or not it enforces roles now.
    var authorizer: Authorizer? {
        switch self {
        case .nobody, .everybody: nil
        case .admitted(let authorizer), .tokens(let authorizer): authorizer
        }
    }

    /// Returns the grant of a caller who has the permission, or nil if access control is off.
    ///
    /// A denial is logged under the name `operation`.
    package func grant(
        for request: HTTPRequest,
        needing need: AccessNeed,
        _ operation: String
    ) throws(HTTPProblem) -> AccessGrant? {
        lazy var token = HTTPCaller.token(in: request, or: .node)
        switch current {
        case .nobody: throw .staffOnly
        case .everybody: return nil
        case .admitted(let authorizer):
            let name = request[header: HTTPCaller.nameField].flatMap { Ledger.Actor($0) }
            // Looks the grant up again, so that a revocation takes effect at once. The token comes first, because the
            // token in the node's own data directory has no grant under a name.
            let grant =
                if let token { authorizer.grants.grant(token: token) } else {
                    authorizer.grants.grant(named: name ?? .anonymous)
                }
            // Orders' numbers can be guessed, so a visitor gets no further whatever its role. A command is checked later.
            guard let grant, grant.name != .anonymous || need == .commands else {
                throw HTTPProblem(.unauthenticated(showsToken: false))
            }
            // The handler doesn't check a request that arrives just before roles are enforced.
            guard grant.allows(need) else { throw HTTPProblem(.roleForbids(grant)) }
            return grant
        case .tokens(let authorizer):
            let origin = RequestOrigin(request)
            do throws(Authorizer.AuthorizationError) {
                // A sales channel may send some commands, but it isn't staff.
                if need == .commands {
                    _ = try authorizer.authorize(token: token, to: .books, operation, from: origin)
                }
                return try authorizer.authorize(token: token, to: need, operation, from: origin)
            } catch {
                if case .unknown(showsToken: false) = error { throw .tokenRequired }
                throw HTTPProblem(error)
            }
        }
    }
}

extension HTTPProblem {
    /// The caller has sent no token, where a certificate isn't enough.
    static let tokenRequired = HTTPProblem(
        .unauthenticated,
        detail: "a token is required here; sign in, or send Authorization: Bearer"
    )

    /// The request is for staff, and has arrived at an address that may be public.
    package static let staffOnly = HTTPProblem(
        .staffOnly,
        detail: """
            without roles, this address serves only what shoppers need; send the request to the node's \
            --staff-address, or turn roles on with 'estoque access grant'
            """
    )
}
