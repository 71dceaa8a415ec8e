import Histories
import Ledger
import Testing

/// Tests the check that units neither appear nor vanish.
@Suite struct ConservationTests {
    /// A history of answered commands that receive, sell, reserve, fulfil, release and confirm.
    private var play: Play {
        var play = Play()
        play.call(.receive(20), 100...110)
        play.call(.sell(3), 120...130)
        play.call(.reserve("a", 4), 140...150)
        play.call(.reserve("b", 2), 160...170)
        play.call(.reserve("c", 1), 180...190)
        play.call(.fulfill("a"), 200...210)
        play.call(.release("b"), 220...230)
        play.call(.confirm("c"), 240...250)
        return play
    }

    private func finds(_ play: Play) -> Bool {
        play.history.check().contains { $0.kind == .stockNotConserved }
    }

    @Test func `a history whose final stock equals the units received less the units sold passes`()
    {
        var play = play
        play.read(Play.sku, .linearizable, 300...310)
        #expect(play.history.check() == [])
    }

    @Test(arguments: [(12, 1), (14, 1), (13, 0), (13, 2)])
    func `units that appear or vanish are detected`(onHand: Quantity, reserved: Quantity) {
        var play = play
        play.read(Play.sku, .linearizable, 300...310) {
            guard case .level(var level?) = $0.value else { return }
            level.onHand = onHand
            level.reserved = reserved
            $0.value = .level(level)
        }
        #expect(finds(play))
    }

    @Test
    func
        `the conservation check skips levels that haven't settled, and allows for holds that may have expired`()
    {
        // This read begins while the last command is in flight.
        var early = play
        early.read(Play.sku, .linearizable, 245...310) { $0.value = .level(StockLevel()) }
        #expect(!finds(early))
        // This history has a command whose outcome is unknown.
        var unclear = play
        unclear.lose(unclear.request(.sell(1)), 260...270)
        unclear.read(Play.sku, .linearizable, 300...310)
        #expect(unclear.history.check() == [])
        // This history has a hold that may or may not have expired.
        var held = play
        let last = held.call(.reserve("d", 5, ttl: 10), 260...270)
        held.read(Play.sku, .linearizable, 300...310)
        held.tick(to: last.logTime.advanced(by: Milliseconds(10)))
        held.read(Play.sku, .linearizable, 320...330)
        #expect(held.history.check() == [])
    }
}
