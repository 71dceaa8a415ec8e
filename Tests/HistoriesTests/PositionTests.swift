import Histories
import Ledger
import Testing

/// Tests the check that log positions agree with the real-time order of calls.
@Suite struct PositionTests {
    @Test func `a write that returned before another began must have the earlier position`() {
        var play = Play()
        play.call(.receive(5), 200...210)
        play.call(.receive(5), 100...110)
        #expect(play.history.check().map(\.kind).contains(.positionOrder))
    }

    @Test func `overlapping writes may have their positions in either order`() {
        var play = Play()
        play.call(.receive(5), 200...210)
        play.call(.receive(5, Play.other), 100...200)
        #expect(play.history.check() == [])
    }

    @Test func `two requests at the same log position are detected`() {
        var play = Play()
        let first = play.call(.receive(5), 100...110)
        play.call(.receive(5, Play.other), 100...110) { $0.position = first.position }
        #expect(play.history.check().map(\.kind).contains(.positionShared))
    }

    @Test func `a log time that doesn't rise with the position is detected`() {
        var play = Play()
        let first = play.call(.receive(5), 100...110)
        play.call(.receive(5, Play.other), 100...110) { $0.logTime = first.logTime }
        #expect(play.history.check().map(\.kind).contains(.positionOrder))
    }

    @Test func `a read at the position of a write that began after the read is detected`() {
        var play = Play()
        play.read(Play.sku, .linearizable, 100...110) { $0.position = Position(4) }
        play.call(.receive(5), 120...130)
        #expect(play.history.check().map(\.kind).contains(.positionOrder))
    }

    @Test func `a linearizable read that misses an acknowledged write is detected`() {
        var play = Play()
        play.read(Play.sku, .linearizable, 120...130)
        play.call(.receive(5), 100...110)
        #expect(play.history.check().map(\.kind).contains(.staleness))
    }

    @Test func `a linearizable read that misses what an earlier read has shown is detected`() {
        var play = Play()
        play.read(Play.sku, .linearizable, 140...150)
        play.call(.receive(5), 100...200)
        play.read(Play.sku, .stale, 120...130)
        #expect(play.history.check().map(\.kind).contains(.staleness))
    }

    @Test(arguments: [(9, false), (10, true), (11, true)])
    func `a read may miss only the writes acknowledged within its reported staleness bound`(
        staleness: UInt64,
        isFine: Bool
    ) {
        var play = Play()
        play.read(Play.sku, .stale, 120...130, staleness: staleness)
        // This write is acknowledged at 110, so a state that is complete as of 110 need not have it.
        play.call(.receive(5), 100...110)
        #expect(play.history.check().isEmpty == isFine)
        var unknown = Play()
        unknown.read(Play.sku, .stale, 120...130, staleness: nil)
        unknown.call(.receive(5), 100...110)
        #expect(unknown.history.check() == [])
    }

    @Test func `a reported staleness bound is widened to allow for slow clocks`() {
        var play = Play()
        play.read(Play.sku, .stale, 2_000_100...2_000_110, staleness: 1_000_000)
        play.call(.receive(5, Play.other), 1_000_000...1_000_050)
        #expect(play.history.check().map(\.kind) == [.staleness])
        var options = HistoryOptions()
        options.clockRateErrorPPM = 100
        #expect(play.history.check(options) == [])
    }

    @Test func `a node whose clock runs a tenth slow may report nine tenths of the true staleness`()
    {
        var options = HistoryOptions()
        options.clockRateErrorPPM = 100_000
        for (staleness, isFine) in [(899, false), (900, true)] as [(UInt64, Bool)] {
            var play = Play()
            play.read(Play.sku, .stale, 1_002...1_010, staleness: staleness)
            play.call(.receive(5, Play.other), 1...2)
            #expect(play.history.check(options).contains { $0.kind == .staleness } != isFine)
        }
    }

    @Test
    func
        `a bounded read must report a staleness bound, and is held to the bound that was requested`()
    {
        var play = Play()
        play.read(Play.sku, .bounded(maxStaleness: 5), 120...130, staleness: 40)
        play.call(.receive(5, Play.other), 100...110)
        #expect(play.history.check().map(\.kind) == [.staleness])
        var silent = Play()
        silent.read(Play.sku, .bounded(maxStaleness: 5), 120...130, staleness: nil)
        #expect(silent.history.check().map(\.kind) == [.staleness])
    }

    @Test func `a session read below its requested position is detected`() {
        var play = Play()
        play.read(Play.sku, .session(minPosition: Position(4)), 120...130)
        play.call(.receive(5, Play.other), 100...140)
        #expect(play.history.check().map(\.kind) == [.sessionBehind])
    }
}
