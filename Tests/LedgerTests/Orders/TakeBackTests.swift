import Ledger
import Testing

extension Command {
    fileprivate static func pay(_ cents: Int64?, _ id: String = "pi_1") -> Command {
        .markPaid(
            MarkPaid(
                reservation: .first,
                payment: Reference(unchecked: id),
                amount: cents.map(Money.euros)
            )
        )
    }

    fileprivate static func payBack(_ cents: Int64, _ id: String = "re_1") -> Command {
        .refundOrder(
            RefundOrder(
                reservation: .first,
                refundID: Reference(unchecked: id),
                amount: .euros(cents: cents)
            )
        )
    }

    fileprivate static let waive = Command.waiveBalance(WaiveBalance(reservation: .first))
    fileprivate static let takeBackWaiver = takeBack(.waiver)

    fileprivate static func takeBack(payment id: String) -> Command {
        takeBack(.payment(Reference(unchecked: id)))
    }

    fileprivate static func takeBack(refund id: String) -> Command {
        takeBack(.refund(Reference(unchecked: id)))
    }

    private static func takeBack(_ entry: TakeBackPayment.Entry) -> Command {
        .takeBackPayment(TakeBackPayment(reservation: .first, entry: entry))
    }

    fileprivate static func void(_ quantity: Quantity) -> Command {
        .returnGoods(
            ReturnGoods(origin: .reservation(.first), lines: [.back(quantity)], voids: true)
        )
    }
}

/// The first order has three apples at 100 cents and 50 cents of shipping, and must be paid within an hour.
@Suite struct TakeBackTests {
    private var scene = Scene.shop()
    private var chain = Chain()

    init() {
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 60, recipientDays: 30)),
            .reserve(.first, .line(3)),
            .confirm(Confirm(reservation: .first, recipient: .ana, shipping: .euros(cents: 50)))
        )
    }

    /// The order's total, paid, refunded, due and owed.
    private func figures() throws -> [Int64] {
        try scene.reservation(.first).balance.flatMap {
            [$0.total, $0.paid, $0.refunded, $0.due, $0.owed]
        }
    }

    private mutating func refusedField(_ command: Command) -> String? {
        guard case .refused(.malformed(let violation)) = scene.send(command).outcome else {
            return nil
        }
        return violation.field
    }

    @Test mutating func `a mistyped payment is recorded again under the same id`() throws {
        scene.run(.pay(35_000), .takeBack(payment: "pi_1"))
        #expect(try figures() == [350, 0, 0, 350, 0] && !scene.reservation(.first).isPaid)
        scene.run(.pay(350))
        let order = try scene.reservation(.first)
        #expect(try figures() == [350, 350, 0, 0, 0] && order.isPaid)
        #expect(order.takenBack.map(\.amounts) == [[.euros(cents: 35_000)]])
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order stays paid if its other payments cover it`() throws {
        scene.run(.pay(100), .pay(350, "pi_2"), .takeBack(payment: "pi_1"))
        #expect(try figures() == [350, 350, 0, 0, 0] && scene.reservation(.first).isPaid)
    }

    @Test mutating func `taking a payment back after the deadline doesn't cancel the order`() throws
    {
        scene.run(.pay(nil))
        scene.pass(milliseconds: 7_200_000)
        scene.run(.takeBack(payment: "pi_1"))
        #expect(
            scene.send(.release(Release(reservation: .first, ifOverdue: true))).outcome
                == .refused(.notOverdue(.first))
        )
    }

    @Test mutating func `a payment of the third release is taken back too`() throws {
        scene.featureVersion = .thirdRelease
        let second = ReservationID(unchecked: "old")
        scene.run(.reserve(second, .line(1)), .confirm(second, for: .ana), .markPaid(second))
        scene.featureVersion = .newest
        let entry = TakeBackPayment.Entry.payment(Reference(unchecked: "pi_1"))
        scene.run(.takeBackPayment(TakeBackPayment(reservation: second, entry: entry)))
        #expect(try scene.reservation(second).amountDue == [.euros(cents: 100)])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a refund takes its goodwill along, and must go before its payment`() throws
    {
        scene.run(.pay(nil), .payBack(320))
        #expect(refusedField(.takeBack(payment: "pi_1")) == "payment")
        scene.run(.takeBack(refund: "re_1"))
        #expect(try figures() == [350, 350, 0, 0, 0])
        #expect(refusedField(.takeBack(refund: "re_1")) == "refund")
        scene.run(.payBack(32))
        #expect(try figures() == [318, 350, 32, 0, 0])
        #expect(
            scene.send(.payBack(32)).outcome
                == .refused(.returnExists(Reference(unchecked: "re_1")))
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `goodwill that has lapsed isn't charged again`() throws {
        scene.run(
            .pay(nil),
            .payBack(250),
            .forceRelease(.first, .line(2)),
            .takeBack(refund: "re_1")
        )
        #expect(try figures() == [150, 350, 0, 0, 200])
        try scene.expectSoundJournal()
    }

    @Test mutating func `later goodwill must be taken back first`() throws {
        scene.run(.pay(nil), .forceRelease(.first, .line(1)), .payBack(100), .payBack(100, "re_2"))
        #expect(refusedField(.takeBack(refund: "re_1")) == "refund")
        scene.run(.takeBack(refund: "re_2"), .takeBack(refund: "re_1"))
        #expect(try figures() == [250, 350, 0, 0, 100])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a till's refund stays`() {
        scene.run(
            .pay(nil),
            .fulfill(.first),
            .refund(100, for: .back(1), of: .reservation(.first), id: "r")
        )
        #expect(refusedField(.takeBack(refund: "r")) == "refund")
    }

    @Test mutating func `a waiver is taken back with the mark that it set`() throws {
        scene.run(.pay(35), .waive, .takeBackWaiver)
        #expect(try figures() == [350, 35, 0, 315, 0] && !scene.reservation(.first).isPaid)
        #expect(refusedField(.takeBackWaiver) == "reservation_id")
        try scene.expectSoundJournal()
    }

    @Test(arguments: [true, false])
    mutating func `a voided hand-over leaves the order open, with its units`(isFact: Bool) throws {
        scene.run(.pay(nil), .fulfill(.first))
        if isFact { scene.report(&chain, .told(.void(2))) } else { scene.run(.void(2)) }
        let order = try scene.reservation(.first)
        #expect(
            order.state == .confirmed && order.lines[0].fulfilled == 1
                && order.lines[0].returned == 0
        )
        #expect(scene.level().onHand == 9 && scene.level().reserved == 2 && scene.mismatches == [])
        #expect(
            try figures() == [350, 350, 0, 0, 0] && scene.state.journal.contains(where: \.isVoid)
        )
        #expect(scene.send(.void(2)).outcome.isRefusal)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a void brings no goods to a closed location`() throws {
        let kiosk = LocationID(unchecked: "kiosk")
        scene.run(
            .location(kiosk),
            .receive(.line(1, at: kiosk)),
            .reserve(.second, .line(1, at: kiosk)),
            .confirm(.second),
            .fulfill(.second),
            .location(kiosk, state: .closed)
        )
        let lines = [ReturnLine.back(1, soldAt: kiosk)]
        let void = ReturnGoods(origin: .reservation(.second), lines: lines, voids: true)
        #expect(scene.send(.returnGoods(void)).outcome == .refused(.locationClosed(kiosk)))
    }

    @Test
    mutating func `a conflict names an order whose hand-over was voided as the newest promise`()
        throws
    {
        scene.run(.fulfill(.first), .reserve(.second, .line(7)), .confirm(.second), .void(3))
        scene.run(.adjust(.line(-1)))
        #expect(scene.conflict(.oversold(try scene.key()))?.promises == [.first, .second])
    }

    @Test mutating func `a store's record keeps what the connector last said about its source`()
        throws
    {
        let health = SourceHealth(quarantinedRows: 2, silentTables: ["stock"])
        var report = SubmitFacts(
            location: .north,
            epoch: 1,
            firstSequence: 1,
            previousHash: .start,
            facts: []
        )
        let silent = report
        report.sourceHealth = health
        scene.run(.submitFacts(report), .submitFacts(silent))
        let record = try #require(scene.state.storeRecords(.agent).first?.record)
        let bytes = record.encoded
        guard case .agent(let agent) = try StoreRecord.decode(bytes.span.bytes) else {
            Issue.record("the record is no agent")
            return
        }
        #expect(agent.sourceHealth == health)
    }
}
