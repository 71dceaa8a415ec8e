import Glibc
import NIOCore
import NIOPosix
import NetSupport
import Testing

@Suite(.timeLimit(.minutes(5))) struct LoopRestTests {
    private final class Listener: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        var byteCount = 0

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            byteCount += unwrapInboundIn(data).readableBytes
        }
    }

    @Test func `what has arrived is read in each rest, though tasks fill it`() async throws {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        var ends: [Int32] = [-1, -1]
        try #require(pipe(&ends) == 0)
        let channel = try await NIOPipeBootstrap(group: loop)
            .takingOwnershipOfDescriptors(input: ends[0], output: ends[1]).get()
        let heard = loop.makePromise(of: [Int].self)
        loop.submit {
            let listener = Listener()
            try channel.pipeline.syncOperations.addHandler(listener)
            let rest = LoopRest(on: loop)
            func slice(_ counts: [Int]) {
                guard counts.count < 5 else {
                    rest.close()
                    return heard.succeed(counts)
                }
                rest.take { slice(counts + [listener.byteCount]) }
                channel.writeAndFlush(ByteBuffer(bytes: [1]), promise: nil)
                // A timer would be due by the end of this task, and go before the sockets.
                loop.execute { usleep(1_000) }
            }
            slice([])
        }.cascadeFailure(to: heard)
        #expect(try await heard.futureResult.get() == [1, 2, 3, 4, 5])
        try await channel.close()
    }

    @Test func `work goes on when it is closed, and after that`() async throws {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let done = loop.makePromise(of: Void.self)
        loop.execute {
            let rest = LoopRest(on: loop)
            rest.take { rest.take { done.succeed() } }
            rest.close()
        }
        try await done.futureResult.get()
    }
}
