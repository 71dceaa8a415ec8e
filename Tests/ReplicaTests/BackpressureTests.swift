import Testing

@testable import Replica

@Suite struct BackpressureTests {
    private static let limit = 65_536
    private static let transaction = 16_384

    /// A replica that applies an entry in 5 µs, and waits as long as it is told to.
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
    func `a slower database always has work, and never too much`(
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
    func `a transaction of two seconds doesn't pause applying`(turn: Int) {
        var applier = Applier(backlog: Self.limit / 2)
        while applier.microseconds < 2_000_000 { applier.apply(turn) }
        #expect(!applier.backpressure.isPaused)
    }

    @Test func `nobody waits up to half of the limit, and never for long`() {
        #expect(Applier(backlog: Self.limit / 2).microseconds == 0)
        #expect(Applier(backlog: 1_000_000).microseconds == 200_000)
    }

    @Test func `a pause lasts until the backlog has halved`() {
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
    func `the bulk window closes before anybody is slowed down`(eighths: Int, window: Int) {
        #expect(
            Applier(backlog: Self.limit * eighths / 8).backpressure.scale(window: 1_000) == window
        )
    }
}
