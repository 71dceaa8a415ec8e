package import Access
package import Carts
package import HTTPCommon
package import HTTPSupport
package import Ledger
package import NodeRoutes
package import StaffHTTP
package import WebAssets

/// Where the node's HTTP server listens, and the limits on its clients.
package struct NodeHTTPConfiguration: Sendable {
    package var host: String
    /// 0 lets the system choose; see `onServerRunning` of ``NodeHTTPServer``.
    package var port: Int
    package var limits = HTTPLimits()
    /// Adds what each connection needs below HTTP, such as TLS.
    package var prepareChannel: ChannelPreparation?
    /// Takes over connections that speak HTTP/2, if gRPC shares this port.
    package var takeHTTP2: ChannelPreparation?
    /// Authorizes callers while it enforces roles; nil with `--access open`.
    package var authorizer: Authorizer?
    package var hosts = AcceptedHosts()
    /// The rights of every caller while roles are not enforced: a shopper's, because this address may be public.
    package var callerWithoutRoles = AccessGrant(
        name: .anonymous,
        role: .channel,
        locations: [],
        tokens: []
    )
    /// The proxies whose `X-Forwarded-For` header is trusted.
    package var trustedProxies = TrustedProxies()
    /// The node's cart service, which gRPC shares.
    ///
    /// If it is nil, the server makes one from ``limits``.
    package var carts: CartService?
    /// The access log.
    package var requestLog: RequestLog?
    package var storefront = Storefront()
    package var staff = StaffServices()

    package init(host: String = "127.0.0.1", port: Int = 8080) {
        self.host = host
        self.port = port
    }
}
