import Ledger
import Testing

/// Tests that problems which are common in inventory systems don't occur in this ledger.
@Suite struct ComplaintTests {
    @Test
    func `when two buyers want the last unit, the second is refused with the available quantity`() {
        var scene = Scene()
        scene.run(.item(.apple), .location(.north), .receive(.line(1)))
        scene.run(.reserve(.first, .line(1), owner: .ann))
        let second = scene.send(.reserve(.second, .line(1), owner: .bob))
        let short = Shortage(sku: .apple, location: .north, requested: 1, available: 0)
        #expect(second.outcome == .refused(.insufficientStock([short])))
        let till = scene.send(.sell(.line(1)))
        #expect(till.outcome == .refused(.insufficientStock([short])))
        #expect(scene.level().reserved == 1)
    }

    @Test func `two lines for the same SKU in a cart are added up before stock is checked`() throws
    {
        var scene = Scene.stocked()
        let answer = scene.send(.reserve(.first, .line(6), .line(6)))
        let short = Shortage(sku: .apple, location: .north, requested: 12, available: 10)
        #expect(answer.outcome == .refused(.insufficientStock([short])))
        scene.run(.reserve(.second, .line(5), .line(5)))
        let lines = try scene.reservation(.second).lines
        #expect(lines.map(\.requested) == [10])
    }

    @Test func `confirming an expired hold reserves its units again if they are still available`()
        throws
    {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(10), ttl: 10))
        scene.pass(milliseconds: 20)
        #expect(try scene.reservation(.first).state == .expired)
        let answer = scene.send(.confirm(.first))
        #expect(answer.outcome.reservation?.state == .confirmed)
        #expect(scene.level().available == 0)
    }

    @Test func `confirming an expired hold whose stock was sold is refused and reserves nothing`() {
        var scene = Scene.stocked()
        scene.run(.receive(.line(10, .pear)))
        scene.run(.reserve(.first, .line(1, .pear), .line(1), ttl: 10))
        scene.pass(milliseconds: 20)
        scene.run(.sell(.line(10)))
        #expect(scene.send(.confirm(.first)).outcome == .refused(.reservationExpired(.first)))
        #expect(scene.level(.pear).reserved == 0)
    }

    @Test func `an overdue hold is expired by the next log entry of any kind`() {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(10), ttl: 10))
        scene.clock += 20_000
        scene.run(.item(.unknown))
        #expect(scene.level().available == 10)
    }

    @Test func `a hold can't be extended beyond its maximum lifetime`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(10)))
        let latest = try scene.reservation(.first).maxExpireTime
        var renewals = 0
        while !scene.send(.extend(.first, ttl: LedgerLimits.ttlMax.rawValue)).outcome.isRefusal {
            renewals += 1
            try #require(renewals < 1_000)
            scene.pass(milliseconds: LedgerLimits.ttlMax.rawValue / 2)
        }
        #expect(try scene.reservation(.first).maxExpireTime == latest)
        scene.pass(milliseconds: LedgerLimits.ttlMax.rawValue)
        #expect(try scene.reservation(.first).state == .expired)
        #expect(latest <= scene.state.header.logTime)
    }

    @Test func `a new hold can use the units of the hold that it replaces`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(8)))
        #expect(scene.send(.reserve(.second, .line(9))).outcome.isRefusal)
        scene.run(.reserve(.third, .line(9), replaces: .first))
        #expect(try scene.reservation(.first).state == .released)
        #expect(scene.level().reserved == 9)
    }

    @Test func `a hold stays unchanged if the request to replace it is refused`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(8)))
        #expect(scene.send(.reserve(.second, .line(11), replaces: .first)).outcome.isRefusal)
        #expect(try scene.reservation(.first).state == .held)
        #expect(scene.level().reserved == 8)
    }

    @Test func `every change of a stock level has a movement in the journal`() throws {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(4)), .fulfill(.first, .line(3)), .release(.first))
        scene.run(.sell(.line(2)), .adjust(.line(1)))
        let movements = scene.state.journal.flatMap(\.movements)
        #expect(movements.map(\.onHand) == [10, 0, -3, 0, -2, 1])
        #expect(movements.map(\.reserved) == [0, 4, -3, -1, 0, 0])
        #expect(movements.map(\.after.version) == [1, 2, 3, 4, 5, 6])
        #expect(movements.last?.after == scene.level())
    }

    @Test func `a sale that is sent twice with the same request id is booked once`() {
        var scene = Scene.stocked()
        scene.send(.sell(.line(1)), id: "sale-1")
        scene.send(.sell(.line(1)), id: "sale-1")
        #expect(scene.level().onHand == 9)
    }

    @Test func `a stock-take preserves the sales that were made while counting`() {
        var scene = Scene.stocked()
        // Counting begins with a book quantity of ten, and two are sold before the count of nine arrives.
        scene.run(.sell(.line(2)), .count(.counted(9, book: 10)))
        #expect(scene.level().onHand == 7)
    }

    @Test func `returning the same sold units twice is refused`() {
        var scene = Scene.stocked()
        scene.run(.sell(as: .sale, .line(2)), .back(.back(2)))
        let again = scene.send(.back(.back(2)))
        #expect(
            again.outcome
                == .refused(.exceedsSoldQuantity([shortage(asked: 2, available: 0)]))
        )
        #expect(scene.level().onHand == 10)
    }

    @Test func `a dry run of an import shows its result without changing stock`() {
        var scene = Scene.stocked()
        let request = Request(
            id: RequestID(unchecked: "import-1"),
            actor: Actor(unchecked: "office"),
            command: .batch(.count(.counted(12, book: 10)), .receive(.line(3, .pear)))
        )
        let shown = LedgerRules.validate(request, on: &scene.state)
        #expect(scene.level().onHand == 10)
        let done = scene.send(request)
        #expect(shown.outcome == done.outcome)
        #expect(scene.level().onHand == 12)
    }

    @Test func `the audit detects a safety stock that was changed without a journal row`() {
        var scene = Scene.stocked()
        scene.force { $0.safetyStock = 5 }
        #expect(LedgerAudit.check(scene.state).map(\.invariant) == [10])
    }
}
