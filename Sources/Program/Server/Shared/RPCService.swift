import GRPCWire
import LedgerAPI
import NIOCore
import NodeRPC
import RaftTransport
import SecureWire
import ServiceLifecycle

/// The gRPC server of a node.
enum RPCService: Service {
    /// Listens on a port of its own, and runs on the node's event loop.
    case listening(GRPCAcceptor, at: PeerAddress, SecureWire?, on: any EventLoopGroup)
    /// Shares the HTTP port: takes the connections that the HTTP server hands over, on that server's event loops.
    case sharing(GRPCAcceptor)

    private static let grace = TimeAmount.seconds(2)

    func run() async throws {
        switch self {
        case .listening(let acceptor, let address, let wire, let loops):
            let server = try await GRPCServer.start(
                on: loops,
                host: address.host,
                port: address.port,
                acceptor: acceptor,
                prepareChannel: wire?.preparation(for: .rpc)
            )
            try? await gracefulShutdown()
            await server.shutdown(within: Self.grace)
        case .sharing(let acceptor):
            try? await gracefulShutdown()
            await acceptor.shutdown(within: Self.grace)
        }
    }
}

extension GRPCRouter {
    /// Creates a router with the ledger's services, plus the standard health and reflection services.
    init(_ services: LedgerServices, _ health: ServiceHealth, on loop: any EventLoop) throws {
        self.init()
        services.register(in: &self)
        health.register(in: &self, on: loop)
        try GRPCReflectionService(
            fileDescriptorSet: ByteBuffer(bytes: Descriptors.fileDescriptorSet)
        ).register(in: &self)
    }
}
