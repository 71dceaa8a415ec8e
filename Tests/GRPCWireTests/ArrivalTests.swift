import GRPCWire
import NIOCore
import NIOPosix
import TestSupport
import Testing

struct ArrivalTests {
    /// Withholds all input once it sees the marker, as TLS does in the middle of a record.
    private final class Withholder: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        private var isWithholding = false

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            if unwrapInboundIn(data).readableBytesView.contains(ArrivalTests.mark) {
                isWithholding = true
            }
            if !isWithholding { context.fireChannelRead(data) }
        }

        func channelReadComplete(context: ChannelHandlerContext) {
            if !isWithholding { context.fireChannelReadComplete() }
        }
    }

    private static let mark = [UInt8]("withhold this".utf8)

    @Test func `received bytes reset a connection's silence even before TLS delivers them`()
        async throws
    {
        try await EchoServer.run { server, _ in
            let client = try await GRPCClientConnection.connect(
                host: "127.0.0.1",
                port: server.localAddress.port ?? 0,
                on: MultiThreadedEventLoopGroup.singleton,
                prepareChannel: {
                    try $0.pipeline.syncOperations.addHandler(Withholder(), position: .first)
                }
            )
            try await eventually("the connection is silent") {
                await client.silence() > .milliseconds(200)
            }
            let requested = NIODeadline.now()
            _ = client.unary(EchoServer.unary, ByteBuffer(bytes: Self.mark))
            try await eventually("the response's bytes arrive") {
                await client.silence() < .now() - requested
            }
            await client.close()
        }
    }
}
