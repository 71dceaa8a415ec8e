import LedgerClient
import NIOCore
import NIOPosix
import Testing

@testable import Server

struct HTTPExchangeTests {
    /// The server closes as soon as it has answered, so the client must not write the request's empty end part
    /// separately.
    @Test
    func
        `an HTTP exchange gets the whole response even if the server closes the connection at once`()
        async throws
    {
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(HastyServer())
                }
            }
            .bind(host: "127.0.0.1", port: 0)
            .get()
        let port = try #require(server.localAddress?.port)
        let exchange = HTTPExchange(address: NodeAddress(host: "127.0.0.1", port: port))
        // Run enough tasks at once that a task gets suspended between two steps of an exchange.
        try await withThrowingTaskGroup { tasks in
            for _ in 1...64 {
                tasks.addTask {
                    for number in 1...30 {
                        let answer =
                            number.isMultiple(of: 2)
                            ? try await exchange.get("/")
                            : try await exchange.post("/", json: "{}", key: "k")
                        #expect(answer == HTTPExchange.Answer(status: 200, body: Array("ok".utf8)))
                    }
                }
            }
            try await tasks.waitForAll()
        }
        try await server.close()
    }

    private final class HastyServer: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        private var received = ""

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            received += String(buffer: unwrapInboundIn(data))
            let end = received.hasPrefix("GET") ? "\r\n\r\n" : "{}"
            guard received.hasSuffix(end) else { return }
            let text = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\nconnection: close\r\n\r\nok"
            context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: text)), promise: nil)
            context.close(promise: nil)
        }
    }
}
