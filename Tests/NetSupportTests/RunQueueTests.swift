import Glibc
import NIOCore
import NIOPosix
import NetSupport
import Testing

@Suite(.timeLimit(.minutes(5))) struct RunQueueTests {
    private final class Listener: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        var byteCount = 0

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            byteCount += unwrapInboundIn(data).readableBytes
        }
    }

    @Test func `each poll reads newly arrived bytes, even while tasks keep the event loop busy`()
        async throws
    {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        var ends: [Int32] = [-1, -1]
        try #require(pipe(&ends) == 0)
        let channel = try await NIOPipeBootstrap(group: loop)
            .takingOwnershipOfDescriptors(input: ends[0], output: ends[1]).get()
        let heard = loop.makePromise(of: [Int].self)
        loop.submit {
            let listener = Listener()
            try channel.pipeline.syncOperations.addHandler(listener)
            let queue = RunQueue.of(loop)
            func slice(_ counts: [Int]) {
                guard counts.count < 5 else { return heard.succeed(counts) }
                queue.afterNextPoll { slice(counts + [listener.byteCount]) }
                channel.writeAndFlush(ByteBuffer(bytes: [1]), promise: nil)
                // If a timer were used instead of a pipe, it would be due after this task and run before the sockets
                // are read.
                loop.execute { usleep(1_000) }
            }
            slice([])
        }.cascadeFailure(to: heard)
        #expect(try await heard.futureResult.get() == [1, 2, 3, 4, 5])
        try await channel.close()
    }

    /// Runs `begin` on a loop, and returns what was recorded once there are `count` records.
    private func records(
        _ count: Int,
        _ begin: @escaping @Sendable (any EventLoop, _ record: @escaping (String) -> Void) -> Void
    ) async throws -> [String] {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let done = loop.makePromise(of: [String].self)
        loop.execute {
            var records: [String] = []
            begin(loop) {
                records.append($0)
                if records.count == count { done.succeed(records) }
            }
        }
        return try await done.futureResult.get()
    }

    @Test
    func `a group that has used its budget waits for the next poll, while other groups continue`()
        async throws
    {
        let order = try await records(5) { loop, record in
            let (slow, quick) = (
                SchedulingGroup(on: loop, budget: .zero),
                SchedulingGroup(on: loop, budget: .seconds(60))
            )
            RunQueue.of(loop).afterNextPoll { record("poll") }
            for name in ["slow 1", "slow 2"] { slow.run { record(name) } }
            for name in ["quick 1", "quick 2"] { quick.run { record(name) } }
        }
        #expect(order == ["slow 1", "quick 1", "quick 2", "poll", "slow 2"])
    }

    @Test func `groups alternate, jobs keep their order, and steps never nest`() async throws {
        let order = try await records(6) { loop, record in
            let groups = (0..<2).map { _ in SchedulingGroup(on: loop, budget: .seconds(60)) }
            groups[0].run {
                var left = 2
                groups[1].add {
                    record("long")
                    left -= 1
                    return left == 0
                }
                groups[1].run { record("after long") }
                for _ in 0..<2 { groups[0].run { record("short") } }
                record("first")
            }
        }
        #expect(order == ["first", "long", "short", "long", "short", "after long"])
    }

    @Test func `runNow skips its work while the group has no budget left`() async throws {
        let order = try await records(3) { loop, record in
            let group = SchedulingGroup(on: loop, budget: .zero)
            for _ in 0..<2 { record("\(group.runNow { _ in usleep(1) })") }
            group.whenBudgetIsLeft { _ = group.runNow { _ in record("resumed") } }
        }
        #expect(order == ["true", "false", "resumed"])
    }
}
