import GRPCWire
import NIOCore
import NIOPosix
import TestSupport
import Testing

struct ArrivalTests {
    /// Passes nothing on from the mark on, like TLS amid a record.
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

    @Test func `bytes count as a sign of life before TLS passes them on`() async throws {
        try await EchoServer.run { server, _ in
            let client = try await GRPCClientConnection.connect(
                host: "127.0.0.1",
                port: server.localAddress.port ?? 0,
                on: MultiThreadedEventLoopGroup.singleton,
                prepareChannel: {
                    try $0.pipeline.syncOperations.addHandler(Withholder(), position: .first)
                }
            )
            try await eventually("it is quiet") { await client.silence() > .milliseconds(200) }
            let requested = NIODeadline.now()
            _ = client.unary(EchoServer.unary, ByteBuffer(bytes: Self.mark))
            try await eventually("the answer's bytes are heard") {
                await client.silence() < .now() - requested
            }
            await client.close()
        }
    }
}
