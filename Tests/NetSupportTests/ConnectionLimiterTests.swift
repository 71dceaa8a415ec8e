import NIOCore
import NIOEmbedded
import NetSupport
import TestSupport
import Testing

@Suite struct ConnectionLimiterTests {
    private final class Connection {
        let channel: EmbeddedChannel
        let tracked: TrackedConnection
        private(set) var isAdmitted = false
        private(set) var evictions = 0

        init(in limiter: ConnectionLimiter, on loop: EmbeddedEventLoop) throws {
            channel = EmbeddedChannel(loop: loop)
            try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1)).wait()
            tracked = TrackedConnection(channel)
            isAdmitted = limiter.acquireSlot(tracked) { [weak self] in self?.evictions += 1 }
        }

        deinit { _ = try? channel.finish() }

        var isOpen: Bool {
            channel.embeddedEventLoop.run()
            return channel.isActive
        }

        func work() {
            tracked.isServingRequest = true
            tracked.isServingRequest = false
        }
    }

    private let loop = EmbeddedEventLoop()
    private let limiter = ConnectionLimiter(countMax: 3, timeout: .seconds(10))

    private func connect() throws -> Connection { try Connection(in: limiter, on: loop) }

    /// Fills the limiter with three connections, advancing the clock by one second after each.
    private func fill() throws -> [Connection] {
        try (0..<3).map { _ in
            defer { loop.advanceTime(by: .seconds(1)) }
            return try connect()
        }
    }

    @Test func `a full limiter evicts only the connection that has been idle longest`() throws {
        let all = try fill()
        all[0].work()
        loop.advanceTime(by: .seconds(60))
        let late = try connect()
        #expect(late.isAdmitted)
        #expect(all.map(\.isOpen) == [true, false, true])
        #expect(all.map(\.evictions) == [0, 1, 0])
        #expect((limiter.count, limiter.replaced) == (3, 1))
    }

    @Test func `no connection is evicted before the idle timeout, or while a slot is free`() throws
    {
        let all = try fill()
        loop.advanceTime(by: .milliseconds(6_999))
        #expect(try !connect().isAdmitted)
        loop.advanceTime(by: .milliseconds(1))
        let late = try connect()
        #expect(late.isAdmitted)
        #expect(try !connect().isAdmitted)
        loop.advanceTime(by: .seconds(60))
        all[2].channel.close(promise: nil)
        loop.run()
        #expect(try connect().isAdmitted)
        #expect(all.map(\.evictions) == [1, 0, 0])
    }

    @Test func `a connection with a request in progress or an unsent response isn't evicted`()
        throws
    {
        let all = try fill()
        all[0].tracked.isServingRequest = true
        let share = BufferShare(of: BufferBudget(bytesMax: 1 << 20), for: all[1].tracked)
        let answer = share.promise(buffering: 1)
        all[2].tracked.isServingRequest = true
        loop.advanceTime(by: .seconds(60))
        #expect(try !connect().isAdmitted)
        answer?.succeed()
        loop.advanceTime(by: .seconds(10))
        #expect(try connect().isAdmitted)
        #expect(all.map(\.isOpen) == [true, false, true])
    }

    @Test func `a connection that becomes busy during its eviction stays open to finish`() throws {
        let all = try fill()
        loop.advanceTime(by: .seconds(60))
        let late = try connect()
        all[0].tracked.isServingRequest = true
        #expect(late.isAdmitted && all[0].isOpen)
        #expect(all[0].evictions == 1)
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `under random use, the limiter evicts the same connections as a full scan would`(
        seed: UInt64
    ) throws {
        var random = SplitMix(seed: seed)
        var admitted: [(connection: Connection, since: NIODeadline)] = []
        for _ in 0..<200 {
            loop.advanceTime(by: .milliseconds(.random(in: 1...6_000, using: &random)))
            if let index = admitted.indices.randomElement(using: &random),
                Bool.random(using: &random)
            {
                let isBusy = Bool.random(using: &random)
                admitted[index].connection.tracked.isServingRequest = isBusy
                admitted[index].since = isBusy ? .distantFuture : loop.now
                continue
            }
            admitted.sort { $0.since < $1.since }
            let isDue = admitted.count == 3 && admitted[0].since <= loop.now - .seconds(10)
            let victim = isDue ? admitted.removeFirst().connection : nil
            let late = try connect()
            try #require(late.isAdmitted == (admitted.count < 3))
            try #require(victim?.isOpen != true && admitted.allSatisfy(\.connection.isOpen))
            if late.isAdmitted { admitted.append((late, loop.now)) }
        }
        #expect(limiter.replaced > 0)
    }
}
