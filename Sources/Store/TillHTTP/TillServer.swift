package import Access
package import AgentCore
package import HTTPCommon
package import HTTPSupport
package import Ledger
package import NIOCore
package import NodeInterface
import ServiceLifecycle

/// The limits on what tills may do over HTTP.
package struct TillLimits: Sendable {
    package var listener: ListenerLimits
    /// Bytes of a request's body.
    package var bodyBytesMax = 65_536
    /// Writes under way at once; more are answered 503.
    package var writesMax = 256
    /// Those who follow the status at once; more are answered 503.
    package var followersMax = 64
    /// Entries of a list when no size is asked for.
    package var pageSizeDefault = 24
    /// Entries of a list.
    package var pageSizeMax = 200
    /// How often those who follow the status are told what has changed.
    package var followEvery = Duration.milliseconds(500)
    /// How often they are told that nothing has.
    package var heartbeatEvery = Duration.seconds(10)

    package init(listener: ListenerLimits = ListenerLimits()) { self.listener = listener }
}

/// Serves the tills of one store over HTTP/1.1, with the page that they show, until it is told to stop.
package struct TillServer: Service {
    package typealias Forward =
        @Sendable (Ledger.Request, _ timeout: Duration) async -> SubmitResult

    private let server: HTTPListener

    /// Prepares a server; nothing listens before `run`.
    ///
    /// - Parameters:
    ///   - agent: The store agent.
    ///   - host: Where it listens: this machine alone, unless somebody says otherwise.
    ///   - port: 0 lets the system choose.
    ///   - limits: What tills may do.
    ///   - authorizer: Lets tills in; nil where everybody may do everything.
    ///   - prepareChannel: Adds what each connection needs below HTTP, such as TLS.
    ///   - forward: Asks the cluster for what only it can do.
    ///   - eventLoopGroup: Whose loops serve.
    ///   - onServerRunning: Called once it listens, with the address that it got.
    package init(
        agent: any TillService,
        host: String = "127.0.0.1",
        port: Int = 8090,
        limits: TillLimits = TillLimits(),
        authorizer: Authorizer? = nil,
        prepareChannel: ChannelPreparation? = nil,
        forward: @escaping Forward = { _, _ in .noLeader },
        eventLoopGroup: any EventLoopGroup,
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void = { _ in }
    ) {
        server = .small(
            TillResponder(
                agent: agent,
                limits: limits,
                isLocal: LocalHost.isLocal(host),
                isSecure: prepareChannel != nil,
                authorizer: authorizer,
                forward: forward
            ),
            host: host,
            port: port,
            limits: limits.listener,
            prepareChannel: prepareChannel,
            eventLoopGroup: eventLoopGroup,
            onListening: onServerRunning
        )
    }

    /// Serves until graceful shutdown or cancellation; throws when the address can't be had.
    package func run() async throws { try await server.run() }
}
