import Histories
import Ledger
import Testing

/// Tests that the checks allow exactly the delay in expiry that paced expiry can cause.
@Suite struct `Histories with a burst of holds` {
    /// Returns a history with `holds` holds of one unit that are about to be due, and a longer hold of five units.
    private func play(holds: UInt64) -> Play {
        var play = Play(isPaced: true)
        play.call(.receive(1_000), 100...110)
        play.call(.reserve("late", 5, ttl: 60_000), 120...130)
        for number in 0..<holds {
            play.call(.reserve("h\(number)", 1, ttl: 1_000), (200 + number)...(200 + number))
        }
        return play
    }

    private func late(in play: Play) -> LogTime {
        play.ledger.time.advanced(by: Milliseconds(5_000))
    }

    private func kinds(_ play: Play, isPaced: Bool = true) -> Set<HistoryFault.Kind> {
        var options = HistoryOptions()
        options.pacesExpiry = isPaced
        options.searchStepsMax = 20_000
        return Set(play.history.check(options).map(\.kind))
    }

    @Test(arguments: [0, 1, 2], [true, false])
    func `a correct history with paced expiry passes, however many unseen ticks it had`(
        ticks: Int,
        isRead: Bool
    ) {
        var play = play(holds: 150)
        let late = late(in: play)
        for _ in 0..<ticks { play.tick(to: late) }
        if isRead { play.read(Play.sku, .linearizable, 1_000...1_010) }
        play.call(.receive(1, Play.other), 1_020...1_030, at: late.advanced(by: Milliseconds(1)))
        if isRead { play.read(Play.sku, .linearizable, 1_032...1_034) }
        play.call(.release("h149"), 1_040...1_050)
        play.call(.receive(1), 1_060...1_070)
        play.read(Play.sku, .linearizable, 1_080...1_090)
        #expect(kinds(play) == [])
        #expect(kinds(play, isPaced: false).contains(.witnessDiffers))
    }

    @Test(arguments: [16, 17] as [UInt64])
    func `a read may still show a due hold only if more holds were due than one request expires`(
        holds: UInt64
    ) {
        var play = play(holds: holds)
        play.call(.receive(1, Play.other), 1_000...1_010, at: late(in: play))
        play.read(Play.sku, .linearizable, 1_020...1_030) {
            $0.value = .level(StockLevel(onHand: 1_000, reserved: 6, version: 1 + 2 * holds))
        }
        #expect(kinds(play).contains(.witnessDiffers) == (holds == 16))
    }

    @Test func `a history in which a newer hold expires before an older one is rejected`() {
        var play = play(holds: 40)
        play.call(.receive(1), 1_000...1_010, at: late(in: play))
        play.read(.reservation(ReservationID(unchecked: "h30")), .linearizable, 1_020...1_030) {
            guard case .reservation(var hold?) = $0.value else { return }
            (hold.state, hold.version) = (.expired, 2)
            $0.value = .reservation(hold)
        }
        play.read(.reservation(ReservationID(unchecked: "h20")), .linearizable, 1_040...1_050)
        #expect(kinds(play).contains(.witnessDiffers))
    }

    @Test func `a history in which paced expiry ends a hold before its time is rejected`() {
        var play = play(holds: 40)
        play.call(.receive(1, Play.other), 1_000...1_010, at: late(in: play))
        play.read(Play.sku, .linearizable, 1_020...1_030) {
            $0.value = .level(StockLevel(onHand: 1_000, version: 83))
        }
        #expect(kinds(play).contains(.witnessDiffers))
    }
}
