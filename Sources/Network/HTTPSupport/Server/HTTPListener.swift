package import NIOCore
import NIOPosix
import ServiceLifecycle

/// Sets up a new connection on its event loop, before anything is read.
package typealias ChannelPreparation = @Sendable (any Channel) throws -> Void

/// A listening socket and the connections that it has accepted.
package struct HTTPListener: Sendable {
    let host: String
    let port: Int
    let backlog: Int
    /// Beyond this number of open connections, new ones wait in the kernel's backlog.
    let connectionsMax: Int
    let eventLoopGroup: any EventLoopGroup
    let onListening: @Sendable (SocketAddress) async -> Void
    /// Adds the handlers of a new connection.
    let setUp: ChannelPreparation

    package init(
        host: String,
        port: Int,
        backlog: Int,
        connectionsMax: Int,
        eventLoopGroup: any EventLoopGroup,
        onListening: @escaping @Sendable (SocketAddress) async -> Void,
        setUp: @escaping ChannelPreparation
    ) {
        self.host = host
        self.port = port
        self.backlog = backlog
        self.connectionsMax = connectionsMax
        self.eventLoopGroup = eventLoopGroup
        self.onListening = onListening
        self.setUp = setUp
    }

    /// Serves until it is stopped, and returns when every connection has closed.
    ///
    /// A graceful shutdown lets the requests in flight finish. Cancellation closes their connections.
    package func run() async throws {
        let listener = try await ServerBootstrap(group: eventLoopGroup)
            .serverChannelOption(.backlog, value: Int32(clamping: backlog))
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { [connectionsMax] listener in
                listener.eventLoop.makeCompletedFuture {
                    try listener.pipeline.syncOperations.addHandler(
                        OpenConnections(limit: connectionsMax)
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
