import GRPCWire
import NIOCore
import NIOPosix
import Testing

@testable import CLIArguments

struct DefaultNodeTests {
    @Test func `the default node probe detects a running gRPC server, and not a closed port`()
        async throws
    {
        let server = try await GRPCServer.start(
            on: MultiThreadedEventLoopGroup.singleton,
            host: "127.0.0.1",
            port: 0,
            router: GRPCRouter()
        )
        let port = try #require(server.localAddress.port)
        #expect(DefaultNode.speaksHTTP2(at: UInt16(port)))
        await server.shutdown()
        #expect(!DefaultNode.speaksHTTP2(at: UInt16(port)))
    }

    @Test func `the default node probe does not mistake an HTTP/1 server for gRPC`() async throws {
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(HTTP1Server())
                }
            }
            .bind(host: "127.0.0.1", port: 0)
            .get()
        let port = try #require(server.localAddress?.port)
        #expect(!DefaultNode.speaksHTTP2(at: UInt16(port)))
        try await server.close()
    }

    private final class HTTP1Server: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let answer = ByteBuffer(string: "HTTP/1.1 400 Bad Request\r\n\r\n")
            context.writeAndFlush(wrapOutboundOut(answer), promise: nil)
        }
    }
}
