import Ledger
import Testing

/// The north has ten apples, eight of them allotted, and the first order has the other two.
@Suite struct MissingGoodsTests {
    var scene: Scene
    var chain: Chain

    init() {
        (scene, chain) = Scene.chain()
        scene.run(.reserve(.first, .line(2)))
    }

    private mutating func reportAtTill() {
        scene.report(&chain, .told(.notFound(.line(1)), rights: [8]))
    }

    @Test mutating func `the item is off sale until it is counted, even if the order is cancelled`()
        throws
    {
        scene.run(.confirm(.first, for: .collector), .receive(.line(5, at: .south)))
        reportAtTill()
        #expect(
            scene.level().unavailable == 9 && scene.level().reserved == 1
                && scene.level().available == 0
        )
        #expect(try scene.isAtRisk() && scene.outstanding() == [.line(2)])
        scene.run(.release(.first, .line(1)))
        #expect(try scene.level().available == 0 && !scene.isAtRisk())
        scene.run(.count(.counted(4, book: 10)))
        #expect(scene.level().unavailable == 0 && scene.level().available == 3)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a count leaves damaged units unavailable`() {
        scene.run(.confirm(.first))
        reportAtTill()
        scene.run(.mark(.line(-9)), .mark(.line(3)), .count(.counted(10, book: 10)))
        #expect(scene.level().unavailable == 3)
    }

    @Test mutating func `a count that reports its damage separately restores nothing`() {
        scene.run(.confirm(.first))
        reportAtTill()
        var count = Count(lines: [.counted(10, book: 10)])
        count.keepsUnavailable = [.apple]
        scene.report(&chain, .told(.count(count)), .told(.mark(.line(-7))))
        scene.run(.count(.counted(10, book: 10)))
        #expect(scene.level().unavailable == 2)
    }

    @Test
    mutating func
        `a sale within the allotment costs no order its units after a report from the office`()
        throws
    {
        scene.run(.confirm(.first), .notFound(.line(1)))
        #expect(scene.level().unavailable == 9)
        scene.report(&chain, .sale(3, rights: 3, as: "found"), .returning(5))
        #expect(scene.level().unavailable == 6 && scene.level().available == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an order of which nothing was found can't be handed over`() {
        scene.run(.confirm(.first), .notFound(.line(2)))
        let waiting = Shortage(sku: .apple, location: .north, requested: 2, available: 0)
        #expect(scene.send(.fulfill(.first)).outcome == .refused(.exceedsOpenQuantity([waiting])))
    }

    @Test mutating func `a write-off that doesn't match still ends the units' being missing`() {
        scene.run(.confirm(.first))
        reportAtTill()
        scene.report(&chain, .told(.writeOff(.line(10))))
        scene.run(.receive(.line(5)), .mark(.line(2)), .count(.counted(5, book: 5)))
        #expect(scene.level().unavailable == 2)
    }

    @Test mutating func `a pick-up moves when its customer agrees`() throws {
        scene.run(.confirm(.first, for: .collector), .receive(.line(5, at: .south)))
        reportAtTill()
        scene.run(.move(to: .south, byCustomer: true))
        scene.review(&chain, .first)
        #expect(try scene.outstanding() == [.line(2, at: .south)] && !scene.isAtRisk())
        try scene.expectSoundJournal()
    }

    @Test mutating func `goods that turn up are reserved again by a move to the same place`() throws
    {
        scene.run(.confirm(.first, for: .collector))
        reportAtTill()
        scene.run(.count(.counted(10, book: 10)), .move(to: .north))
        #expect(try scene.level().reserved == 2 && !scene.isAtRisk())
        try scene.expectSoundJournal()
    }

    @Test mutating func `a delivery moves on by itself three times, and never back`() throws {
        let others = ["a", "b", "c", "d"].map(LocationID.init(unchecked:))
        for location in others { scene.run(.location(location), .receive(.line(1, at: location))) }
        scene.run(.confirm(.first, for: .ana))
        reportAtTill()
        scene.run(.count(.counted(9, book: 10)))
        for location in others.prefix(3) {
            #expect(
                try scene.outstanding() == [.line(1), .line(1, at: location)] && !scene.isAtRisk()
            )
            scene.run(.notFound(.line(1, at: location)))
        }
        #expect(try scene.outstanding() == [.line(1), .line(1, at: others[2])] && scene.isAtRisk())
        try scene.expectSoundJournal()
    }

    @Test(arguments: [(7, LocationID.north), (8, .depot)] as [(Quantity, LocationID)])
    mutating func `a delivery asks a store for allotted units, and moves on if they are sold`(
        sold: Quantity,
        source: LocationID
    ) throws {
        scene.run(
            .receive(.line(1, at: .south)),
            .reserve(.second, .line(1, at: .south)),
            .confirm(.second, for: .ana)
        )
        scene.run(
            .reportMissing(ReportMissing(reservation: .second, lines: [.line(1, at: .south)]))
        )
        let asking = try scene.reservation(.second)
        #expect(
            try asking.state == .confirmed && asking.wait?.stores == [.north]
                && !scene.isAtRisk(.second)
        )
        scene.run(.receive(.line(1, at: .depot)))
        scene.review(
            &chain,
            .second,
            after: [.sale(sold, rights: sold, as: "s")] + (sold < 8 ? [.returning(1)] : [])
        )
        #expect(
            try scene.reservation(.second).lines == [
                ReservationLine(sku: .apple, location: source, requested: 1)
            ]
        )
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `a till's report about an order that has ended still takes the item off sale`()
        throws
    {
        scene.run(.confirm(.first), .release(.first))
        reportAtTill()
        #expect(scene.level().unavailable == 10 && scene.mismatches == [])
        try scene.expectSoundJournal()
    }
}
