import Access
import HTTPCommon
import HTTPSupport
import Ledger
package import LedgerAPI
import NIOHTTP1

/// The authenticated user of the import page, on a node that enforces roles.
package struct ImportCaller: Sendable {
    /// The name of the user's grant.
    package let name: String
    /// Whether the user is an admin, who sees everybody's imports.
    package let isAdmin: Bool
    /// The user's token, which the import sends with its commands.
    package let token: BearerToken
}

extension ImportCaller {
    private static let routeLabel = "imports"

    /// Authenticates a caller who may import at all; each row's command is authorized separately later.
    init(_ request: HTTPRequest, _ authorizer: Authorizer) throws(HTTPProblem) {
        let (grant, token) = try Self.grant(request, authorizer)
        self.init(name: grant.name.text, isAdmin: grant.role == .admin, token: token)
    }

    /// Returns the grant and token of a caller who may both query history and send commands.
    ///
    /// A certificate isn't enough, because an import must pass the token on to the ledger.
    static func grant(
        _ request: HTTPRequest,
        _ authorizer: Authorizer
    ) throws(HTTPProblem) -> (AccessGrant, BearerToken) {
        let origin = RequestOrigin(request)
        let token = HTTPCaller.authorization(
            request[header: "authorization"],
            or: .node,
            in: request.head.headers["cookie"].map { $0[...] }
        ).flatMap { BearerToken(authorization: $0) }
        guard let token else {
            authorizer.recordDenial(.unauthenticated, of: nil, Self.routeLabel, from: origin)
            throw HTTPProblem(
                .unauthenticated,
                detail: "a token is required here; sign in, or send Authorization: Bearer"
            )
        }
        do throws(Authorizer.AuthorizationError) {
            // An import looks up earlier imports in the history, and then sends its rows as commands.
            _ = try authorizer.authorize(
                token: token.digest,
                to: .books,
                Self.routeLabel,
                from: origin
            )
            return (
                try authorizer.authorize(
                    token: token.digest,
                    to: .commands,
                    Self.routeLabel,
                    from: origin
                ),
                token
            )
        } catch {
            throw HTTPProblem(error)
        }
    }
}
