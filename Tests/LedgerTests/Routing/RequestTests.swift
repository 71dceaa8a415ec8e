import Ledger
import Testing

/// The north is offline, and its agent holds all ten of its apples.
@Suite struct RequestTests {
    var scene: Scene
    var chain: Chain

    init() throws {
        (scene, chain) = Scene.chain()
        scene.run(.grant(2))
        try scene.disconnectStore()
    }

    private mutating func request(
        _ quantity: Quantity,
        as id: ReservationID = .first,
        for recipient: Recipient = .collector
    ) {
        scene.run(.request(id, .line(quantity)), .confirm(id, for: recipient))
    }

    /// Reconnects the store, which has sold some apples and gives back the others.
    private mutating func reconnect(selling sold: Quantity) {
        let facts =
            (sold > 0 ? [Fact.sale(sold, rights: sold, as: "offline")] : [])
            + (sold < 10 ? [.returning(10 - sold)] : [])
        scene.review(&chain, .second, .first, after: facts)
    }

    @Test mutating func `a hold that doesn't ask for a request is still a promise`() {
        #expect(
            scene.send(.reserve(.first, .line(1))).outcome.refusal?.reason == .insufficientStock
        )
    }

    @Test mutating func `a request without a backing promises nothing, and nothing is due`() throws
    {
        request(3)
        let order = try scene.reservation(.first)
        #expect(order.state == .requested && !order.isPromised && order.amountDue == [])
        #expect(order.lines[0].waiting == 3 && scene.level().reserved == 0)
        for command in [Command.markPaid(.first), .fulfill(.first)] {
            #expect(scene.send(command).outcome == .refused(.reservationNotConfirmed(.first)))
        }
        try scene.expectSoundJournal()
    }

    @Test mutating func `a request may have only the last known shelf less earlier requests`() {
        request(7)
        let short = Shortage(sku: .apple, location: .north, requested: 4, available: 3)
        #expect(
            scene.send(.request(.second, .line(4))).outcome == .refused(.insufficientStock([short]))
        )
        scene.run(.release(.first), .request(.second, .line(10)))
    }

    @Test mutating func `a store that has the goods confirms the order, which frees the backing`()
        throws
    {
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 30, recipientDays: 0)),
            .receive(.line(5, at: .depot))
        )
        request(3)
        let request = try scene.reservation(.first)
        #expect(
            request.isPromised && request.amountDue == [.euros(cents: 300)]
                && request.terms?.payBy == nil
        )
        #expect(request.routing?.promisedBy == scene.state.header.logTime.advanced(by: .days(4)))
        #expect(scene.level(at: .depot).reserved == 3)
        scene.pass(milliseconds: 3_600_000)
        reconnect(selling: 7)
        let order = try scene.reservation(.first)
        #expect(order.state == .confirmed && order.routing == OrderRouting(lastStep: .accepted))
        #expect(
            order.terms?.payBy == scene.state.header.logTime.advanced(by: Milliseconds(1_800_000))
        )
        #expect(scene.level().reserved == 3 && scene.level(at: .depot).reserved == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `the backing supplies what the store has sold, at the agreed price`() throws
    {
        scene.run(.receive(.line(5, at: .depot)), .offer(250, at: .depot))
        request(3)
        reconnect(selling: 9)
        let order = try scene.reservation(.first)
        #expect(order.state == .confirmed && order.routing?.lastStep == .servedFromBacking)
        #expect(try scene.outstanding() == [.line(1), .line(2, at: .depot)])
        #expect(order.currentTotal == [.euros(cents: 300)] && order.routing?.pickUp == .north)
        #expect(scene.level(at: .depot).reserved == 2)
        try scene.expectSoundJournal()
    }

    @Test mutating func `the oldest request gets the last units, and a later one is declined`()
        throws
    {
        request(2)
        request(2, as: .second)
        reconnect(selling: 7)
        #expect(try scene.reservation(.first).state == .confirmed)
        let declined = try scene.reservation(.second)
        #expect(declined.state == .released && declined.routing?.lastStep == .declined)
        #expect(scene.level().reserved == 2)
        try scene.expectSoundJournal()
    }

    @Test
    mutating func
        `nothing is decided before the store has seen the request and sent all its facts`() throws
    {
        let before = scene.state.header.position
        request(3)
        scene.review(&chain, .first, after: [.returning(10)], isComplete: false)
        scene.review(&chain, .first, at: before)
        #expect(try scene.reservation(.first).state == .requested)
        scene.run(.grant(10))
        #expect(scene.level().allotted == 7)
        scene.review(&chain, .first)
        #expect(try scene.reservation(.first).state == .confirmed)
    }

    @Test(
        arguments: [(0, Reservation.State.released), (3, .confirmed)]
            as [(Quantity, Reservation.State)]
    )
    mutating func `the deadline decides if the store stays away`(
        elsewhere: Quantity,
        state: Reservation.State
    ) throws {
        scene.run(.setSettings(SetSettings(requestMinutes: 10)))
        if elsewhere > 0 { scene.run(.receive(.line(elsewhere, at: .south))) }
        request(3, for: .ana)
        let deadline = Command.decideOrder(DecideOrder(reservation: .first, ifOverdue: true))
        #expect(scene.send(deadline).outcome == .refused(.notOverdue(.first)))
        scene.pass(milliseconds: 600_000)
        let order = scene.send(deadline).outcome.reservation
        #expect(
            order?.state == state && order?.concerns(.north) == true
                && order?.routing?.pickUp == nil
        )
        #expect(scene.level(at: .south).reserved == elsewhere)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a hold is confirmed in the usual way if its store is back`() throws {
        scene.run(.request(.first, .line(3)))
        scene.report(&chain)
        #expect(scene.send(.confirm(.first)).levelsToRecall.map(\.location) == [.north])
        scene.report(&chain, .returning(10))
        let order = scene.send(.confirm(.first)).outcome.reservation
        #expect(
            order?.state == .confirmed && order?.isRouted == false && scene.level().reserved == 3
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `a delivery is requested only for what no location can promise`() throws {
        scene.run(.receive(.line(2, at: .depot)), .request(.first, unplaced: [.of(5)]))
        let lines = try scene.reservation(.first).lines
        #expect(lines.map(\.location) == [.north, .depot] && lines.map(\.waiting) == [3, 0])
    }

    @Test mutating func `the time to pay for a pick-up starts when its goods are due at the store`()
        throws
    {
        scene.run(
            .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 1_440, recipientDays: 0)),
            .receive(.line(5, at: .depot))
        )
        request(3)
        reconnect(selling: 10)
        let order = try scene.reservation(.first)
        let arrival = try #require(order.routing?.promisedBy)
        #expect(order.terms?.payBy == arrival.advanced(by: .days(1)))
    }

    @Test mutating func `a pick-up stays at its store until its goods have arrived there`() throws {
        scene.run(.receive(.line(5, at: .south)))
        request(3)
        reconnect(selling: 10)
        scene.run(
            .notFound(.line(3, at: .south)),
            .count(.counted(5, book: 5, at: .south)),
            .move(to: .south)
        )
        #expect(try scene.reservation(.first).routing?.pickUp == .north)
        let routing = scene.send(.move(to: .north, withGoods: true)).outcome.reservation?.routing
        #expect(routing?.pickUp == nil && routing?.promisedBy == nil && scene.level().reserved == 3)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a request is confirmed once its waiting units are cancelled`() throws {
        scene.run(.receive(.line(1)))
        request(3)
        let order = scene.send(.release(.first, .line(2))).outcome.reservation
        #expect(order?.state == .confirmed && order?.routing == OrderRouting(lastStep: .accepted))
    }

    @Test mutating func `cancelling a request frees its backing at once`() throws {
        scene.run(.receive(.line(5, at: .depot)))
        request(3)
        scene.run(.release(.first, .line(1)))
        #expect(scene.level(at: .depot).reserved == 2)
        #expect(scene.send(.release(.first)).outcome.reservation?.state == .released)
        #expect(scene.level(at: .depot).reserved == 0)
        try scene.expectSoundJournal()
    }
}
