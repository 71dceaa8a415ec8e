package import NIOCore
import NIOPosix

/// A gRPC server on one port.
package final class GRPCServer: Sendable {
    /// Why a server didn't start.
    package struct StartError: Error, CustomStringConvertible {
        package let host: String
        package let port: Int
        /// What the system said.
        package let cause: any Error

        package var description: String { "cannot listen on \(host):\(port): \(cause)" }
    }

    /// Adds what a connection needs below HTTP/2, such as TLS; runs on the connection's event loop.
    package typealias ChannelPreparation = @Sendable (any Channel) throws -> Void

    /// Where the server listens, with the port that the system chose if 0 was asked for.
    package let localAddress: SocketAddress
    private let listener: any Channel
    private let acceptor: GRPCAcceptor

    private init(listener: any Channel, localAddress: SocketAddress, acceptor: GRPCAcceptor) {
        self.listener = listener
        self.localAddress = localAddress
        self.acceptor = acceptor
    }

    /// Listens and serves until `shutdown`.
    ///
    /// The listener and all connections live on loops of `group`; give one loop to have everything on it.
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

    /// The same with an acceptor that others look at.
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

    /// How many connections are open.
    package var connectionCount: Int { acceptor.connectionCount }

    /// Stops accepting, lets the open calls end for at most `grace`, and returns when every connection is closed.
    package func shutdown(within grace: TimeAmount = .seconds(10)) async {
        // A listener that is closed already is what we want.
        try? await listener.close().get()
        await acceptor.shutdown(within: grace)
    }
}
