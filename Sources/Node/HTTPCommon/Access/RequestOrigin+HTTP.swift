package import Access
package import HTTPSupport
import Ledger
package import NIOCore
package import NIOHTTP1

extension RequestOrigin {
    /// The origin of a request that has arrived on a connection from `peer`.
    package init(_ head: HTTPRequestHead, from peer: IPAddress?, trusting proxies: TrustedProxies) {
        self.init(
            address: peer.map { proxies.client(behind: $0, head.headers) },
            trace: RequestTrace { head.headers.first(name: $0) }
        )
    }

    /// The origin of a request that a connection's delegate has passed on to a responder.
    package init(_ request: HTTPRequest) { self = request.origin as? Self ?? Self() }
}

extension TrustedProxies {
    /// Returns the client's address: the peer's own, or the one in `X-Forwarded-For` if the peer is a trusted proxy.
    func client(behind peer: IPAddress, _ headers: HTTPHeaders) -> IPAddress {
        client(behind: peer, forwardedFor: headers[canonicalForm: "x-forwarded-for"])
    }
}

extension RequestLog {
    /// Writes the access log's line for an HTTP request.
    ///
    /// The status is nil if the connection closed before a reply. This must run on the connection's loop, where the client's certificate is known.
    package func finished(
        _ head: HTTPRequestHead,
        status: Int?,
        since start: NIODeadline,
        from origin: RequestOrigin,
        on channel: any Channel,
        _ authorizer: Authorizer?
    ) {
        guard isAccessLogOn else { return }
        finished(
            head.method.rawValue,
            head.uri,
            status: status.map { "\($0)" } ?? "abandoned",
            since: start,
            by: authorizer?.ifEnforced?.grant(on: channel, token: HTTPCaller.token(in: head))?.name,
            from: origin
        )
    }
}
