import Testing

@testable import Replica

@Suite struct BackpressureTests {
    private static let limit = 65_536
    private static let transaction = 16_384

    /// A simulated replica that applies an entry in 5 µs, and waits as long as `Backpressure` requires.
    private struct Applier {
        var backpressure = Backpressure(limit: limit)
        var backlog: Int
        var microseconds = 0

        init(backlog: Int) {
            self.backlog = backlog
            report()
        }

        mutating func report() {
            backpressure.update(
                backlog: backlog,
                now: NodeInstant(nanoseconds: UInt64(microseconds) * 1_000)
            )
            microseconds = max(microseconds, Int(backpressure.resumesAt.nanoseconds / 1_000))
        }

        mutating func apply(_ count: Int) {
            backlog += count
            microseconds += 5 * count
            report()
        }
    }

    @Test(arguments: [6, 15, 30], [1, 64, 512])
    func `backpressure keeps a slow database busy without letting its backlog reach the limit`(
        microsecondsPerEntry: Int,
        turn: Int
    ) {
        var applier = Applier(backlog: 2 * Self.transaction)
        for commit in 1...20 {
            while applier.microseconds < commit * Self.transaction * microsecondsPerEntry {
                applier.apply(turn)
            }
            #expect(!applier.backpressure.isPaused)
            applier.backlog -= Self.transaction
            applier.report()
            #expect(applier.backlog >= Self.transaction)
        }
    }

    @Test(arguments: [1, 64, 512])
    func `a database commit that takes two seconds slows applying but doesn't pause it`(turn: Int) {
        var applier = Applier(backlog: Self.limit / 2)
        while applier.microseconds < 2_000_000 { applier.apply(turn) }
        #expect(!applier.backpressure.isPaused)
    }

    @Test func `backpressure adds no wait up to half the backlog limit, and at most 200 ms beyond`()
    {
        #expect(Applier(backlog: Self.limit / 2).microseconds == 0)
        #expect(Applier(backlog: 1_000_000).microseconds == 200_000)
    }

    @Test
    func `once the backlog reaches its limit, applying stays paused until the backlog has halved`()
    {
        var applier = Applier(backlog: Self.limit)
        for (backlog, isPaused) in [
            (Self.limit / 2 + 1, true), (Self.limit / 2, false), (Self.limit - 1, false),
        ] {
            applier.backlog = backlog
            applier.report()
            #expect(applier.backpressure.isPaused == isPaused)
        }
    }

    @Test(arguments: [(2, 1_000), (3, 500), (4, 0), (8, 0)])
    func `the bulk window shrinks to zero before backpressure starts to delay applying`(
        eighths: Int,
        window: Int
    ) {
        #expect(
            Applier(backlog: Self.limit * eighths / 8).backpressure.scale(window: 1_000) == window
        )
    }
}
