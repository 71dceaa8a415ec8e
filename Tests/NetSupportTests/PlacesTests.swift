import NIOCore
import NIOEmbedded
import NetSupport
import TestSupport
import Testing

@Suite struct PlacesTests {
    private final class Connection {
        let channel: EmbeddedChannel
        let occupant: Occupant
        private(set) var isSeated = false
        private(set) var farewells = 0

        init(in places: Places, on loop: EmbeddedEventLoop) throws {
            channel = EmbeddedChannel(loop: loop)
            try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1)).wait()
            occupant = Occupant(channel)
            isSeated = places.seat(occupant) { [weak self] in self?.farewells += 1 }
        }

        deinit { _ = try? channel.finish() }

        var isOpen: Bool {
            channel.embeddedEventLoop.run()
            return channel.isActive
        }

        func work() {
            occupant.isInExchange = true
            occupant.isInExchange = false
        }
    }

    private let loop = EmbeddedEventLoop()
    private let places = Places(countMax: 3, patience: .seconds(10))

    private func connect() throws -> Connection { try Connection(in: places, on: loop) }

    /// A second apart; the last has been there for a second too.
    private func fill() throws -> [Connection] {
        try (0..<3).map { _ in
            defer { loop.advanceTime(by: .seconds(1)) }
            return try connect()
        }
    }

    @Test func `who has been idle for longest gives way, and only one`() throws {
        let all = try fill()
        all[0].work()
        loop.advanceTime(by: .seconds(60))
        let late = try connect()
        #expect(late.isSeated)
        #expect(all.map(\.isOpen) == [true, false, true])
        #expect(all.map(\.farewells) == [0, 1, 0])
        #expect((places.count, places.replaced) == (3, 1))
    }

    @Test func `nobody gives way before its time, or while a place is free`() throws {
        let all = try fill()
        loop.advanceTime(by: .milliseconds(6_999))
        #expect(try !connect().isSeated)
        loop.advanceTime(by: .milliseconds(1))
        let late = try connect()
        #expect(late.isSeated)
        #expect(try !connect().isSeated)
        loop.advanceTime(by: .seconds(60))
        all[2].channel.close(promise: nil)
        loop.run()
        #expect(try connect().isSeated)
        #expect(all.map(\.farewells) == [1, 0, 0])
    }

    @Test func `an exchange is work, and so is an answer that isn't taken`() throws {
        let all = try fill()
        all[0].occupant.isInExchange = true
        let share = BufferShare(of: BufferBudget(bytesMax: 1 << 20), for: all[1].occupant)
        let answer = share.promise(keeping: 1)
        all[2].occupant.isInExchange = true
        loop.advanceTime(by: .seconds(60))
        #expect(try !connect().isSeated)
        answer?.succeed()
        loop.advanceTime(by: .seconds(10))
        #expect(try connect().isSeated)
        #expect(all.map(\.isOpen) == [true, false, true])
    }

    @Test func `who gets work while it is sent away is left to finish`() throws {
        let all = try fill()
        loop.advanceTime(by: .seconds(60))
        let late = try connect()
        all[0].occupant.isInExchange = true
        #expect(late.isSeated && all[0].isOpen)
        #expect(all[0].farewells == 1)
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `the choice is that of one who looks at everybody each time`(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        var seated: [(connection: Connection, since: NIODeadline)] = []
        for _ in 0..<200 {
            loop.advanceTime(by: .milliseconds(.random(in: 1...6_000, using: &random)))
            if let index = seated.indices.randomElement(using: &random), Bool.random(using: &random)
            {
                let isBusy = Bool.random(using: &random)
                seated[index].connection.occupant.isInExchange = isBusy
                seated[index].since = isBusy ? .distantFuture : loop.now
                continue
            }
            seated.sort { $0.since < $1.since }
            let isDue = seated.count == 3 && seated[0].since <= loop.now - .seconds(10)
            let loser = isDue ? seated.removeFirst().connection : nil
            let late = try connect()
            try #require(late.isSeated == (seated.count < 3))
            try #require(loser?.isOpen != true && seated.allSatisfy(\.connection.isOpen))
            if late.isSeated { seated.append((late, loop.now)) }
        }
        #expect(places.replaced > 0)
    }
}
