package import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle

/// Sets up a new connection on its event loop, before anything is read.
package typealias ChannelPreparation = @Sendable (any Channel) throws -> Void

/// An HTTP/1.1 server: a listening socket, and an ``HTTPConnection`` for each client that it accepts.
package struct HTTPListener: Sendable {
    private let host: String
    private let port: Int
    private let limits: ListenerLimits
    private let eventLoopGroup: any EventLoopGroup
    private let onListening: @Sendable (SocketAddress) async -> Void
    /// Adds the handlers of a new connection.
    private let setUp: ChannelPreparation

    /// Creates the server, which starts listening in `run`.
    ///
    /// `prepareChannel` adds what each connection needs below HTTP, such as TLS. `takeHTTP2` takes over the connections
    /// that speak HTTP/2, if gRPC shares the port.
    package init(
        host: String,
        port: Int,
        capacity: ListenerCapacity,
        prepareChannel: ChannelPreparation?,
        takeHTTP2: ChannelPreparation? = nil,
        eventLoopGroup: any EventLoopGroup,
        onListening: @escaping @Sendable (SocketAddress) async -> Void,
        makeDelegate: @escaping @Sendable (HTTPConnection) -> any HTTPConnectionDelegate
    ) {
        (self.host, self.port, limits) = (host, port, capacity.limits)
        self.eventLoopGroup = eventLoopGroup
        self.onListening = onListening
        let serveHTTP1: ChannelPreparation = { channel in
            var limits = NIOHTTPDecoderLimitConfiguration()
            limits.maxHeaderFieldSize = capacity.limits.headerFieldBytesMax
            limits.maxHeaderListSize = capacity.limits.headerBytesMax
            limits.maxHeaderFieldCount = capacity.limits.headerFieldsMax
            let parser = HTTPRequestDecoder(
                leftOverBytesStrategy: .dropBytes,
                limitConfiguration: limits
            )
            try channel.pipeline.syncOperations.addHandler(ByteToMessageHandler(parser))
            let connection = HTTPConnection(channel, capacity)
            connection.delegate = makeDelegate(connection)
            try channel.pipeline.syncOperations.addHandler(connection)
        }
        setUp = { channel in
            try prepareChannel?(channel)
            guard let takeHTTP2 else { return try serveHTTP1(channel) }
            let timeout = capacity.limits.firstRequestTimeout
            try channel.pipeline.syncOperations.addHandler(
                PrefaceReader(timeout: timeout, http1: serveHTTP1, http2: takeHTTP2)
            )
        }
    }

    /// Serves until it is stopped, and returns when every connection has closed.
    ///
    /// A graceful shutdown lets the requests in flight finish. Cancellation closes their connections.
    package func run() async throws {
        let listener = try await ServerBootstrap(group: eventLoopGroup)
            .serverChannelOption(.backlog, value: Int32(clamping: limits.backlogMax))
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { [limits] listener in
                listener.eventLoop.makeCompletedFuture {
                    try listener.pipeline.syncOperations.addHandler(
                        OpenConnections(limit: limits.heldConnectionsMax)
                    )
                }
            }
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { [setUp] channel in
                channel.eventLoop.makeCompletedFuture { try setUp(channel) }
            }
            .bind(host: host, port: port).get()
        if let address = listener.localAddress { await onListening(address) }
        // This wait also ends when the task is cancelled.
        try? await gracefulShutdown()

        let connections = try await listener.eventLoop.submit {
            let open = try listener.pipeline.syncOperations.handler(type: OpenConnections.self)
            listener.close(promise: nil)
            return Array(open.channels.values)
        }.get()
        for connection in connections {
            connection.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
        try await withTaskCancellationHandler {
            for connection in connections { try await connection.closeFuture.get() }
        } onCancel: {
            for connection in connections { connection.close(promise: nil) }
        }
    }
}

/// Tracks a listener's connections, and stops accepting while there are too many.
private final class OpenConnections: ChannelDuplexHandler {
    typealias InboundIn = any Channel
    typealias OutboundIn = Never

    private(set) var channels: [ObjectIdentifier: any Channel] = [:]
    private let limit: Int
    /// The context in which to resume accepting once a connection closes; nil unless accepting is paused.
    private var pausedAccept: ChannelHandlerContext?

    init(limit: Int) { self.limit = limit }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let channel = unwrapInboundIn(data)
        let id = ObjectIdentifier(channel)
        channels[id] = channel
        channel.closeFuture.hop(to: context.eventLoop).assumeIsolated().whenComplete { _ in
            self.channels[id] = nil
            if let paused = self.pausedAccept.take() { self.read(context: paused) }
        }
        context.fireChannelRead(data)
    }

    func read(context: ChannelHandlerContext) {
        if channels.count < limit { context.read() } else { pausedAccept = context }
    }

    func handlerRemoved(context: ChannelHandlerContext) { pausedAccept = nil }
}
