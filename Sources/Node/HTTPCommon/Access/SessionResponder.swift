package import Access
package import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1

/// Handles `POST /v1/session`, which signs a browser in or out.
package struct SessionResponder {
    private let installedAuthorizer: Authorizer?
    let cookie: SessionCookie
    /// Whether this server itself uses TLS.
    let isSecure: Bool

    package init(authorizer: Authorizer?, cookie: SessionCookie, isSecure: Bool) {
        installedAuthorizer = authorizer
        self.cookie = cookie
        self.isSecure = isSecure
    }

    /// The authorizer, or nil while roles aren't enforced.
    package var authorizer: Authorizer? { installedAuthorizer?.ifEnforced }

    private static let bodyBytesMax = 1_024

    package func respond(to request: HTTPRequest) async -> Reply {
        do throws(HTTPProblem) {
            guard request.method == .POST else { throw .methodNotAllowed(allow: "POST, OPTIONS") }
            try SameOrigin.check(request)
            // An HTML form on another site can't send this content type.
            guard request[header: "content-type"]?.hasPrefix("application/json") == true else {
                throw HTTPProblem(.unsupportedMediaType)
            }
            let text = try await Self.token(of: request)
            guard !text.isEmpty else { return reply(to: request, nil, nil) }
            guard let token = BearerToken(text),
                let grant = authorizer?.grants.grant(token: token.digest)
            else {
                throw HTTPProblem(
                    authorizer?.denyUnknownCaller(
                        showsToken: true,
                        "session",
                        from: RequestOrigin(request)
                    )
                        ?? .unknown(showsToken: true)
                )
            }
            return reply(to: request, token, grant)
        } catch {
            return error.reply
        }
    }

    private func reply(
        to request: HTTPRequest,
        _ token: BearerToken?,
        _ grant: AccessGrant?
    ) -> Reply {
        let role = grant.map { "\($0.namedRole)" }
        var reply = Reply.json(["name": .text(grant?.name.text), "role": .text(role)])
        let isSecure = isSecure || Self.cameOverTLS(request)
        reply.fields.append(("set-cookie", cookie.field(token, isSecure: isSecure)))
        return reply
    }

    /// Returns whether the browser used TLS to reach a proxy in front of this server.
    ///
    /// These headers need no trusted proxy: a client that lies only restricts its own cookie.
    private static func cameOverTLS(_ request: HTTPRequest) -> Bool {
        ["origin", "x-forwarded-proto"].contains {
            request[header: $0]?.lowercased().hasPrefix("https") == true
        }
    }

    private static func token(of request: HTTPRequest) async throws(HTTPProblem) -> String {
        let bytes = try await request.body(upTo: bodyBytesMax)
        return try BodyMembers.parse(BodyValue.read(bytes)) { $0.text("token") }
    }
}
