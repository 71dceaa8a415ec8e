import NIOCore
import NIOEmbedded
import NetSupport
import TestSupport
import Testing

@Suite struct BufferBudgetTests {
    private static let part = 8 * BufferShare.stepBytes

    private final class Connection {
        let channel = EmbeddedChannel()
        let share: BufferShare

        init(_ budget: BufferBudget, buffering bytes: Int) throws {
            try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1)).wait()
            share = BufferShare(of: budget, for: TrackedConnection(channel))
            share.add(bytes)
        }

        deinit { _ = try? channel.finish() }

        var isOpen: Bool {
            channel.embeddedEventLoop.run()
            return channel.isActive
        }
    }

    /// A budget of three and a half times `part`.
    private let budget = BufferBudget(bytesMax: 7 * part / 2)

    private func connections(_ count: Int) throws -> [Connection] {
        try (0..<count).map { _ in try Connection(budget, buffering: Self.part) }
    }

    @Test
    func
        `over the budget, the oldest and newest connections stay, and no more are closed than necessary`()
        throws
    {
        let all = try connections(5)
        #expect(all.map(\.isOpen) == [true, false, false, true, true])
        #expect(budget.bytes == 3 * Self.part)
        #expect(budget.cutOff == 2)
    }

    @Test
    func
        `a connection moves to the back of the waiting order only when all its old bytes have drained`()
        throws
    {
        let all = try connections(3)
        for (connection, taken) in zip(all, [Self.part, Self.part / 2]) {
            connection.share.add(Self.part / 4)
            connection.share.add(-taken)
            connection.share.add(taken - Self.part / 4)
        }
        let late = try connections(1)
        #expect((all + late).map(\.isOpen) == [true, true, false, true])
    }

    @Test func `slow clients that retry immediately after eviction all finish eventually`() throws {
        let (count, rounds) = (10, 5)
        var waiting = try connections(count).map { (connection: $0, roundsLeft: rounds) }
        for _ in 0..<count * (rounds + 1) {
            for index in waiting.indices {
                waiting[index].roundsLeft -= 1
                if !waiting[index].connection.isOpen {
                    waiting[index] = (try Connection(budget, buffering: Self.part), rounds)
                }
            }
            for (connection, left) in waiting where left == 0 { connection.share.add(-Self.part) }
            waiting.removeAll { $0.roundsLeft == 0 }
        }
        #expect(waiting.isEmpty)
    }

    @Test
    func
        `a single connection may exceed the whole budget, without closing connections that buffer little`()
        throws
    {
        let quiet = try Connection(budget, buffering: BufferShare.stepBytes)
        let large = try Connection(budget, buffering: 10 * Self.part)
        #expect(quiet.isOpen && large.isOpen)
        #expect(budget.bytes == 10 * Self.part)
    }

    @Test
    func `an evicted connection's bytes aren't counted, even if it buffers more before it closes`()
        throws
    {
        let all = try connections(4)
        all[1].share.add(Self.part)
        #expect(all.map(\.isOpen) == [true, false, true, true])
        all[1].share.add(Self.part)
        #expect(budget.bytes == 3 * Self.part)
    }

    @Test func `a write counts against the budget until it completes or fails`() throws {
        let connection = try Connection(budget, buffering: 0)
        let writes = (0..<2).map { _ in connection.share.promise(buffering: Self.part) }
        #expect(budget.bytes == 2 * Self.part)
        writes[0]?.succeed()
        #expect(budget.bytes == Self.part)
        writes[1]?.fail(ChannelError.eof)
        #expect(budget.bytes == 0)
    }

    @Test func `eviction closes a connection even if a handler would wait for the peer's close`()
        throws
    {
        final class Polite: ChannelOutboundHandler {
            typealias OutboundIn = NIOAny

            func close(
                context: ChannelHandlerContext,
                mode: CloseMode,
                promise: EventLoopPromise<Void>?
            ) {
                promise?.fail(ChannelError.operationUnsupported)
            }
        }
        let first = try connections(2)
        try first[1].channel.pipeline.syncOperations.addHandler(Polite())
        let others = try connections(2)
        #expect((first + others).map(\.isOpen) == [true, false, true, true])
    }

    @Test(arguments: 1...5 as ClosedRange<UInt64>)
    func
        `under random use, the total equals the open connections' bytes and stays within the budget`(
            seed: UInt64
        ) throws
    {
        var chance = SplitMix(seed: seed)
        var all: [(connection: Connection, bytes: Int)] = []
        for _ in 0..<500 {
            if all.count < 12 { all.append((try Connection(budget, buffering: 0), 0)) }
            let index = Int.random(in: all.indices, using: &chance)
            let bytes = Int.random(in: 0...8, using: &chance) * BufferShare.stepBytes
            all[index].connection.share.add(bytes - all[index].bytes)
            all[index].bytes = bytes
            if Int.random(in: 0..<10, using: &chance) == 0 {
                all[index].connection.channel.close(promise: nil)
            }
            all.removeAll { !$0.connection.isOpen }
            let counted = all.map(\.bytes).filter { $0 > BufferShare.stepBytes }.reduce(0, +)
            try #require(budget.bytes == counted && counted <= 7 * Self.part / 2)
        }
        #expect(budget.cutOff > 0)
    }
}
