package import Access
package import HTTPSupport
package import Ledger
import LedgerAPI
package import NIOCore
package import NIOHTTP1

/// Whoever asks over HTTP is let in, or not, by the head of the request and the connection's certificate.
package enum HTTPCaller {
    /// What this server tells its own responders of the caller, if it is known; nobody else gets to say it.
    package static let nameField = "estoque-caller"
    /// The same for its address.
    static let clientField = "estoque-client"

    /// Why the request isn't done; nil when it is, and then `head` says who asks.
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

    /// The token that a request to a node shows.
    package static func token(in head: HTTPRequestHead) -> TokenDigest? {
        authorization(
            head.headers.first(name: "authorization"),
            or: .node,
            in: head.headers[canonicalForm: "cookie"]
        ).map { TokenDigest(authorization: $0) }
    }

    /// The same for a responder; `cookie` is the one that its server sets.
    package static func token(in request: HTTPRequest, or cookie: SessionCookie) -> TokenDigest? {
        authorization(
            request[header: "authorization"],
            or: cookie,
            in: request.head.headers["cookie"].map { $0[...] }
        ).map { TokenDigest(authorization: $0) }
    }

    /// What is shown: a program's header, or the cookie of somebody who has signed in on a page.
    package static func authorization(
        _ field: String?,
        or cookie: SessionCookie,
        in cookies: [Substring]
    ) -> String? {
        field ?? cookie.token(in: cookies).map { "Bearer \($0)" }
    }
}

extension HTTPProblem {
    /// Why a known caller may not have a command done.
    package init(_ objection: CommandAuthorizationError) {
        switch objection {
        case .role(let grant): self.init(.roleForbids(grant))
        case .scope(let grant): self.init(.outOfScope(grant))
        case .refused(let refusal): self.init(refusal)
        case .unreadable(let failure): self = .unreadable(failure)
        }
    }

    /// Why a caller isn't let in.
    package init(_ objection: Authorizer.AuthorizationError) {
        switch objection {
        case .notReady(let why): self.init(.notReady, detail: why)
        case .unknown(let showsToken): self.init(.unauthenticated(showsToken: showsToken))
        case .role(let grant): self.init(.roleForbids(grant))
        }
    }
}
