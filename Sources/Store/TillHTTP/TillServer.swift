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
    /// The maximum size of a request body.
    package var bodyBytesMax = 65_536
    /// The maximum number of writes in flight; further ones get 503.
    package var writesMax = 256
    /// The maximum number of open status streams; further ones get 503.
    package var followersMax = 64
    /// The page size if the request has no `limit`.
    package var pageSizeDefault = 24
    /// The largest `limit` that a request may give.
    package var pageSizeMax = 200
    /// The interval at which a status stream checks for changes.
    package var followEvery = Duration.milliseconds(500)
    /// The interval at which a status stream repeats an unchanged status.
    package var heartbeatEvery = Duration.seconds(10)
    /// The age from which a request for the count list gets it from the cluster again.
    package var countListAge = Duration.seconds(5)

    package init(listener: ListenerLimits = ListenerLimits()) { self.listener = listener }
}

/// Serves one store's till API and till page over HTTP/1.1.
package struct TillServer: Service {
    package typealias Forward =
        @Sendable (Ledger.Request, _ timeout: Duration) async -> SubmitResult

    private let server: HTTPListener

    /// Creates the server, which starts listening in `run`.
    /// - Parameters:
    ///   - agent: The store's agent.
    ///   - countLists: The store's count lists; without them, the tills get none.
    ///   - host: The address to listen on; by default, this machine only.
    ///   - port: The port to listen on; 0 lets the system choose.
    ///   - limits: The limits on tills' requests and connections.
    ///   - authorizer: Authorizes tills; nil with `--access open`.
    ///   - hosts: The host names that the server answers to while roles aren't enforced.
    ///   - prepareChannel: Adds what each connection needs below HTTP, such as TLS.
    ///   - forward: Sends the cluster a request that the agent can't decide itself.
    ///   - eventLoopGroup: The event loops that run the connections.
    ///   - onServerRunning: Called with the bound address once the server listens.
    package init(
        agent: any TillService,
        countLists: CountListCache? = nil,
        host: String = "127.0.0.1",
        port: Int = 8090,
        limits: TillLimits = TillLimits(),
        authorizer: Authorizer? = nil,
        hosts: AcceptedHosts = AcceptedHosts(),
        prepareChannel: ChannelPreparation? = nil,
        forward: @escaping Forward = { _, _ in .noLeader },
        eventLoopGroup: any EventLoopGroup,
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void = { _ in }
    ) {
        server = HTTPListener(
            TillResponder(
                agent: agent,
                countLists: countLists ?? CountListCache(agent: agent),
                limits: limits,
                hosts: hosts,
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

    /// Serves until graceful shutdown or cancellation; throws if the address can't be bound.
    package func run() async throws { try await server.run() }
}
