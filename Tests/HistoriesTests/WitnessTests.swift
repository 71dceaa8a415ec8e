import Histories
import Ledger
import Testing

/// Tests that replaying in position order finds faults that the search can't, without false alarms.
@Suite struct WitnessTests {
    private func kinds(
        _ play: Play,
        _ options: HistoryOptions = HistoryOptions()
    ) -> [HistoryFault.Kind] {
        play.history.check(options).map(\.kind)
    }

    @Test func `a stale read must show exactly the state at its reported position`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.receive(5), 120...130)
        var wrong = play
        play.read(Play.sku, .stale, 140...150)
        #expect(play.history.check() == [])
        // This value was once correct, but not at the read's position.
        wrong.read(Play.sku, .stale, 140...150) {
            $0.value = .level(StockLevel(onHand: 5, version: 1))
        }
        #expect(kinds(wrong) == [.witnessDiffers])
    }

    @Test(arguments: [true, false])
    func
        `replacing a hold raises an unchanged level's version only if the request sets movesUnchangedLines`(
            moves: Bool
        )
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.reserve("old", 2), 120...130)
        var request = play.request(.reserve("new", [.line(2)], replaces: "old"))
        request.movesUnchangedLines = moves
        play.call(request, 140...150)
        for version in [2, 3] as [UInt64] {
            var read = play
            read.read(Play.sku, .linearizable, 160...170) {
                $0.value = .level(StockLevel(onHand: 5, reserved: 2, version: version))
            }
            let isRight = (version == 3) == moves
            #expect(Set(kinds(read)) == (isRight ? [] : [.witnessDiffers, .notLinearizable]))
        }
    }

    @Test(arguments: [250, 251] as [Int64])
    func `an order must record the price that its item had at the order's position`(cents: Int64) {
        var play = Play(recordsPrices: true)
        play.call(
            .upsertItem(UpsertItem(sku: Play.sku, title: "Thing", price: 250, currency: "EUR")),
            100...110
        )
        play.call(.receive(5), 120...130)
        play.call(.reserve("order", 1), 140...150)
        play.call(.confirm(Confirm(reservation: ReservationID(unchecked: "order"))), 160...170) {
            guard case .reservation(var order) = $0.outcome else { return }
            order.terms?.prices = [Money(amount: cents, currency: "EUR")]
            $0.outcome = .reservation(order)
        }
        #expect(kinds(play) == (cents == 250 ? [] : [.witnessDiffers]))
    }

    @Test(arguments: [Play.other, Play.sku, SKU(unchecked: "sku-3")])
    func `an order may be refused only for an item of its own that lacks a price`(sku: SKU) {
        var play = Play(recordsPrices: true)
        let id = ReservationID(unchecked: "order")
        let lines = [Play.sku, Play.other].map {
            StockLine(sku: $0, location: Play.store, quantity: 1)
        }
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "ana"))
        play.call(
            UpsertItem(sku: Play.sku, title: "Thing", price: 250, currency: "EUR").command,
            100...110
        )
        play.call(.receive(Receive(lines: lines)), 120...130)
        play.call(
            Reserve(reservation: id, owner: owner, lines: lines, ttl: Milliseconds(60_000)).command,
            140...150
        )
        play.call(.confirm(Confirm(reservation: id)), 160...170) {
            $0.outcome = .refused(.itemNotPriced(sku))
        }
        let expected: [SKU: [HistoryFault.Kind]] = [Play.other: [], Play.sku: [.witnessDiffers]]
        #expect(kinds(play) == expected[sku] ?? [.witnessDiffers, .notLinearizable])
    }

    @Test func `fields that an availability answer omits are not compared`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let skus = [Play.sku, SKU(unchecked: "unknown")]
        for observed in [nil, 0] as [UInt64?] {
            play.read(.availability(skus, at: nil), .stale, 120...130) {
                guard case .availability(var reports) = $0.value else { return }
                if observed == nil { reports[0].version = nil }
                reports[1].version = observed
                reports[1].price = observed.map { Int64($0) }
                $0.value = .availability(reports)
            }
        }
        #expect(play.history.check() == [])
        play.read(.availability(skus, at: nil), .stale, 120...130) {
            guard case .availability(var reports) = $0.value else { return }
            reports[0].version = 7
            $0.value = .availability(reports)
        }
        #expect(Set(kinds(play)) == [.witnessDiffers, .notLinearizable])
    }

    @Test func `answers whose positions are swapped are detected by replay`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let first = play.request(.sell(4))
        let second = play.request(.sell(1))
        // An order exists that explains the answers, but it contradicts their positions.
        let before = play.apply(first)
        let after = play.apply(second)
        play.respond(first, .answered(before.moved(to: after)), 120...130)
        play.respond(second, .answered(after.moved(to: before)), 120...130)
        #expect(kinds(play) == [.witnessDiffers])
    }

    @Test func `replay skips the operations that share variables with an unanswered command`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.lose(play.request(.receive(2)), 120...130)
        play.call(.receive(5), 140...150)
        play.read(Play.sku, .stale, 160...170)
        #expect(play.history.check() == [])
    }

    @Test
    func `holds may expire unseen between two entries if there is a free position for a tick`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let held = play.call(.reserve("a", 2, ttl: 10), 120...130)
        play.call(.reserve("b", 2, ttl: 20), 120...130)
        play.read(Play.sku, .stale, 140...150)
        // One tick that no client sees expires both holds.
        play.tick(to: held.logTime.advanced(by: Milliseconds(30)))
        play.read(Play.sku, .stale, 160...170)
        play.call(.sell(5), 180...190)
        #expect(play.history.check() == [])
    }

    @Test
    func `reads at one position may each reveal a different hold that one unseen tick expired`() {
        var play = Play()
        play.call(.receive(5), 100...110)
        let held = play.call(.reserve("a", 2, ttl: 10), 120...130)
        play.call(.reserve("b", 2, ttl: 20), 120...130)
        play.tick(to: held.logTime.advanced(by: Milliseconds(30)))
        play.read(.reservation(ReservationID(unchecked: "a")), .stale, 140...150)
        var wrong = play
        play.read(.reservation(ReservationID(unchecked: "b")), .stale, 160...170)
        #expect(play.history.check() == [])
        // All reads at that position must still agree on one state.
        play.read(Play.sku, .stale, 180...190) {
            $0.value = .level(StockLevel(onHand: 5, reserved: 2, version: 4))
        }
        #expect(kinds(play) == [.witnessDiffers])
        wrong.read(Play.sku, .stale, 160...170) {
            $0.value = .level(StockLevel(onHand: 5, reserved: 4, version: 3))
        }
        #expect(kinds(wrong) == [.witnessDiffers])
    }

    @Test
    func `a read can't show a hold as expired if positions or log times leave no place for a tick`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        play.call(.reserve("a", 2, ttl: 10), 120...130)
        let expired = ReadValue.level(StockLevel(onHand: 5, version: 3))
        var early = play
        play.read(Play.sku, .stale, 140...150) { $0.value = expired }
        #expect(kinds(play) == [.witnessDiffers])
        // There is a free position, but the next entry's log time shows that the hold isn't due yet.
        early.tick(to: LogTime(microseconds: 0))
        early.read(Play.sku, .stale, 140...150) { $0.value = expired }
        early.call(.receive(1, Play.other), 160...170)
        #expect(Set(kinds(early)) == [.witnessDiffers, .notLinearizable])
    }

    @Test func `a read can't show a hold as expired beyond the ledger's latest possible log time`()
    {
        var play = Play()
        play.call(.receive(5), 100...110)
        let held = play.call(.reserve("a", 2, ttl: 10), 120...130)
        play.tick(to: held.logTime.advanced(by: Milliseconds(10)))
        play.read(Play.sku, .linearizable, 140...150)
        var options = HistoryOptions()
        options.latestLogTime = held.logTime.advanced(by: Milliseconds(10))
        #expect(kinds(play, options) == [])
        options.latestLogTime = held.logTime.advanced(by: Milliseconds(9))
        #expect(Set(kinds(play, options)) == [.witnessDiffers, .notLinearizable])
    }

    /// One entry expires at most 256 holds, and unseen ticks may have expired more.
    @Test(arguments: [0, 1, 2, 3], [true, false])
    func `a correct history passes when more holds are due than one entry can expire`(
        ticks: Int,
        isSeen: Bool
    ) {
        var play = Play()
        play.call(.receive(1_000), 100...110)
        for number in 0..<600 as Range<UInt64> {
            play.call(.reserve("h\(number)", 1, ttl: 1_000), (200 + number)...(200 + number))
        }
        let late = play.ledger.time.advanced(by: Milliseconds(5_000))
        for _ in 0..<ticks { play.tick(to: late) }
        if isSeen { play.read(Play.sku, .linearizable, 1_000...1_010) }
        play.call(.receive(1), 1_020...1_030, at: late.advanced(by: Milliseconds(1)))
        play.call(.release("h599"), 1_040...1_050)
        play.call(.receive(1), 1_060...1_070)
        play.read(Play.sku, .linearizable, 1_080...1_090)
        #expect(play.history.check() == [])
    }
}

extension Answer {
    /// Returns this answer with the position and log time of another.
    fileprivate func moved(to other: Answer) -> Answer {
        Answer(position: other.position, logTime: other.logTime, outcome: outcome)
    }
}
