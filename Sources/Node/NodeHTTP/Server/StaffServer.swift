package import Access
package import HTTPCommon
package import HTTPSupport
package import NIOCore
package import NodeInterface
import NodeRoutes
import ServiceLifecycle
package import StaffHTTP
package import WebAssets

/// The HTTP server at the staff address, which serves the pages and routes for staff and operators.
package struct StaffServer: Service {
    private let server: HTTPListener

    /// Creates the server, which starts listening in `run`.
    ///
    /// While the `authorizer` enforces roles, callers must authenticate.
    package init(
        services: StaffServices,
        node: any LedgerNode,
        monitor: NodeMonitor,
        authorizer: Authorizer? = nil,
        hosts: AcceptedHosts = AcceptedHosts(),
        trustedProxies: TrustedProxies = TrustedProxies(),
        requestLog: RequestLog? = nil,
        storefront: Storefront = Storefront(),
        host: String,
        port: Int,
        limits: ListenerLimits = ListenerLimits(),
        prepareChannel: ChannelPreparation? = nil,
        eventLoopGroup: any EventLoopGroup,
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void = { _ in }
    ) {
        server = HTTPListener(
            StaffAddressResponder(
                staff: StaffResponder(
                    node: node,
                    access: authorizer.map(StaffAccess.tokens) ?? .everybody,
                    services: services,
                    limits: HTTPLimits(),
                    log: requestLog
                ),
                reads: ReadService(node: node, configuration: NodeHTTPConfiguration()),
                monitor: monitor,
                pages: PageResponder(storefront) { node.publishedSettings },
                session: SessionResponder(
                    authorizer: authorizer,
                    cookie: .node,
                    isSecure: prepareChannel != nil
                ),
                hosts: hosts
            ),
            host: host,
            port: port,
            limits: limits,
            prepareChannel: prepareChannel,
            tracing: RequestTracing(
                proxies: trustedProxies,
                log: requestLog,
                authorizer: authorizer
            ),
            eventLoopGroup: eventLoopGroup,
            onListening: onServerRunning
        )
    }

    /// Serves until graceful shutdown or cancellation; throws if the address can't be bound.
    package func run() async throws { try await server.run() }
}
