import Ledger
import TestSupport
import Testing

extension Command {
    fileprivate static func pay(_ cents: Int64? = nil, id: String = "pi_1") -> Command {
        .markPaid(
            MarkPaid(
                reservation: .first,
                payment: Reference(unchecked: id),
                amount: cents.map(Money.euros)
            )
        )
    }

    fileprivate static func payBack(_ cents: Int64? = nil, id: String = "re_1") -> Command {
        .refundOrder(
            RefundOrder(
                reservation: .first,
                refundID: Reference(unchecked: id),
                amount: cents.map(Money.euros)
            )
        )
    }

    fileprivate static let waive = Command.waiveBalance(WaiveBalance(reservation: .first))

    fileprivate static func bringBack(_ line: ReturnLine, for cents: Int64?) -> Command {
        .refund(cents, for: line, of: .reservation(.first))
    }

    /// Confirms the first order for a recipient; `total` is that of its line of `sku` in the north.
    fileprivate static func agree(
        total: Int64? = nil,
        of sku: SKU = .apple,
        shipping: Int64? = nil,
        discount: Int64? = nil
    ) -> Command {
        .confirm(
            Confirm(
                reservation: .first,
                recipient: .ana,
                lineTotals: total.map {
                    [LineTotal(sku: sku, location: .north, total: .euros(cents: $0))]
                } ?? [],
                shipping: shipping.map(Money.euros),
                discount: discount.map(Money.euros)
            )
        )
    }
}

extension Scene {
    /// The first order's total, paid, refunded, due and owed.
    fileprivate func figures() throws -> [Int64] {
        try reservation(.first).balance.flatMap {
            [$0.total, $0.paid, $0.refunded, $0.due, $0.owed]
        }
    }

    fileprivate mutating func refusal(_ command: Command) -> Refusal? {
        if case .refused(let refusal) = send(command).outcome { refusal } else { nil }
    }
}

/// Apples and pears cost 100 cents each, and ham costs 24.90 a kilo.
@Suite struct OrderBalanceTests {
    private var scene = Scene.deli()
    private var chain = Chain()
    private let sofa = SKU(unchecked: "sofa")

    private mutating func addSofas() {
        scene.run(.price(0, currency: "", of: sofa), .receive(.line(5, sofa)))
    }

    @Test(arguments: [FeatureVersion.thirdRelease, .newest])
    mutating func `a heavier hand-over allows no refund beyond the prepayment`(
        paidAt version: FeatureVersion
    ) throws {
        scene.featureVersion = version
        scene.run(.reserve(.first, .line(500, .ham)), .agree(), .pay())
        scene.featureVersion = .newest
        scene.run(.fulfill(.first, .line(550, .ham)))
        // A payment of the third release has no amount, so nothing is known to be due.
        let expected: [Int64] =
            version == .newest ? [1_370, 1_245, 0, 125, 0] : [1_245, 1_245, 0, 0, 0]
        #expect(try scene.figures() == expected)
        #expect(
            scene.refusal(.bringBack(.back(550, .ham), for: 1_370))
                == .exceedsPayment(remaining: .euros(cents: 1_245))
        )
        scene.run(.bringBack(.back(550, .ham), for: 1_245))
        #expect(try scene.figures() == [0, 1_245, 1_245, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `entries of the third release replay with their larger limit`() throws {
        scene.featureVersion = .thirdRelease
        scene.run(
            .reserve(.first, .line(500, .ham)),
            .agree(),
            .pay(),
            .fulfill(.first, .line(550, .ham)),
            .bringBack(.back(550, .ham), for: 1_370)
        )
        #expect(try scene.reservation(.first).unsettled == nil)
        try scene.expectSoundJournal()
    }

    @Test(arguments: [true, false])
    mutating func `a cancelled line is owed, and can be refunded with or without goods`(
        withGoods: Bool
    ) throws {
        scene.run(
            .reserve(.first, .line(2), .line(1, .pear)),
            .agree(),
            .pay(),
            .fulfill(Fulfill(reservation: .first, lines: [.line(2)], releasesRest: true))
        )
        #expect(try scene.figures() == [200, 300, 0, 0, 100])
        scene.run(withGoods ? .bringBack(.back(2), for: 300) : .payBack())
        #expect(try scene.figures() == (withGoods ? [0, 300, 300, 0, 0] : [200, 300, 100, 0, 0]))
        #expect(try scene.reservation(.first).adjustments == [])
        try scene.expectSoundJournal()
    }

    @Test mutating func `goodwill lowers the total, and no refund exceeds the payment`() throws {
        scene.run(.reserve(.first, .line(3)), .agree(shipping: 50))
        #expect(scene.refusal(.payBack(1)) == .exceedsPayment(remaining: .euros(cents: 0)))
        scene.run(.pay(), .fulfill(.first))
        #expect(scene.refusal(.payBack())?.reason == .malformed)
        scene.run(.payBack(120))
        #expect(try scene.figures() == [230, 350, 120, 0, 0])
        #expect(scene.refusal(.payBack(1)) == .returnExists(Reference(unchecked: "re_1")))
        #expect(
            scene.refusal(.payBack(231, id: "re_2"))
                == .exceedsPayment(remaining: .euros(cents: 230))
        )
        scene.run(.bringBack(.back(3), for: nil))
        #expect(try scene.figures() == [50, 350, 120, 0, 180])
        scene.run(.payBack(230, id: "re_2"))
        #expect(try scene.figures() == [0, 350, 350, 0, 0])
        #expect(
            try scene.reservation(.first).adjustments.map(\.kind) == [
                .goodwill, .lapsed, .shipping,
            ]
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order is paid in parts, and an excess is owed`() throws {
        scene.run(.reserve(.first, .line(3)), .agree(), .pay(100))
        #expect(try !scene.reservation(.first).isPaid && scene.figures() == [300, 100, 0, 200, 0])
        #expect(scene.refusal(.pay(100))?.reason == .alreadyPaid)
        scene.run(.pay(250, id: "pi_2"))
        #expect(try scene.reservation(.first).isPaid && scene.figures() == [300, 350, 0, 0, 50])
        #expect(scene.refusal(.pay(id: "pi_3"))?.reason == .alreadyPaid)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order that expires after a partial payment owes all of it`() throws {
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 0)),
            .receive(.line(3, at: .south)),
            .reserve(.first, .line(3, at: .south)),
            .agree(shipping: 50),
            .pay(100)
        )
        scene.pass(milliseconds: 61_000)
        scene.run(.release(Release(reservation: .first, ifOverdue: true)))
        #expect(try !scene.reservation(.first).isPaid && scene.figures() == [0, 100, 0, 0, 100])
        #expect(try scene.reservation(.first).unsettled == [.euros(cents: -100)])
    }

    @Test(arguments: [450, 550] as [Quantity])
    mutating func `an unsettled order doesn't retire until its balance is waived`(
        grams: Quantity
    ) throws {
        func passMonths() { for _ in 0..<3 { scene.pass(milliseconds: 40 * 86_400_000) } }
        scene.run(
            .setRetention(SetRetention(days: 30)),
            .reserve(.first, .line(500, .ham)),
            .agree(),
            .pay(),
            .fulfill(.first, .line(grams, .ham))
        )
        passMonths()
        #expect(scene.state.reservation(.first) != nil)
        scene.run(.waive)
        #expect(try scene.figures() == [1_245, 1_245, 0, 0, 0])
        #expect(scene.refusal(.waive)?.reason == .malformed)
        passMonths()
        #expect(scene.state.reservation(.first) == nil)
    }

    @Test mutating func `a line's total adds up over a move, hand-overs and returns`() throws {
        scene.run(
            .receive(.line(5, at: .south)),
            .reserve(.first, .line(3)),
            .agree(total: 1_000),
            .pay(),
            .move(.line(1), to: .south, force: true)
        )
        let order = try scene.reservation(.first)
        #expect([order.lineTotal(0), order.lineTotal(1)].map { $0?.amount } == [667, 333])
        scene.run(.fulfill(.first))
        var credits: [Int64] = []
        for line in [ReturnLine(sku: .apple, soldAt: .south, quantity: 1), .back(1), .back(1)] {
            credits += try scene.reservation(.first).basket.refund(for: [line]).map(\.amount)
            scene.run(.bringBack(line, for: credits.last))
        }
        #expect(try credits == [333, 334, 333] && scene.figures() == [0, 1_000, 1_000, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `cancelled units take their share of the discount, but no shipping`() throws
    {
        scene.run(.reserve(.first, .line(3)), .agree(shipping: 50, discount: 100), .pay())
        #expect(try scene.reservation(.first).agreedTotal == [.euros(cents: 250)])
        scene.run(.forceRelease(.first, .line(1)))
        #expect(try scene.figures() == [184, 250, 0, 0, 66])
        scene.run(.forceRelease(.first))
        #expect(try scene.figures() == [0, 250, 0, 0, 250])
        try scene.expectSoundJournal()
    }

    @Test mutating func `amounts that don't fit the order are refused`() {
        scene.run(.reserve(.first, .line(3)))
        let dollars = Confirm(reservation: .first, shipping: Money(amount: 5, currency: "USD"))
        for command in [.agree(total: 100, of: .pear), .agree(discount: 301), dollars.command] {
            #expect(scene.refusal(command)?.reason == .malformed)
        }
        var request = Request(.agree(discount: 100), id: "visitor")
        request.actor = Actor(unchecked: "anonymous")
        #expect(scene.send(request).outcome.isRefusal)
        #expect(Request(.agree(shipping: -1)).validate().map(\.field) == ["shipping.amount"])
        #expect(Request(.pay(0)).validate().map(\.field) == ["amount.amount"])
    }

    @Test mutating func `an unpriced item is ordered beside a priced one only with a total`() throws
    {
        addSofas()
        scene.run(.reserve(.first, .line(1), .line(2, sofa)))
        #expect(scene.refusal(.agree()) == .itemNotPriced(sofa))
        scene.run(.agree(total: 90_001, of: sofa))
        #expect(try scene.reservation(.first).amountDue == [.euros(cents: 90_101)])
    }

    @Test mutating func `only a visitor needs prices for an order that has none`() throws {
        addSofas()
        scene.run(.reserve(.first, .line(1, sofa)))
        var request = Request(.agree(), id: "visitor")
        request.actor = Actor(unchecked: "anonymous")
        #expect(scene.send(request).outcome == .refused(.itemNotPriced(sofa)))
        scene.run(.agree())
        #expect(scene.refusal(.pay(500)) == .itemNotPriced(sofa))
        scene.run(.pay(), .payBack(500))
        #expect(try scene.reservation(.first).isPaid && scene.figures() == [])
    }

    @Test(arguments: [(FeatureVersion.thirdRelease, true), (.newest, false)])
    mutating func `a weight has a tolerance by default`(version: FeatureVersion, isRefused: Bool) {
        scene.featureVersion = version
        scene.run(
            .ham(.tolerance) { $0.tolerance = 0 },
            .reserve(.first, .line(500, .ham)),
            .agree()
        )
        #expect(scene.refusal(.fulfill(.first, .line(551, .ham)))?.reason == .exceedsOpenQuantity)
        #expect((scene.refusal(.fulfill(.first, .line(520, .ham))) != nil) == isRefused)
    }

    @Test(arguments: [(125, 0), (1_370, 1_245)] as [(Int64, Int64)])
    mutating func
        `a till's payment for a prepaid order is a conflict only if it exceeds what is due`(
            charged: Int64,
            owed: Int64
        ) throws
    {
        scene.run(.reserve(.first, .line(500, .ham)), .agree(), .pay())
        scene.report(&chain, .weighed(.fulfill(.first, .line(550, .ham)), total: charged))
        #expect(scene.mismatches == (owed > 0 ? [.alreadyPaid] : []))
        #expect(try scene.figures() == [1_370, 1_245 + charged, 0, 0, owed])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a later hand-over's discount doesn't change an earlier refund`() throws {
        scene.run(.reserve(.first, .line(2)), .agree())
        scene.report(&chain, .paidPickUp(1))
        scene.run(.bringBack(.back(1), for: 100))
        var discounted = Fact.paidPickUp(1)
        discounted.payment = .cash(60, discount: 40, receipt: "north-2")
        scene.report(&chain, discounted)
        #expect(try scene.figures() == [60, 160, 100, 0, 0])
        #expect(try scene.reservation(.first).basket.refund(for: [.back(1)]) == [.euros(cents: 60)])
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order records a hand-over that followed its forced cancellation`()
        throws
    {
        scene.run(.reserve(.first, .line(3)), .agree(), .forceRelease(.first))
        scene.report(&chain, .paidPickUp(2))
        let order = try scene.reservation(.first)
        #expect(order.state == .fulfilled && order.isPaid && order.lines[0].released == 1)
        #expect(scene.mismatches == [.reservationClosed])
        #expect(scene.level().onHand == 8 && scene.level().reserved == 0)
        scene.run(.bringBack(.back(2), for: 200))
        try scene.expectSoundJournal()
    }

    @Test mutating func `an offline refund beyond the payment is due, and can be waived`() throws {
        scene.run(.reserve(.first, .line(1)), .agree(), .pay(), .fulfill(.first))
        let back = Command.bringBack(.back(1), for: nil)
        scene.report(&chain, Fact(command: back, payment: .cash(130)))
        #expect(try scene.figures() == [0, 100, 130, 30, 0])
        scene.run(.waive)
        #expect(try scene.figures() == [-30, 100, 130, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `verification finds an order whose money doesn't add up`() throws {
        scene.run(.reserve(.first, .line(3)), .agree(), .pay(), .forceRelease(.first, .line(1)))
        let row = try #require(scene.state.journal.last)
        let damages: [(inout Reservation) -> Void] = [
            { $0.unsettled = [.euros(cents: -99)] }, { $0.unsettled = nil },
            { $0.payments[0].amount?.amount += 1 }, { $0.lines[0].released = 0 },
            { $0.terms?.shipping = .euros(cents: 1) },
        ]
        guard case .request(let id, let digest, let actor, _) = row.cause else {
            Issue.record("a command wrote the row")
            return
        }
        for damage in damages {
            var (order, damaged) = (try #require(row.reservation), row)
            damage(&order)
            damaged.cause = .request(id, digest: digest, actor: actor, outcome: .reservation(order))
            #expect(damaged.violations().map(\.invariant) == [13])
        }
    }

    @Test(arguments: 1...40 as ClosedRange<UInt64>)
    mutating func `whatever happens to an order, taking everything back leaves only its shipping`(
        seed: UInt64
    ) throws {
        var random = SplitMix(seed: seed)
        func number(_ range: ClosedRange<Int64>) -> Int64 { .random(in: range, using: &random) }
        scene.run(
            .receive(.line(7, at: .south), .line(900, .ham, at: .south)),
            .reserve(.first, .line(7), .line(777, .ham)),
            .agree(total: number(1...999), shipping: 50, discount: number(0...999)),
            .pay(),
            .fulfill(.first, .line(1))
        )
        for step in 0..<25 {
            let line = try #require(scene.reservation(.first).lines.randomElement(using: &random))
            let units = line.sku == .ham ? number(1...300) : number(1...2)
            let part = StockLine.line(units, line.sku, at: line.location)
            let back = ReturnLine(sku: line.sku, soldAt: line.location, quantity: units)
            let commands: [Command] = [
                .fulfill(.first, part), .forceRelease(.first, part),
                .move(part, to: .south, force: true), .bringBack(back, for: number(0...200)),
                .payBack(number(1...99), id: "re_\(step)"), .pay(id: "pi_\(step + 2)"),
            ]
            let total = try scene.figures()[0]
            let command = random.pick(commands)
            _ = scene.send(command)
            if command.kind == .moveOrder { #expect(try scene.figures()[0] == total) }
        }
        _ = scene.send(.forceRelease(.first))
        for line in try scene.reservation(.first).lines where line.fulfilled > line.returned {
            let rest = line.fulfilled - line.returned
            scene.run(
                .bringBack(
                    ReturnLine(sku: line.sku, soldAt: line.location, quantity: rest),
                    for: nil
                )
            )
        }
        let refundedShipping = try scene.reservation(.first).adjustments
            .filter { $0.kind == .shipping }.reduce(0) { $0 - $1.amount.amount }
        #expect(try scene.figures()[0] == 50 - refundedShipping)
        try scene.expectSoundJournal()
    }
}
