import Histories
import Ledger
import Testing

/// Tests the checker on handwritten histories that are known to be correct or incorrect.
@Suite struct LinearizabilityTests {
    /// Returns the kinds of fault that the checks find in a history.
    private func faults(_ play: Play) -> Set<HistoryFault.Kind> {
        Set(play.history.check().map(\.kind))
    }

    // MARK: - Correct histories

    @Test func `a read that overlaps a write may see the state before or after it`() {
        var play = Play()
        play.read(Play.sku, .linearizable, 100...160)
        play.call(.receive(5), 100...150)
        play.read(Play.sku, .linearizable, 110...120)
        play.call(.sell(2), 100...150)
        play.read(Play.sku, .linearizable, 100...160)
        #expect(play.history.check() == [])
    }

    @Test func `an unanswered command may take effect later, or never`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let sale = play.request(.sell(3))
        play.respond(sale, .unknown, 120...130)
        play.read(Play.sku, .linearizable, 140...150)
        var late = play
        play.read(Play.sku, .linearizable, 200...210)
        #expect(play.history.check() == [])
        late.call(sale, 300...310)
        late.read(Play.sku, .linearizable, 320...330)
        #expect(late.history.check() == [])
    }

    @Test func `an unanswered command may have taken effect immediately`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.lose(play.request(.sell(3)), 120...130)
        play.read(Play.sku, .linearizable, 140...150)
        play.call(.sell(3), 160...170)
        #expect(play.history.check() == [])
    }

    @Test func `a stale read may show an earlier state`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.read(Play.sku, .stale, 300...310, staleness: 250)
        play.read(Play.sku, .stale, 300...310, staleness: nil)
        play.call(.sell(2), 200...210)
        #expect(play.history.check() == [])
    }

    @Test func `a history in which an expired hold's units are sold again passes`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let held = play.call(.reserve("a", 5, ttl: 1_000), 120...130)
        play.call(.sell(1), 140...150)
        play.tick(to: held.logTime.advanced(by: Milliseconds(2_000)))
        play.read(Play.sku, .linearizable, 160...170)
        play.call(.sell(5), 180...190)
        play.call(.confirm("a"), 200...210)
        #expect(play.history.check() == [])
    }

    @Test
    func `concurrent refusals before and after a hold's expiry are ordered by their log times`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let full = play.call(.reserve("a", 5, ttl: 10), 120...130)
        // This reservation is refused, so releasing it is refused too, but it touches the same level.
        play.call(.reserve("b", 5), 140...150)
        play.call(.release("b"), 220...400)
        play.call(.release("b"), 200...300, at: full.logTime.advanced(by: Milliseconds(20)))
        play.call(.sell(5), 500...510)
        #expect(play.history.check() == [])
    }

    @Test
    func
        `an operation that begins at the instant at which another returns may be ordered before it`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        let held = play.call(.reserve("a", 2, ttl: 1_000), 120...130)
        play.call(.receive(5), 210...400)
        play.tick(to: held.logTime.advanced(by: Milliseconds(1_000)))
        play.read(Play.sku, .linearizable, 200...210)
        #expect(play.history.check() == [])
    }

    // MARK: - Incorrect histories

    @Test func `a stale answer to a linearizable read is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.read(Play.sku, .linearizable, 200...210)
        play.call(.receive(5), 120...130)
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a lost update is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.receive(5), 120...130)
        play.read(Play.sku, .linearizable, 140...150) {
            $0.value = .level(StockLevel(onHand: 5, version: 1))
        }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `selling the last unit twice is not linearizable`() {
        var play = Play()
        play.call(.receive(1), 100...110)
        let first = play.call(.sell(1), 120...140)
        play.call(.sell(1), 120...140) { $0.outcome = first.outcome }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a read that shows a write which began after the read returned is not linearizable`()
    {
        var play = Play()
        play.call(.receive(5), 200...210)
        play.read(Play.sku, .linearizable, 100...110)
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a read that shows an older state than an earlier read is not linearizable`() {
        var play = Play()
        play.read(Play.sku, .linearizable, 160...170)
        play.call(.receive(5), 100...200)
        play.read(Play.sku, .linearizable, 140...150)
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a stale read that is older than its reported staleness bound is detected`() {
        var play = Play()
        play.read(Play.sku, .stale, 300...310, staleness: 150)
        play.call(.receive(5), 100...110)
        #expect(faults(play).isSuperset(of: [.notLinearizable, .staleness]))
    }

    @Test func `an unanswered command that took effect twice is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.respond(play.request(.sell(2)), .unknown, 120...130)
        play.read(Play.sku, .linearizable, 140...150) {
            $0.value = .level(StockLevel(onHand: 1, version: 3))
        }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a command that was reported as not applied but took effect is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let sale = play.request(.sell(2))
        play.lose(sale, 120...130)
        var honest = play
        honest.read(Play.sku, .linearizable, 140...150)
        #expect(honest.history.check() == [])

        var lying = Play()
        lying.call(.receive(5), 100...110)
        let refused = lying.request(.sell(2))
        lying.respond(refused, .notApplied, 120...130)
        lying.read(Play.sku, .linearizable, 140...150) {
            $0.value = .level(StockLevel(onHand: 3, version: 2))
        }
        #expect(faults(lying).contains(.notLinearizable))
    }

    @Test func `a reservation that applied only one of its two lines is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.receive(5, Play.other), 100...110)
        play.call(.reserve("a", [.line(2), .line(2, Play.other)]), 120...130)
        play.read(Play.sku, .linearizable, 140...150)
        play.read(Play.other, .linearizable, 140...150) {
            $0.value = .level(StockLevel(onHand: 5, version: 1))
        }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a read that shows two items as of different moments is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.receive(5, Play.other), 100...110)
        play.call(.reserve("a", [.line(2), .line(2, Play.other)]), 120...130)
        let subject = ReadSubject.availability([Play.sku, Play.other], at: nil)
        play.read(subject, .stale, 140...150) { report in
            guard case .availability(var reports) = report.value else { return }
            reports[1].available = 5
            reports[1].version = 3
            report.value = .availability(reports)
        }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a refusal for lack of stock while there is enough is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.sell(2), 120...130) { answer in
            answer.outcome = .refused(
                .insufficientStock([
                    Shortage(sku: Play.sku, location: Play.store, requested: 2, available: 1)
                ])
            )
        }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a hold that expires before its time is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.reserve("a", 5, ttl: 1_000), 120...130)
        play.read(Play.sku, .linearizable, 140...150) {
            $0.value = .level(StockLevel(onHand: 5, version: 3))
        }
        // This command's log time shows that the hold can't have expired yet.
        play.call(.receive(1), 160...170)
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test func `a sale that uses a hold's units before the hold's expiry time is not linearizable`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.reserve("a", 5, ttl: 1_000), 120...130)
        // The sale's log time is before the hold's expiry, so it can't have had these units.
        let level = StockLevel(onHand: 0, version: 4)
        play.call(.sell(5), 140...150) { answer in
            answer.outcome = .levels([
                LevelView(sku: Play.sku, location: Play.store, level: level)
            ])
        }
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test
    func `a command that sees a two-line hold expired before its expiry time is not linearizable`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.receive(5, Play.other), 100...110)
        let lines: [StockLine] = [.line(2), .line(2, Play.other)]
        let held = play.call(.reserve("a", lines, ttl: 1_000), 120...130)
        let level = StockLevel(onHand: 6, version: 4)
        play.call(.receive(1, Play.other), 205...400) { answer in
            answer.outcome = .levels([
                LevelView(sku: Play.other, location: Play.store, level: level)
            ])
        }
        play.tick(to: held.logTime.advanced(by: Milliseconds(1_000)))
        play.read(Play.sku, .linearizable, 200...210)
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test
    func
        `a read must include a request that was answered before it, even if the request is retried afterwards`()
    {
        var play = Play()
        play.read(Play.sku, .linearizable, 120...130)
        let request = play.request(.receive(5))
        play.call(request, 100...110)
        play.call(request, 140...150)
        #expect(faults(play).contains(.notLinearizable))
    }

    @Test
    func
        `a read that misses an acknowledged reservation is not linearizable, even if it reports no position`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.reserve("a", 5), 120...130)
        let subject = ReadSubject.reservation(ReservationID(unchecked: "a"))
        play.read(subject, .linearizable, 140...150) {
            $0 = ReadReport(value: .reservation(nil), position: nil, claimedStaleness: nil)
        }
        #expect(faults(play) == [.notLinearizable])
    }

    @Test func `refusing a request id as reused to the command that owns it is not linearizable`() {
        var play = Play()
        let request = play.request(.receive(5))
        let other = Request(id: request.id, actor: request.actor, command: .receive(6))
        let owner = play.call(request, 100...110)
        play.respond(other, .unknown, 100...110)
        var again = owner
        again.position = Position(owner.position.rawValue + 1)
        again.logTime = LogTime(microseconds: owner.logTime.microseconds + 1)
        again.outcome = .refused(.idempotencyKeyReused(request.id))
        play.respond(request, .answered(again), 120...130)
        #expect(faults(play) == [.notLinearizable])
    }

    @Test func `a hold that outlives its expiry time is not linearizable`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let held = play.call(.reserve("a", 5, ttl: 1_000), 120...130)
        let level = StockLevel(onHand: 6, reserved: 5, version: 3)
        let later = held.logTime.advanced(by: Milliseconds(2_000))
        play.call(.receive(1), 140...150, at: later) { answer in
            answer.outcome = .levels([
                LevelView(sku: Play.sku, location: Play.store, level: level)
            ])
        }
        #expect(faults(play).contains(.notLinearizable))
    }
}

extension StockLevel {
    init(onHand: Quantity, reserved: Quantity = 0, version: UInt64) {
        self.init()
        self.onHand = onHand
        self.reserved = reserved
        self.version = version
    }
}
