package import NIOCore
import NIOPosix

/// A gRPC server on one port.
package final class GRPCServer: Sendable {
    /// The reason why a server couldn't listen on its address.
    package struct StartError: Error, CustomStringConvertible {
        package let host: String
        package let port: Int
        /// The operating system's error.
        package let cause: any Error

        package var description: String { "cannot listen on \(host):\(port): \(cause)" }
    }

    /// Adds handlers below HTTP/2, such as TLS, and runs on the connection's event loop.
    package typealias ChannelPreparation = @Sendable (any Channel) throws -> Void

    /// The listening address, with the port that the system chose if port 0 was requested.
    package let localAddress: SocketAddress
    private let listener: any Channel
    private let acceptor: GRPCAcceptor

    private init(listener: any Channel, localAddress: SocketAddress, acceptor: GRPCAcceptor) {
        self.listener = listener
        self.localAddress = localAddress
        self.acceptor = acceptor
    }

    /// Starts a server that listens and serves until `shutdown` is called.
    ///
    /// The listener and all connections run on the event loops of `group`, which may be a single loop.
    package static func start(
        on group: any EventLoopGroup,
        host: String,
        port: Int,
        router: GRPCRouter,
        limits: GRPCLimits = GRPCLimits(),
        prepareChannel: ChannelPreparation? = nil
    ) async throws(StartError) -> GRPCServer {
        try await start(
            on: group,
            host: host,
            port: port,
            acceptor: GRPCAcceptor(router: router, limits: limits),
            prepareChannel: prepareChannel
        )
    }

    /// Starts a server with an existing acceptor, so that the caller can observe its connections and buffers.
    package static func start(
        on group: any EventLoopGroup,
        host: String,
        port: Int,
        acceptor: GRPCAcceptor,
        prepareChannel: ChannelPreparation?
    ) async throws(StartError) -> GRPCServer {
        let bootstrap = ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: 1_024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try acceptor.take(channel, prepare: prepareChannel)
                }
            }
        do {
            let listener = try await bootstrap.bind(host: host, port: port).get()
            guard let address = listener.localAddress else {
                throw ChannelError.unknownLocalAddress
            }
            return GRPCServer(listener: listener, localAddress: address, acceptor: acceptor)
        } catch {
            throw StartError(host: host, port: port, cause: error)
        }
    }

    /// The number of open connections.
    package var connectionCount: Int { acceptor.connectionCount }

    /// Stops accepting, gives open calls up to `grace` to finish, and returns when every connection is closed.
    package func shutdown(within grace: TimeAmount = .seconds(10)) async {
        // Ignore the error from a listener that is already closed.
        try? await listener.close().get()
        await acceptor.shutdown(within: grace)
    }
}
