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

    /// Room for three parts and a half.
    private let budget = BufferBudget(bytesMax: 7 * part / 2)

    private func connections(_ count: Int) throws -> [Connection] {
        try (0..<count).map { _ in try Connection(budget, buffering: Self.part) }
    }

    @Test func `the oldest and the youngest stay, and no more go than make room`() throws {
        let all = try connections(5)
        #expect(all.map(\.isOpen) == [true, false, false, true, true])
        #expect(budget.bytes == 3 * Self.part)
        #expect(budget.cutOff == 2)
    }

    @Test func `who has taken all that was old waits anew, who has taken some of it doesn't`()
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

    @Test func `too many slow clients that ask again at once all get through`() throws {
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

    @Test func `one connection may keep more than all, and the quiet ones stay`() throws {
        let quiet = try Connection(budget, buffering: BufferShare.stepBytes)
        let large = try Connection(budget, buffering: 10 * Self.part)
        #expect(quiet.isOpen && large.isOpen)
        #expect(budget.bytes == 10 * Self.part)
    }

    @Test func `who was cut off counts no more, whatever it says until it is closed`() throws {
        let all = try connections(4)
        all[1].share.add(Self.part)
        #expect(all.map(\.isOpen) == [true, false, true, true])
        all[1].share.add(Self.part)
        #expect(budget.bytes == 3 * Self.part)
    }

    @Test func `a write counts until it is through or has failed`() throws {
        let connection = try Connection(budget, buffering: 0)
        let writes = (0..<2).map { _ in connection.share.promise(buffering: Self.part) }
        #expect(budget.bytes == 2 * Self.part)
        writes[0]?.succeed()
        #expect(budget.bytes == Self.part)
        writes[1]?.fail(ChannelError.eof)
        #expect(budget.bytes == 0)
    }

    @Test func `a handler that waits for the peer's goodbye doesn't hold the end up`() throws {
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
    func `the count is what the open connections keep, and within the bound`(seed: UInt64) throws {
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
