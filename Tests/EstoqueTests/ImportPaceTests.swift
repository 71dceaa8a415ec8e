import Ledger
import TestSupport
import Testing

@testable import Program

@Suite struct `An import's pace` {
    private let begun = ContinuousClock.now
    private var later: ContinuousClock.Instant { begun + .seconds(1) }

    private func pace() -> ImportPace {
        ImportPace(after: Position(10), limits: ImportLimits(), now: begun)
    }

    @Test func `is gentle at first, and while somebody else has written lately`() {
        var pace = pace()
        #expect(pace.step(now: begun) == .gentle)
        pace.end(pace.begin(), at: [Position(11), Position(12)], now: later)
        #expect(pace.step(now: later) != .gentle)
        pace.end(pace.begin(), at: [Position(14)], now: later)
        #expect(pace.step(now: later + .milliseconds(1_999)) == .gentle)
        #expect(pace.step(now: later + .seconds(2)) != .gentle)
    }

    @Test func `takes what an earlier run has written for nobody's`() {
        var pace = pace()
        pace.end(pace.begin(), at: [Position(3), Position(11)], now: later)
        #expect(pace.step(now: later) != .gentle)
        pace.end(pace.begin(), at: [Position(4), Position(13)], now: later)
        #expect(pace.step(now: later) == .gentle)
    }

    @Test(arguments: 1...50, [false, true])
    func `tells one stranger from its own calls, in whichever order they end`(
        seed: UInt64,
        hasStranger: Bool
    ) {
        var random = SplitMix(seed: seed)
        var pace = pace()
        var last: UInt64 = 10
        var open: [(floor: Position, positions: [Position])] = []
        for call in 0..<30 {
            if hasStranger, call == 15 { last += 1 }
            let positions = (last + 1...last + .random(in: 1...5, using: &random)).map(
                Position.init
            )
            last += UInt64(positions.count)
            open.append((pace.begin(), positions))
            open.shuffle(using: &random)
            while open.count > (call == 29 ? 0 : Int.random(in: 0...3, using: &random)) {
                let ended = open.removeLast()
                pace.end(ended.floor, at: ended.positions, now: later)
            }
        }
        #expect((pace.step(now: later) == .gentle) == hasStranger)
    }
}
