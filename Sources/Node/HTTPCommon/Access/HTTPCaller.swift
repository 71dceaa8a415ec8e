package import Access
package import HTTPSupport
package import Ledger
import LedgerAPI
package import NIOCore
package import NIOHTTP1

/// Authenticates and authorizes HTTP callers, by the request's headers and the connection's certificate.
package enum HTTPCaller {
    /// The internal header that passes the caller's name to the responders; a client's own value is removed.
    package static let nameField = "estoque-caller"

    /// Authorizes a request: returns the error if it is denied, and otherwise adds the caller's name to `head`.
    package static func objection(
        to head: inout HTTPRequestHead,
        _ routeLabel: String,
        needing need: AccessNeed,
        from origin: RequestOrigin,
        on channel: any Channel,
        _ authorizer: Authorizer
    ) -> HTTPProblem? {
        guard need != .nothing, head.method != .OPTIONS else { return nil }
        do throws(Authorizer.AuthorizationError) {
            let grant = try authorizer.authorize(
                on: channel,
                token: token(in: head),
                to: need,
                routeLabel,
                from: origin
            )
            if grant.name != .anonymous {
                head.headers.add(name: nameField, value: grant.name.text)
            }
            return nil
        } catch {
            return HTTPProblem(error)
        }
    }

    /// Returns the digest of the token in a node request's `Authorization` header or session cookie.
    package static func token(in head: HTTPRequestHead) -> TokenDigest? {
        authorization(
            head.headers.first(name: "authorization"),
            or: .node,
            in: head.headers[canonicalForm: "cookie"]
        ).map { TokenDigest(authorization: $0) }
    }

    /// Returns the digest of the token in a request's `Authorization` header or in the given session cookie.
    package static func token(in request: HTTPRequest, or cookie: SessionCookie) -> TokenDigest? {
        authorization(of: request, or: cookie).map { TokenDigest(authorization: $0) }
    }

    /// Returns the `Authorization` header if there is one, and otherwise the session cookie's token in the same form.
    package static func authorization(of request: HTTPRequest, or cookie: SessionCookie) -> String?
    {
        let cookies = request.head.headers["cookie"].map { $0[...] }
        return authorization(request[header: "authorization"], or: cookie, in: cookies)
    }

    private static func authorization(
        _ field: String?,
        or cookie: SessionCookie,
        in cookies: @autoclosure () -> [Substring]
    ) -> String? {
        field ?? cookie.token(in: cookies()).map { "Bearer \($0)" }
    }
}

extension HTTPProblem {
    /// Converts the denial of an authenticated caller's command to an HTTP error.
    package init(_ objection: CommandAuthorizationError) {
        switch objection {
        case .role(let grant): self.init(.roleForbids(grant))
        case .scope(let grant): self.init(.outOfScope(grant))
        case .refused(let refusal): self.init(refusal)
        case .unreadable(let failure): self = .unreadable(failure)
        }
    }

    /// Converts a failure to authenticate or authorize a caller to an HTTP error.
    package init(_ objection: Authorizer.AuthorizationError) {
        switch objection {
        case .notReady(let why): self.init(.notReady, detail: why)
        case .unknown(let showsToken): self.init(.unauthenticated(showsToken: showsToken))
        case .role(let grant): self.init(.roleForbids(grant))
        }
    }
}
