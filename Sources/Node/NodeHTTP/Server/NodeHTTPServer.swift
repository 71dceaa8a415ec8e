import Carts
import ChangeFeed
import HTTPCommon
import HTTPSupport
package import Logging
package import NIOCore
import NIOHTTP1
import NetSupport
package import NodeInterface
import ServiceLifecycle
import WebAssets

/// Serves reads, health and metrics of one node over HTTP/1.1 until it is shut down.
///
/// A ``ConnectionHandler`` answers reads on each connection's own event loop. It passes all other requests
/// on to ``OperationsResponder``.
/// Give it to the process's one `ServiceGroup`: graceful shutdown reaches it through there.
package struct NodeHTTPServer: Service {
    private let listener: HTTPListener
    private let feed: Feed
    private let vitals: VitalsRecorder
    /// Where the feed's source lives.
    private let feedLoop: any EventLoop

    /// Prepares a server of `node` on the loops of `eventLoopGroup`; nothing listens before `run`.
    ///
    /// `samples` are told with the metrics, being read at each scrape.
    /// `onServerRunning` is called once it listens, with the address that it got.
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
        let buffers = BufferBudget(bytesMax: limits.bufferBytesMax)
        let limiter = ConnectionLimiter(
            countMax: limits.connectionsMax,
            timeout: limits.evictionIdleTime
        )
        let samples = { @Sendable in
            samples() + limiter.samples(of: "http") + buffers.samples(of: "http")
        }
        let feed = Feed(node: node, limits: limits.feed, logger: logger)
        self.feed = feed
        feedLoop = eventLoopGroup.next()
        vitals = VitalsRecorder(node: node, http: metrics, samples: samples)
        let service = ReadService(node: node, configuration: configuration)
        let carts = configuration.carts ?? CartService(node: node, limits: limits, logger: logger)
        let responder = OperationsResponder(
            node: node,
            metrics: metrics,
            feed: feed,
            recorder: vitals,
            limits: limits,
            session: SessionResponder(
                authorizer: configuration.authorizer,
                cookie: .node,
                isSecure: configuration.prepareChannel != nil
            ),
            pages: PageResponder(configuration.storefront),
            holds: HoldResponder(carts: carts, limits: limits),
            samples: samples
        )
        let serveHTTP1: ChannelPreparation = { channel in
            let reads = ConnectionHandler(
                channel: channel,
                service: service,
                metrics: metrics,
                limits: limits,
                feed: feed,
                limiter: limiter,
                buffers: buffers
            )
            try channel.serveHTTP1(
                limits: NIOHTTPDecoderLimitConfiguration(
                    fieldBytes: limits.headerFieldBytesMax,
                    totalBytes: limits.headerBytesMax,
                    fields: limits.headerFieldsMax
                ),
                handlers: [reads],
                responder: ResponderHandler(responder, idleTimeout: nil)
            )
        }
        listener = HTTPListener(
            host: configuration.host,
            port: configuration.port,
            backlog: limits.backlogMax,
            connectionsMax: limits.heldConnectionsMax,
            eventLoopGroup: eventLoopGroup,
            onListening: onServerRunning
        ) { channel in
            try configuration.prepareChannel?(channel)
            guard let takeHTTP2 = configuration.takeHTTP2 else { return try serveHTTP1(channel) }
            try channel.pipeline.syncOperations.addHandler(
                PrefaceReader(
                    timeout: limits.firstRequestTimeout,
                    http1: serveHTTP1,
                    http2: takeHTTP2
                )
            )
        }
    }

    /// Serves until graceful shutdown or cancellation; throws when the address can't be had.
    package func run() async throws {
        feed.start(on: feedLoop)
        defer { feed.stop(on: feedLoop) }
        async let _ = vitals.run()
        try await listener.run()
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
