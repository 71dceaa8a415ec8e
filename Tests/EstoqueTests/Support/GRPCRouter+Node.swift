import GRPCWire
import LedgerAPI
import NIOCore
import NIOPosix
import Testing

extension GRPCRouter {
    /// Starts a fake node with this router's methods, and returns its server and its address for `--node`.
    func startAsNode() async throws -> (server: GRPCServer, address: String) {
        var router = self
        router.unary(ServicePath.getAvailability) { _, call in call.respond([UInt8]()) }
        router.unary(ServicePath.getMeasures) { _, call in call.respond([UInt8]()) }
        let server = try await GRPCServer.start(
            on: MultiThreadedEventLoopGroup.singleton,
            host: "127.0.0.1",
            port: 0,
            router: router
        )
        return (server, "127.0.0.1:\(try #require(server.localAddress.port))")
    }
}
