import ConnectionLimits
import Hummingbird
package import Logging
package import NIOCore
package import Replica
import ServiceLifecycle

/// Serves reads, health and metrics of one node over HTTP/1.1 until it is told to stop.
///
/// Hummingbird owns the listening socket, the connections and everything that isn't hot; a
/// ``ConnectionHandler`` in front of it answers the reads on each connection's own event loop.
/// Give it to the process's one `ServiceGroup`: graceful shutdown reaches it through there.
package struct LedgerHTTPServer: Service {
    private let application: Application<OperationsResponder>
    private let connections = ConnectionTasks()
    private let feed: Feed
    private let vitals: VitalsWatch
    /// Where the feed's source lives.
    private let feedLoop: any EventLoop

    /// Prepares a server of `node` on the loops of `eventLoopGroup`; nothing listens before `run`.
    ///
    /// `samples` are told with the metrics, being read at each scrape.
    /// `onServerRunning` is called once it listens, with the address that it got.
    package init(
        node: any LedgerNode,
        configuration: LedgerHTTPConfiguration = LedgerHTTPConfiguration(),
        eventLoopGroup: any EventLoopGroup,
        logger: Logger,
        samples: @escaping @Sendable () -> [NodeMetrics.Sample] = { [] },
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void = { _ in }
    ) {
        let metrics = HTTPMetrics()
        let limits = configuration.limits
        let buffers = BufferBudget(bytesMax: limits.bufferBytesMax)
        let places = Places(countMax: limits.connectionsMax, patience: limits.idlePatience)
        let samples = { @Sendable in
            samples() + places.samples(of: "http") + buffers.samples(of: "http")
        }
        feed = Feed(node: node, limits: limits.feed, logger: logger)
        feedLoop = eventLoopGroup.next()
        vitals = VitalsWatch(node: node, http: metrics, samples: samples)
        let service = ReadService(node: node, configuration: configuration)
        let carts = configuration.carts ?? CartService(node: node, limits: limits, logger: logger)
        application = Application(
            responder: OperationsResponder(
                node: node,
                metrics: metrics,
                feed: feed,
                watch: vitals,
                limits: limits,
                session: SessionResponder(
                    doorkeeper: configuration.doorkeeper,
                    cookie: .node,
                    isSecure: configuration.prepareChannel != nil
                ),
                pages: PageResponder(configuration.storefront),
                holds: HoldResponder(carts: carts, limits: limits),
                samples: samples
            ),
            server: .ledger(
                service: service,
                metrics: metrics,
                limits: limits,
                feed: feed,
                places: places,
                buffers: buffers,
                tasks: connections,
                prepareChannel: configuration.prepareChannel,
                takeHTTP2: configuration.takeHTTP2
            ),
            configuration: ApplicationConfiguration(
                address: .hostname(configuration.host, port: configuration.port),
                backlog: limits.backlogMax,
                availableConnectionsDelegate: .maximum(limits.heldConnectionsMax, logger: logger)
            ),
            onServerRunning: { channel in
                if let address = channel.localAddress { await onServerRunning(address) }
            },
            eventLoopGroupProvider: .shared(eventLoopGroup),
            logger: logger
        )
    }

    /// Serves until graceful shutdown or cancellation; throws when the address can't be had.
    package func run() async throws {
        feed.start(on: feedLoop)
        defer { feed.stop(on: feedLoop) }
        async let _ = vitals.run()
        try await connections.outlast { try await application.run() }
    }
}

extension CartService {
    /// A service with the cart limits that the node's settings put into `limits`.
    package convenience init(node: any LedgerNode, limits: HTTPLimits, logger: Logger) {
        self.init(
            node: node,
            limits: limits.visitors,
            inFlightMax: limits.writesInFlightMax,
            logger: logger
        )
    }
}
