import Ledger
import TestSupport
import Testing

@testable import ImportExport

@Suite struct `An import's pace` {
    private let begun = ContinuousClock.now
    private var later: ContinuousClock.Instant { begun + .seconds(1) }

    private func pace() -> ImportPace {
        ImportPace(after: Position(10), limits: ImportLimits(), now: begun)
    }

    @Test func `is gentle at first, and while somebody else has written lately`() {
        var pace = pace()
        #expect(pace.step == .gentle)
        pace.end(pace.begin(), at: [Position(11), Position(12)], now: later)
        #expect(pace.step != .gentle)
        pace.end(pace.begin(), at: [Position(14)], now: later)
        pace.end(pace.begin(), at: [Position(15)], now: later + .milliseconds(1_999))
        #expect(pace.step == .gentle)
        pace.end(pace.begin(), at: [Position(16)], now: later + .seconds(2))
        #expect(pace.step != .gentle)
    }

    @Test func `sends as many lines at once as have gone through in a second`() {
        var pace = pace()
        pace.see(Position(10), now: later)
        #expect(pace.step.requestsPerCallMax == 25)
        for _ in 0..<6 { pace.note(pace.step.requestsPerCallMax, took: .milliseconds(50)) }
        #expect(pace.step.requestsPerCallMax == 1_000)
        pace.note(1_000, took: .seconds(4))
        #expect(pace.step.requestsPerCallMax == 250)
    }

    @Test func `stays gentle for as long as no answer shows that it is alone`() {
        var pace = pace()
        pace.end(pace.begin(), at: [], now: later + .seconds(60))
        #expect(pace.step == .gentle)
    }

    @Test func `goes by the ledger's position where it has nothing to send`() {
        var pace = pace()
        pace.see(Position(10), now: later)
        #expect(pace.step != .gentle)
        pace.see(Position(11), now: later)
        #expect(pace.step == .gentle)
    }

    @Test func `takes what an earlier run has written for nobody's`() {
        var pace = pace()
        pace.end(pace.begin(), at: [Position(3), Position(11)], now: later)
        #expect(pace.step != .gentle)
        pace.end(pace.begin(), at: [Position(4), Position(13)], now: later)
        #expect(pace.step == .gentle)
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
        #expect((pace.step == .gentle) == hasStranger)
    }
}
