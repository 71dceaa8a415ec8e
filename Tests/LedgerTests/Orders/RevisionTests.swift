import Ledger
import Testing

extension ReservationID {
    fileprivate static let shops = ReservationID(unchecked: "shop:7")
}

extension Command {
    /// States the shop's order; `refunds` are the amounts of all its refunds so far.
    fileprivate static func state(
        _ revision: UInt64?,
        _ lines: StockLine...,
        price: Int64 = 1_000,
        discount: Int64? = nil,
        isPaid: Bool = false,
        paid: Int64? = nil,
        isCancelled: Bool = false,
        refunds: [Int64] = []
    ) -> Command {
        .bookPaidOrder(
            BookPaidOrder(
                source: Reference(unchecked: "shop"),
                number: Reference(unchecked: "7"),
                lines: lines.map {
                    OrderLine(
                        sku: $0.sku,
                        location: $0.location,
                        quantity: $0.quantity,
                        price: .euros(cents: price)
                    )
                },
                payment: isPaid || paid != nil ? Reference(unchecked: "pi_1") : nil,
                recipient: .ana,
                discount: discount.map(Money.euros),
                revision: revision,
                paid: paid.map(Money.euros),
                isCancelled: isCancelled,
                refunds: refunds.enumerated().map {
                    ShopRefund(id: Reference(unchecked: "re_\($0)"), amount: .euros(cents: $1))
                }
            )
        )
    }
}

@Suite struct RevisionTests {
    private var scene: Scene
    private var chain: Chain

    init() {
        (scene, chain) = Scene.chain()
        scene.run(.receive(.line(5, at: .south), .line(5, .pear, at: .south), .line(5, at: .depot)))
    }

    private func south(_ quantity: Quantity, _ sku: SKU = .apple) -> StockLine {
        .line(quantity, sku, at: .south)
    }

    /// The order's total, paid, refunded, due and owed.
    private func figures() throws -> [Int64] {
        try scene.reservation(.shops).balance.flatMap {
            [$0.total, $0.paid, $0.refunded, $0.due, $0.owed]
        }
    }

    @Test mutating func `an unpaid order follows edits, its payment and a refund`() throws {
        scene.run(.state(1, south(2)))
        #expect(try figures() == [2_000, 0, 0, 2_000, 0] && !scene.reservation(.shops).isPaid)
        scene.run(.state(2, south(3), south(1, .pear), price: 900, isPaid: true))
        #expect(try figures() == [3_600, 3_600, 0, 0, 0] && scene.reservation(.shops).isPaid)
        scene.run(.state(3, south(3), price: 900, isPaid: true, refunds: [900]))
        #expect(try figures() == [2_700, 3_600, 900, 0, 0])
        #expect(
            scene.level(at: .south).reserved == 3 && scene.level(.pear, at: .south).reserved == 0
        )
        #expect(scene.state.journal.last?.kind == .reviseOrder)
        try scene.expectSoundJournal()
    }

    @Test(arguments: [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]])
    mutating func `revisions give the same result in any order`(arrival: [Int]) throws {
        let revisions: [Command] = [
            .state(1, south(2)), .state(2, south(3), paid: 3_000),
            .state(3, south(3), paid: 3_000, isCancelled: true, refunds: [3_000]),
        ]
        for (count, index) in arrival.enumerated() {
            let isLate = arrival.prefix(count).contains { $0 > index }
            let outcome = scene.send(revisions[index]).outcome
            #expect(isLate ? outcome == .refused(.reservationExists(.shops)) : !outcome.isRefusal)
        }
        #expect(try figures() == [0, 3_000, 3_000, 0, 0] && scene.level(at: .south).reserved == 0)
        #expect(try scene.reservation(.shops).state == .released)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a cancelled order comes back, and its recipient is kept`() throws {
        scene.run(.state(1, south(2)), .state(2, isCancelled: true))
        #expect(scene.state.closeTime(ofOrder: .shops) != nil)
        scene.run(.state(3, south(2), isPaid: true))
        #expect(try scene.reservation(.shops).state == .confirmed && figures()[0] == 2_000)
        #expect(
            scene.level(at: .south).reserved == 2 && scene.state.closeTime(ofOrder: .shops) == nil
        )
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `an order that was first seen as cancelled gets its recipient when it opens`()
        throws
    {
        scene.run(.state(1, south(2), isCancelled: true))
        #expect(scene.state.recipient(of: .shops) == nil)
        scene.run(.state(2, south(2), isPaid: true))
        #expect(scene.state.recipient(of: .shops) == .ana)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order whose items are all replaced doesn't count as cancelled`() throws
    {
        scene.run(
            .state(1, south(2)),
            .moveOrder(MoveOrder(reservation: .shops, destination: .depot)),
            .state(2, south(1, .pear))
        )
        #expect(try scene.reservation(.shops).routing?.lastStep == .moved)
    }

    @Test
    mutating func
        `a cancellation also frees units that the shop had dropped after a mistaken hand-over`()
        throws
    {
        let apples = ReturnLine(sku: .apple, soldAt: .south, quantity: 2)
        scene.run(
            .state(1, south(2), south(1, .pear)),
            .fulfill(.shops),
            .state(2, south(1, .pear)),
            .returnGoods(ReturnGoods(origin: .reservation(.shops), lines: [apples], voids: true)),
            .state(3, isCancelled: true)
        )
        #expect(scene.level(at: .south).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `a revision doesn't change what was paid for an order of the third release`()
        throws
    {
        scene.featureVersion = .thirdRelease
        scene.run(.state(nil, south(4), isPaid: true))
        scene.featureVersion = .newest
        scene.run(.state(1, south(1), isPaid: true, refunds: [3_000]))
        #expect(
            try figures() == [1_000, 4_000, 3_000, 0, 0] && scene.level(at: .south).reserved == 1
        )
        try scene.expectSoundJournal()
    }

    @Test(arguments: [0, 1])
    mutating func `each refund of one revision is taken back with its own goodwill`(
        first: Int
    ) throws {
        let refunds: [Int64] = [700, 500]
        scene.run(.state(1, south(3), isPaid: true))
        scene.run(.state(2, south(2), isPaid: true, refunds: refunds))
        #expect(try figures() == [1_800, 3_000, 1_200, 0, 0])
        for (index, left) in [(first, refunds[1 - first]), (1 - first, 0)] {
            let entry = TakeBackPayment.Entry.refund(Reference(unchecked: "re_\(index)"))
            scene.run(.takeBackPayment(TakeBackPayment(reservation: .shops, entry: entry)))
            #expect(try figures() == [2_000, 3_000, left, 0, 1_000 - left])
        }
        try scene.expectSoundJournal()
    }

    @Test mutating func `what staff have cancelled is neither restored nor cancelled twice`() throws
    {
        scene.run(.state(1, south(3)), .forceRelease(.shops, south(1)))
        scene.run(.state(2, south(3), isPaid: true))
        #expect(scene.level(at: .south).reserved == 2)
        scene.run(.state(3, south(2), isPaid: true, refunds: [1_000]))
        #expect(
            try scene.level(at: .south).reserved == 2 && figures() == [2_000, 3_000, 1_000, 0, 0]
        )
    }

    @Test mutating func `units are cancelled where they have moved`() throws {
        scene.run(
            .state(1, south(3)),
            .moveOrder(MoveOrder(reservation: .shops, destination: .depot)),
            .state(2, south(1))
        )
        #expect(scene.level(at: .depot).reserved == 1 && scene.level(at: .south).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a refund after shipping moves no stock, and leaves nothing due`() throws {
        scene.run(.state(1, south(2), discount: 200, isPaid: true), .fulfill(.shops))
        scene.run(.state(2, south(1), discount: 100, isPaid: true, refunds: [900]))
        #expect(try figures() == [900, 1_800, 900, 0, 0] && scene.level(at: .south).onHand == 3)
        #expect(try scene.reservation(.shops).adjustments.map(\.kind) == [.goodwill])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a new price for shipped goods is noted for the reports`() throws {
        scene.run(.state(1, south(2)), .fulfill(.shops, south(1)), .state(2, south(2), price: 700))
        let adjustments = try scene.reservation(.shops).adjustments
        #expect(adjustments.map(\.kind) == [.repriced] && adjustments[0].amount.amount == -300)
        #expect(try figures()[0] == 1_400)
        try scene.expectSoundJournal()
    }

    @Test mutating func `the answer names the added units that stock doesn't cover`() throws {
        scene.run(.state(1, south(6)))
        #expect(try scene.reservation(.shops).booking?.uncovered == [south(1)])
        scene.run(.state(2, south(6), south(8, .pear)))
        #expect(try scene.reservation(.shops).booking?.uncovered == [south(3, .pear)])
        #expect(try scene.conflict(.oversold(scene.key(.pear, .south)))?.promises == [.shops])
    }

    @Test mutating func `a cancellation waits for an offline store, and its refund is no goodwill`()
        throws
    {
        var scene = Scene.shop()
        var chain = Chain()
        scene.run(.state(1, .line(2), isPaid: true))
        scene.run(.state(2, .line(1), isPaid: true, refunds: [1_000]))
        #expect(try scene.level().reserved == 2 && scene.reservation(.shops).adjustments == [])
        scene.review(&chain, .shops)
        self.scene = scene
        #expect(try scene.level().reserved == 1 && figures() == [1_000, 2_000, 1_000, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `a till's payment isn't recorded again when the shop calls the order paid`()
        throws
    {
        var pickUp = Fact.paidPickUp(2, at: 1_000)
        pickUp.command = .fulfill(.shops, .line(2))
        scene.run(.state(1, .line(2)))
        scene.report(&chain, pickUp)
        scene.run(.state(2, .line(2), isPaid: true))
        #expect(try figures() == [2_000, 2_000, 0, 0, 0])
    }

    @Test(arguments: [true, false])
    mutating func `a refund is credited once if its units go later`(isShipped: Bool) throws {
        scene.run(.state(1, south(3), isPaid: true))
        if isShipped { scene.run(.fulfill(.shops)) }
        scene.run(.state(2, south(3), isPaid: true, refunds: [1_000]))
        let back = ReturnLine(sku: .apple, soldAt: .south, quantity: 1)
        if isShipped {
            #expect(try scene.reservation(.shops).basket.refund(for: [back]) == [.euros(cents: 0)])
            scene.run(.refund(nil, for: back, of: .reservation(.shops)))
        } else {
            scene.run(.state(3, south(2), isPaid: true, refunds: [1_000]))
        }
        #expect(try figures() == [2_000, 3_000, 1_000, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `amounts that the shop corrects are replaced`() throws {
        scene.run(.state(1, south(1), paid: 10_000), .state(2, south(1), paid: 0))
        #expect(try figures() == [1_000, 0, 0, 1_000, 0] && !scene.reservation(.shops).isPaid)
        for (revision, refund) in [(3, 500), (4, 50), (5, 0), (6, 700)] as [(UInt64, Int64)] {
            scene.run(.state(revision, south(1), paid: 1_000, refunds: [refund]))
            #expect(try figures() == [1_000 - refund, 1_000, refund, 0, 0])
        }
        #expect(scene.send(.state(7, south(1), paid: 600, refunds: [700])).outcome.isRefusal)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a payment that staff took back returns only with another amount`() throws {
        let entry = TakeBackPayment.Entry.payment(Reference(unchecked: "pi_1"))
        scene.run(
            .state(1, south(1), paid: 10_000),
            .takeBackPayment(TakeBackPayment(reservation: .shops, entry: entry)),
            .state(2, south(1), paid: 10_000)
        )
        #expect(try figures() == [1_000, 0, 0, 1_000, 0])
        scene.run(.state(3, south(1), paid: 1_000))
        #expect(try figures() == [1_000, 1_000, 0, 0, 0] && scene.reservation(.shops).isPaid)
    }

    @Test
    mutating func `an order that a till was paid for stays paid when the shop drops its payment`()
        throws
    {
        var pickUp = Fact.paidPickUp(2, at: 1_000)
        pickUp.command = .fulfill(.shops, .line(2))
        scene.run(.state(1, .line(2), paid: 2_000))
        scene.report(&chain, pickUp)
        scene.run(.state(2, .line(2), paid: 0))
        #expect(try figures() == [2_000, 2_000, 0, 0, 0] && scene.reservation(.shops).isPaid)
    }

    @Test mutating func `a refund beyond the payment refuses the whole revision`() throws {
        scene.run(.state(1, south(2), isPaid: true))
        #expect(
            scene.send(.state(2, south(1), isPaid: true, refunds: [2_001])).outcome
                == .refused(.exceedsPayment(remaining: .euros(cents: 2_000)))
        )
        #expect(scene.level(at: .south).reserved == 2)
    }
}
