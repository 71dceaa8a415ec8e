import Carts
import ChangeFeed
import HTTPCommon
import HTTPSupport
package import Logging
package import NIOCore
import NetSupport
package import NodeInterface
package import NodeRoutes
import ServiceLifecycle
import StaffHTTP
import WebAssets

/// Serves one node's reads, writes, pages, health probes and metrics over HTTP/1.1.
///
/// A ``NodeConnection`` answers reads on each connection's own event loop, and passes all other requests on to
/// ``OperationsResponder``. Add the server to the process's `ServiceGroup`, which delivers the graceful shutdown.
package struct NodeHTTPServer: Service {
    /// The source of the node's metrics and status, which the ``StaffServer`` serves too.
    package let monitor: NodeMonitor
    private let listener: HTTPListener
    private let feed: Feed
    private let vitals: VitalsRecorder
    /// The event loop on which the `FeedSource` runs.
    private let feedLoop: any EventLoop

    /// Creates a server for `node`, which starts listening in `run`.
    ///
    /// `samples` supplies further metrics at each scrape. `onServerRunning` is called with the bound address once the
    /// server listens.
    package init(
        node: any LedgerNode,
        configuration: NodeHTTPConfiguration = NodeHTTPConfiguration(),
        eventLoopGroup: any EventLoopGroup,
        logger: Logger,
        samples: @escaping @Sendable () -> [NodeMetrics.Sample] = { [] },
        onServerRunning: @escaping @Sendable (SocketAddress) async -> Void = { _ in }
    ) {
        let metrics = HTTPMetrics()
        let limits = configuration.limits
        let capacity = ListenerCapacity(limits.listener)
        let samples = { @Sendable in
            samples() + capacity.limiter.samples(of: "http") + capacity.buffers.samples(of: "http")
        }
        let feed = Feed(node: node, limits: limits.feed, logger: logger)
        self.feed = feed
        feedLoop = eventLoopGroup.next()
        vitals = VitalsRecorder(node: node, http: metrics, samples: samples)
        let service = ReadService(node: node, configuration: configuration)
        let carts = configuration.carts ?? CartService(node: node, limits: limits, logger: logger)
        monitor = NodeMonitor(
            node: node,
            metrics: metrics,
            feed: feed,
            carts: carts,
            recorder: vitals,
            limits: limits,
            samples: samples
        )
        let responder: any HTTPResponder = OperationsResponder(
            monitor: monitor,
            session: SessionResponder(
                authorizer: configuration.authorizer,
                cookie: .node,
                isSecure: configuration.prepareChannel != nil
            ),
            pages: PageResponder(configuration.storefront) { node.publishedSettings },
            holds: HoldResponder(carts: carts, directory: node.measures, limits: limits),
            staff: StaffResponder(
                node: node,
                access: configuration.authorizer.map(StaffAccess.admitted) ?? .nobody,
                services: configuration.staff,
                limits: limits,
                log: configuration.requestLog
            )
        )
        listener = HTTPListener(
            host: configuration.host,
            port: configuration.port,
            capacity: capacity,
            prepareChannel: configuration.prepareChannel,
            takeHTTP2: configuration.takeHTTP2,
            eventLoopGroup: eventLoopGroup,
            onListening: onServerRunning
        ) {
            NodeConnection($0, service: service, feed: feed, metrics: metrics, responder: responder)
        }
    }

    /// Serves until graceful shutdown or cancellation; throws if the address can't be bound.
    package func run() async throws {
        feed.start(on: feedLoop)
        defer { feed.stop(on: feedLoop) }
        async let _ = vitals.run()
        try await listener.run()
    }
}

extension CartService {
    /// Creates a cart service with the visitor and in-flight limits from `limits`.
    package convenience init(node: any LedgerNode, limits: HTTPLimits, logger: Logger) {
        self.init(
            node: node,
            limits: limits.visitors,
            inFlightMax: limits.writesInFlightMax,
            logger: logger
        )
    }
}
