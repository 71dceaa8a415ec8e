import Testing

@testable import Ledger

/// The first order is a paid delivery of two apples from the north, whose store has an agent.
@Suite struct MoveTests {
    var scene: Scene
    var chain: Chain

    init() {
        (scene, chain) = Scene.chain()
        scene.run(.receive(.line(5, at: .south), .line(5, at: .depot)), .offer(150, at: .south))
        scene.run(.reserve(.first, .line(2)), .confirm(.first, for: .ana), .markPaid(.first))
    }

    private static func handOver(_ quantity: Quantity) -> Fact {
        .told(.fulfill(.first, .line(quantity)))
    }

    @Test mutating func `a move waits for the old store, and keeps the number, prices and payment`()
        throws
    {
        let before = try scene.reservation(.first)
        scene.run(.move(to: .south))
        #expect(try scene.outstanding() == [.line(2)])
        #expect(scene.level().reserved == 2 && scene.level(at: .south).reserved == 2)
        scene.review(&chain, .first)
        let order = try scene.reservation(.first)
        #expect(order.lines == [ReservationLine(sku: .apple, location: .south, requested: 2)])
        #expect(
            order.orderReference == before.orderReference && order.terms == before.terms
                && order.payment == before.payment
        )
        #expect(scene.level().reserved == 0 && order.routing?.formerLocations == [.north])
        // No till can hand over the south's units, so they move at once.
        scene.run(.move(.line(1, at: .south), to: .depot))
        #expect(try scene.outstanding() == [.line(1, at: .south), .line(1, at: .depot)])
        try scene.expectSoundJournal()
    }

    @Test(arguments: [1, 2] as [Quantity])
    mutating func `units that a till handed over first don't move`(handed: Quantity) throws {
        scene.run(.move(to: .south))
        scene.review(&chain, .first, after: [Self.handOver(handed)])
        #expect(scene.level(at: .south).reserved == 2 - handed && scene.mismatches == [])
        #expect(
            try scene.reservation(.first).routing?.lastStep == (handed == 2 ? .unchanged : .moved)
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `a hand-over after a forced move fulfils the order, and opens a conflict`()
        throws
    {
        scene.run(.move(to: .south, force: true))
        scene.report(&chain, Self.handOver(2))
        #expect(scene.mismatches == [.exceedsOpenQuantity] && scene.level().onHand == 8)
        let named = scene.state.storeRecords(.factConflict).map { scene.conflict($0.key)?.promises }
        #expect(named == [[.first]])
        #expect(try scene.reservation(.first).state == .fulfilled)
        #expect(scene.level(at: .south).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an arrival that waits is booked before the order changes again`() throws {
        scene.run(.move(to: .depot, withGoods: true))
        let changes: [Command] = [
            .release(Release(reservation: .first, reason: .cart)), .forceRelease(.first),
            .move(to: .south), .move(.line(1), to: .south, force: true),
        ]
        for change in changes {
            #expect(scene.send(change).outcome == .refused(.orderWaiting(.first)))
        }
        scene.review(&chain, .first)
        scene.run(.release(.first))
        #expect(scene.level().onHand == 8 && scene.level(at: .depot).available == 7)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a move that waits can be taken back`() throws {
        scene.run(.move(to: .south), .move(to: .north))
        #expect(try scene.reservation(.first).wait == nil && scene.level(at: .south).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a move is refused if the destination lacks units or has another price`() {
        scene.run(.sell(.line(4, at: .depot)))
        #expect(scene.send(.move(to: .depot)).outcome.refusal?.reason == .insufficientStock)
        scene.run(.reserve(.second, .line(1, at: .south), .line(1, at: .depot)), .confirm(.second))
        let merge = MoveOrder(reservation: .second, destination: .south)
        #expect(scene.send(.moveOrder(merge)).outcome.refusal?.reason == .malformed)
    }

    @Test mutating func `a pick-up moves only as a whole, to a store`() {
        scene.run(
            .reserve(.second, .line(2, at: .south)),
            .confirm(.second, for: .collector),
            .receive(.line(2))
        )
        for (lines, destination) in [
            ([], LocationID.depot), ([StockLine.line(1, at: .south)], .north),
        ] {
            let move = MoveOrder(reservation: .second, destination: destination, lines: lines)
            #expect(scene.send(.moveOrder(move)).outcome.refusal?.reason == .malformed)
        }
        scene.run(.moveOrder(MoveOrder(reservation: .second, destination: .north)))
    }

    @Test mutating func `goods that travel with an order take their cost along`() throws {
        let cost = SetOpeningCost.Line(
            sku: .apple,
            location: .north,
            cost: .euros(cents: 40),
            per: 1
        )
        scene.run(
            .setOpeningCost(SetOpeningCost(lines: [cost])),
            .move(to: .depot, withGoods: true)
        )
        scene.review(&chain, .first)
        #expect(
            scene.level().onHand == 8 && scene.level(at: .depot).onHand == 7
                && scene.level(at: .depot).reserved == 2
        )
        let (north, depot) = (try scene.key(), try scene.key(.apple, .depot))
        #expect(scene.state.levelValue(north)?.value.amount == 320)
        #expect(scene.state.levelValue(depot)?.value.amount == 80)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a cancellation waits for an offline store, whose hand-over wins`() throws {
        try scene.disconnectStore()
        #expect(scene.send(.release(.first)).outcome.reservation?.wait?.kind == .cancellation)
        #expect(scene.send(.move(to: .south)).outcome == .refused(.orderWaiting(.first)))
        #expect(scene.level().reserved == 2)
        scene.review(&chain, .first, after: [Self.handOver(1)])
        let line = try scene.reservation(.first).lines[0]
        #expect(line.fulfilled == 1 && line.released == 1 && scene.mismatches == [])
        try scene.expectSoundJournal()
    }

    @Test(arguments: [
        (Release(reservation: .first), Reservation.State.released),
        (Release(reservation: .first, waitsForStore: true), .confirmed),
        (Release(reservation: .first, reason: .cart), .confirmed),
    ])
    mutating func `only some cancellations wait for a connected store`(
        release: Release,
        state: Reservation.State
    ) {
        #expect(scene.send(.release(release)).outcome.reservation?.state == state)
    }

    @Test mutating func `a payment stops a cancellation for lack of payment that still waits`()
        throws
    {
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1, recipientDays: 0)),
            .receive(.line(1))
        )
        scene.run(.reserve(.second, .line(1)), .confirm(.second))
        scene.pass(milliseconds: 60_000)
        scene.run(.release(Release(reservation: .second, ifOverdue: true)), .markPaid(.second))
        scene.review(&chain, .second)
        let order = try scene.reservation(.second)
        #expect(order.state == .confirmed && order.routing == OrderRouting(lastStep: .unchanged))
    }

    @Test mutating func `a batch's shortage names the orders at risk`() throws {
        scene.run(.batch(.reserve(.second, .line(3, at: .south)), .adjust(.line(-3, at: .south))))
        #expect(scene.conflict(.oversold(try scene.key(.apple, .south)))?.promises == [.second])
    }

    @Test mutating func `a shortage puts the newest orders at risk, also one that has moved in`()
        throws
    {
        scene.run(
            .reserve(.second, .line(3, at: .south)),
            .confirm(.second),
            .move(to: .south, force: true)
        )
        scene.run(.adjust(.line(-1, at: .south)))
        #expect(
            scene.conflict(.oversold(try scene.key(.apple, .south)))?.promises == [.first, .second]
        )
        #expect(try scene.isAtRisk() && !scene.isAtRisk(.second))
        scene.run(.move(to: .depot, byCustomer: true))
        #expect(try !scene.isAtRisk())
        #expect(
            scene.send(.move(to: .south, byCustomer: true)).outcome.refusal?.reason == .malformed
        )
    }
}
