package import Access
package import HTTPCommon
package import HTTPSupport
package import NIOCore
package import NodeInterface
import ServiceLifecycle

/// The HTTP server at the staff address, which serves the import page and the routes for staff.
package struct ImportServer: Service {
    private let server: HTTPListener

    /// Creates the server, which starts listening in `run`.
    ///
    /// With an `authorizer`, callers must authenticate.
    package init(
        service: any ImportService,
        node: any LedgerNode,
        authorizer: Authorizer? = nil,
        trustedProxies: TrustedProxies = TrustedProxies(),
        requestLog: RequestLog? = nil,
        host: String,
        port: Int,
        limits: ListenerLimits = ListenerLimits(),
        prepareChannel: ChannelPreparation? = nil,
        eventLoopGroup: any EventLoopGroup,
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void = { _ in }
    ) {
        let access = authorizer.map(WriteAccess.tokens) ?? .everybody
        server = .small(
            ImportResponder(
                service: service,
                writes: WriteResponder(node: node, access: access, limits: HTTPLimits()),
                orders: OrderResponder(
                    node: node,
                    access: access,
                    limits: HTTPLimits(),
                    log: requestLog
                ),
                session: SessionResponder(
                    authorizer: authorizer,
                    cookie: .node,
                    isSecure: prepareChannel != nil
                ),
                isLocal: LocalHost.isLocal(host)
            ),
            host: host,
            port: port,
            limits: limits,
            prepareChannel: prepareChannel,
            tracing: TraceHandler.Settings(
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
