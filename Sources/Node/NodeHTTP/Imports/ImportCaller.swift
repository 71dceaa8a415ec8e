import Access
import HTTPCommon
import HTTPSupport
import Ledger
package import LedgerAPI
import NIOHTTP1

/// Who brings in files, where a node has roles.
package struct ImportCaller: Sendable {
    /// What the ledger calls them.
    package let name: String
    /// Sees everybody's imports.
    package let isAdmin: Bool
    /// By which the ledger knows them.
    package let token: BearerToken
}

extension ImportCaller {
    private static let routeLabel = "imports"

    /// Who asks, if they may bring in anything at all: what exactly, the ledger decides line by line.
    init(_ request: HTTPRequest, _ authorizer: Authorizer) throws(HTTPProblem) {
        let (grant, token) = try Self.grant(request, authorizer)
        self.init(name: grant.name.text, isAdmin: grant.role == .admin, token: token)
    }

    /// What somebody may do who may write.
    ///
    /// Only a token will do, since an import shows it to the ledger.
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
            throw HTTPProblem(.unauthenticated, detail: "who writes here is known by a token")
        }
        do throws(Authorizer.AuthorizationError) {
            // What came in before is looked up in the books, and lines become commands.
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
