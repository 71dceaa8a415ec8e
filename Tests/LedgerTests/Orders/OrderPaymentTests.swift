import Ledger
import Testing

@Suite struct OrderPaymentTests {
    private var scene = Scene.shop()
    private var chain = Chain()
    private let cancelIfOverdue = Command.release(Release(reservation: .first, ifOverdue: true))

    private mutating func order(_ lines: StockLine...) {
        let hold = Reserve(
            reservation: .first,
            owner: .ann,
            lines: lines,
            ttl: Milliseconds(60_000)
        )
        scene.run(.reserve(hold), .confirm(.first))
    }

    @Test mutating func `an order that is handed over in two parts is paid in two`() throws {
        order(.line(3))
        #expect(scene.report(&chain, .paidPickUp(1)) == [[]])
        var order = try scene.reservation(.first)
        #expect(!order.isPaid && order.amountDue == [.euros(cents: 200)])
        #expect(scene.report(&chain, .paidPickUp(2, receipt: "north-2")) == [[]])
        order = try scene.reservation(.first)
        #expect(order.payment?.reference.text == "north-2" && order.amountDue == [])
        #expect(order.tillPayments.map(\.amount.amount) == [100, 200])
        #expect(order.basket.paid == [.euros(cents: 300)])
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order stays unpaid if one of its parts left without payment`() throws {
        order(.line(3))
        scene.run(.fulfill(.first, .line(1)))
        scene.report(&chain, .paidPickUp(2))
        #expect(try scene.reservation(.first).amountDue == [.euros(cents: 100)])
        scene.run(.markPaid(.first))
        #expect(try scene.reservation(.first).basket.paid == [.euros(cents: 300)])
    }

    @Test
    mutating func `cancelling the rest of an order whose first part was paid marks it as paid`()
        throws
    {
        order(.line(3))
        scene.report(&chain, .paidPickUp(1))
        scene.run(.release(.first))
        #expect(try scene.reservation(.first).isPaid)
    }

    @Test mutating func `one command hands over a part and cancels the rest`() throws {
        order(.line(3), .line(2, .pear))
        scene.run(.fulfill(Fulfill(reservation: .first, lines: [.line(1)], releasesRest: true)))
        let order = try scene.reservation(.first)
        #expect(order.state == .fulfilled && order.lines.map(\.released) == [2, 2])
        #expect(
            scene.level().onHand == 9 && scene.level().reserved == 0
                && scene.level(.pear).reserved == 0
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `a store cancels only its own part of an order`() throws {
        scene.run(.receive(.line(5, at: .south)))
        order(.line(3), .line(2, at: .south))
        #expect(scene.report(&chain, .paidPickUp(1, releasesRest: true)) == [[]])
        let order = try scene.reservation(.first)
        #expect(order.lines.map(\.open) == [0, 2] && order.amountDue == [.euros(cents: 200)])
        try scene.expectSoundJournal()
    }

    @Test
    func `invariant 15: confirming a hold keeps the price that a till has charged for a part`()
        throws
    {
        var scene = Scene.shop()
        var chain = Chain()
        scene.run(
            .reserve(.first, .line(3)),
            chain.submit(.paidPickUp(1, at: 250)),
            .confirm(.first)
        )
        #expect(try scene.reservation(.first).amountDue == [.euros(cents: 500)])
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order without a recorded price takes the price that the till charged`()
        throws
    {
        scene.featureVersion = .first
        order(.line(2))
        scene.featureVersion = .newest
        scene.report(&chain, .paidPickUp(2, at: 130))
        let order = try scene.reservation(.first)
        #expect(order.isPaid && order.basket.refund(for: [.back(1)]) == [.euros(cents: 130)])
        try scene.expectSoundJournal()
    }

    @Test(arguments: [Refusal.Reason.alreadyPaid, .reservationClosed])
    mutating func
        `paying for an order that was paid or cancelled meanwhile is booked with a conflict`(
            mismatch: Refusal.Reason
        ) throws
    {
        order(.line(2))
        scene.run(mismatch == .alreadyPaid ? .markPaid(.first) : .forceRelease(.first))
        #expect(scene.report(&chain, .paidPickUp(2)) == [.unmatched])
        #expect(
            scene.mismatches == [mismatch] && scene.level().onHand == 8
                && scene.level().reserved == 0
        )
        try scene.expectSoundJournal()
    }

    @Test func `the payment for a pick-up must add up to its prices`() {
        var fact = Fact.paidPickUp(2)
        #expect(fact.violations(at: .north) == [])
        fact.payment = .cash(199)
        #expect(fact.violations(at: .north).map(\.field) == ["payment.tenders"])
        fact.prices = []
        #expect(fact.violations(at: .north).map(\.field) == ["prices"])
    }

    @Test mutating func `an unpaid order can be cancelled as overdue only from its deadline on`()
        throws
    {
        scene.report(&chain)
        scene.run(.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 30, recipientDays: 0)))
        order(.line(2))
        let payBy = try #require(scene.reservation(.first).terms?.payBy)
        #expect(payBy == scene.state.header.logTime.advanced(by: Milliseconds(1_800_000)))
        scene.clock = payBy.microseconds - 1
        #expect(scene.send(cancelIfOverdue).outcome == .refused(.notOverdue(.first)))
        scene.run(cancelIfOverdue)
        scene.review(&chain, .first)
        let order = scene.state.reservation(.first)
        #expect(
            order?.state == .released && order?.terms?.isExpired == true
                && scene.level().reserved == 0
        )
        #expect(scene.state.journal.last { $0.kind == .decideOrder }?.reason == .unpaid)
        try scene.expectSoundJournal()
    }

    @Test(arguments: [FeatureVersion.thirdRelease, .fourthRelease])
    mutating func `an order is not cancelled as overdue while its store is offline`(
        version: FeatureVersion
    ) throws {
        (scene, chain) = Scene.withConnectedStore()
        scene.featureVersion = version
        scene.run(.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 0)))
        order(.line(2))
        try scene.disconnectStore()
        scene.pass(milliseconds: 3_600_000)
        scene.run(cancelIfOverdue)
        // The logs of 0.3.0 replay as they were written.
        if version == .fourthRelease {
            #expect(try scene.reservation(.first).state == .confirmed)
            scene.review(&chain, .first)
        }
        #expect(try scene.reservation(.first).state == .released)
    }

    @Test(arguments: [Command.markPaid(.first), .fulfill(.first, .line(1))])
    mutating func `an order that is paid or partly handed over is never overdue`(command: Command) {
        scene.report(&chain)
        scene.run(.setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 0)))
        order(.line(2))
        scene.pass(milliseconds: 3_600_000)
        scene.run(command)
        #expect(scene.send(cancelIfOverdue).outcome == .refused(.notOverdue(.first)))
    }

    @Test
    mutating func
        `neither an order from before the policy nor a store's own reservation has a deadline`()
        throws
    {
        order(.line(1))
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 0)),
            .reserve(.second, .line(1), owner: .agent),
            .confirm(.second)
        )
        for id in [ReservationID.first, .second] {
            #expect(try scene.reservation(id).terms?.payBy == nil)
        }
    }

    @Test(
        arguments: [
            ("anonymous/web", .fourthRelease, 0, 4_320), ("anonymous", .fourthRelease, 0, 4_320),
            ("anonymous/web", .fourthRelease, 10_000, 10_000),
            ("anonymous/web", .thirdRelease, 0, nil),
            ("web", .fourthRelease, 0, nil), ("anonymously", .fourthRelease, 0, nil),
        ] as [(String, FeatureVersion, UInt32, UInt64?)]
    )
    mutating func `a visitor's order has three days to be paid, unless the policy sets a time`(
        actor: String,
        version: FeatureVersion,
        policy: UInt32,
        minutes: UInt64?
    ) throws {
        scene.featureVersion = version
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: policy, recipientDays: 0)),
            .reserve(.first, .line(1))
        )
        var request = Request(.confirm(.first), id: "confirm")
        request.actor = Actor(unchecked: actor)
        _ = scene.send(request)
        let order = try scene.reservation(.first)
        let due = minutes.map { scene.state.header.logTime.advanced(by: Milliseconds($0 * 60_000)) }
        #expect(order.state == .confirmed && order.terms?.payBy == due)
    }

    @Test func `a policy beyond its limits, and an overdue release of some lines, are invalid`() {
        let policy = SetOrderPolicy(unpaidMinutes: 525_601, recipientDays: 36_501)
        #expect(
            Request(.setOrderPolicy(policy)).validate().map(\.field) == [
                "unpaid_minutes", "recipient_days",
            ]
        )
        let part = Release(reservation: .first, lines: [.line(1)], ifOverdue: true)
        #expect(Request(.release(part)).validate().map(\.field) == ["lines"])
    }
}
