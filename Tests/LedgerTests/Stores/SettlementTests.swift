import Ledger
import Testing

/// Tests how facts change the stock, and which conflicts they cause.
@Suite struct SettlementTests {
    @Test func `a sale uses as much allotment as its agent reports, but no more than is open`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(.grant(4))
        #expect(scene.level().available == 6)
        let answer = scene.send(chain.submit(.sale(3, rights: 3, as: "a")))
        #expect(answer.outcome.receipt?.fates == [[]])
        #expect(scene.level().allotted == 1 && scene.level().available == 6)
        let over = scene.send(chain.submit(.sale(3, rights: 3, as: "b")))
        #expect(over.outcome.receipt?.fates == [[.overdrawn]])
        #expect(scene.level().allotted == 0 && scene.level().available == 4)
        #expect(try scene.allotment().open == 0)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `units from a grant that the agent has not seen yet stay allotted to it`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(.grant(2), .grant(3))
        // The agent has seen only the first grant, so it oversells by one; the other three units remain allotted.
        scene.run(chain.submit(.sale(3, rights: 2, as: "a")))
        #expect(try scene.allotment().open == 3)
        #expect(scene.level().allotted == 3 && scene.level().onHand == 7)
    }

    @Test func `goods that a store receives while offline are added to its allotment`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(chain.submit(.told(.receive(.line(5)), rights: [-5])))
        #expect(scene.level().onHand == 15 && scene.level().allotted == 5)
        scene.run(chain.submit(.sale(4, rights: 4, as: "a")))
        #expect(scene.level().allotted == 1 && scene.level().available == 10)
        // The allotment can't grow by more than the number of units received.
        scene.run(chain.submit(.told(.receive(.line(1)), rights: [-9])))
        #expect(scene.level().allotted == 2)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `units that an agent returns become available and reduce the outstanding recall`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(
            .grant(6),
            .recallAllotment(
                RecallAllotment(location: .north, lines: [ItemLine(sku: .apple, quantity: 99)])
            )
        )
        #expect(try scene.allotment().recalled == 6)
        let back = ReturnAllotment(lines: [.line(4)])
        scene.run(chain.submit(.told(.returnAllotment(back))))
        #expect(scene.level().available == 8)
        #expect(try scene.allotment().recalled == 2)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a late sale that uses up reserved stock releases the newest holds`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(.reserve(.first, .line(4)), .reserve(.second, .line(4)))
        let answer = scene.send(chain.submit(.sale(5, as: "a")))
        #expect(answer.outcome.receipt?.fates == [[.overdrawn, .oversold, .curedHolds]])
        #expect(try scene.reservation(.first).state == .held)
        #expect(try scene.reservation(.second).state == .released)
        #expect(scene.level().available == 1)
        #expect(scene.conflict(.oversold(try scene.key())) == nil)
        let cure = try #require(scene.state.journal.first { $0.kind == .release })
        guard case .cure(let released, let mark) = cure.cause else {
            Issue.record("\(cure)")
            return
        }
        #expect(released.id == .second && mark.sequence == 1)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    /// Three units of each item are unreserved, and releasing the newest hold frees one apple and two pears.
    @Test(arguments: [(5, [.third]), (6, [.third, .second])] as [(Quantity, [ReservationID])])
    func `units that a released hold frees at a second level count towards that level's shortfall`(
        pears: Quantity,
        released: [ReservationID]
    ) throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(
            .receive(.line(10, .pear)),
            .reserve(.first, .line(6), .line(4, .pear)),
            .reserve(.second, .line(1, .pear)),
            .reserve(.third, .line(1), .line(2, .pear))
        )
        let sale = Sell(lines: [.line(4), .line(pears, .pear)], sale: SaleID(unchecked: "a"))
        scene.run(chain.submit(.told(.sell(sale))))
        let cures = scene.state.journal.filter { $0.kind == .release }
        #expect(cures.map(\.reservation?.id) == released)
        #expect(scene.level().available == 0 && scene.level(.pear).available == 0)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `one fact releases a limited number of holds across all its levels`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        for sku in [SKU.apple, .pear] {
            scene.run(.receive(.line(200 - scene.level(sku).onHand, sku)))
            for number in 0..<200 {
                scene.run(
                    .reserve(ReservationID(unchecked: "\(sku.text)-\(number)"), .line(1, sku))
                )
            }
        }
        let sale = Sell(lines: [.line(200), .line(200, .pear)], sale: SaleID(unchecked: "a"))
        scene.run(chain.submit(.told(.sell(sale))))
        #expect(scene.level().reserved == 0)
        #expect(scene.level(.pear).reserved == 400 - Quantity(LedgerLimits.curedHoldsMax))
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func `a late sale never releases confirmed orders, but lists them as at risk in a conflict`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(
            .reserve(.first, .line(4)),
            .confirm(.first),
            .reserve(.second, .line(3)),
            .confirm(.second),
            .reserve(.third, .line(2))
        )
        scene.run(chain.submit(.sale(9, as: "a")))
        #expect(try scene.reservation(.first).state == .confirmed)
        #expect(try scene.reservation(.third).state == .released)
        let conflict = try #require(scene.conflict(.oversold(try scene.key())))
        #expect(conflict.quantity == 6)
        #expect(conflict.promises == [.second, .first])
        #expect(conflict.cause == FactMark(location: .north, epoch: 1, sequence: 1))
        #expect(LedgerAudit.check(scene.state) == [])
        scene.run(.receive(.line(6)))
        #expect(scene.conflict(.oversold(try scene.key())) == nil)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    /// Without `movesUnchangedLines`, the entry must behave as in older releases, whose search misses the cart.
    @Test(arguments: [true, false], [true, false])
    func `a late sale finds a replaced cart's unchanged lines only with movesUnchangedLines`(
        isMarked: Bool,
        isOrdered: Bool
    ) throws {
        var scene = Scene.withStore()
        var chain = Chain()
        let pears = StockLine(sku: .pear, location: .south, quantity: 1)
        scene.run(.receive(pears), .reserve(.first, .line(8)))
        let change = Command.reserve(.second, .line(8), pears, replaces: .first)
        var request = Request(
            id: RequestID(unchecked: "change"),
            actor: Actor(unchecked: "web"),
            command: isOrdered ? .batch(Batch(commands: [change, .confirm(.second)])) : change
        )
        request.movesUnchangedLines = isMarked
        #expect(!scene.send(request).outcome.isRefusal)
        scene.run(chain.submit(.sale(5, as: "a")))
        let named = scene.conflict(.oversold(try scene.key()))?.promises
        let state = try scene.reservation(.second).state
        switch (isMarked, isOrdered) {
        case (true, true): #expect(state == .confirmed && named == [.second])
        case (true, false): #expect(state == .released && named == nil)
        case (false, _): #expect(state != .released && named == [])
        }
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func
        `a hold released for one level does not stop other holds from being released for the next`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        func pears(_ quantity: Quantity) -> StockLine {
            StockLine(sku: .pear, location: .north, quantity: quantity)
        }
        scene.run(
            .receive(pears(2)),
            .reserve(.first, pears(1)),
            .reserve(.second, .line(1), pears(1))
        )
        let all = Sell(
            lines: [.line(10), pears(scene.level(.pear).onHand)],
            sale: SaleID(unchecked: "a")
        )
        scene.run(chain.submit(.told(.sell(all))))
        #expect(try scene.reservation(.first).state == .released)
        #expect(try scene.reservation(.second).state == .released)
    }

    @Test func `a late sale releases no holds if the store's settings turn that off`() throws {
        var scene = Scene.withStore(settings: StoreSettings(releasesHolds: false))
        var chain = Chain()
        scene.run(.reserve(.first, .line(8)), chain.submit(.sale(5, as: "a")))
        #expect(try scene.reservation(.first).state == .held)
        let conflict = try #require(scene.conflict(.oversold(try scene.key())))
        #expect(conflict.promises == [.first] && conflict.quantity == 3)
    }

    @Test func `a store's shipment releases no holds at its destination`() throws {
        var scene = Scene.withStore()
        scene.featureVersion = .newest
        var chain = Chain()
        scene.run(.receive(.line(8, at: .south)), .reserve(.first, .line(8, at: .south)))
        scene.run(.adjust(.line(-3, at: .south)), .create(.of(3)))
        let answer = scene.send(chain.submit(.told(.ship(.haul, .of(3)))))
        #expect(answer.outcome.receipt?.fates == [[]])
        #expect(try scene.reservation(.first).state == .held)
    }

    @Test func `negative on-hand stock keeps a conflict open until enough goods are received`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        let answer = scene.send(chain.submit(.sale(12, as: "a")))
        #expect(answer.outcome.receipt?.fates[0].contains(.negativeOnHand) == true)
        #expect(scene.conflict(.negativeOnHand(try scene.key()))?.quantity == 2)
        scene.run(.receive(.line(1)))
        #expect(scene.conflict(.negativeOnHand(try scene.key()))?.quantity == 1)
        scene.run(chain.submit(.told(.receive(.line(1)))))
        #expect(scene.conflict(.negativeOnHand(try scene.key())) == nil)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `invariant 4: a conflict is open exactly while a level is oversold`() throws {
        var scene = Scene.withStore()
        let key = StoreRecordKey.oversold(try scene.key())
        scene.run(.reserve(.first, .line(10)), .adjust(.line(-3)))
        #expect(scene.conflict(key)?.quantity == 3)
        scene.run(.policy(backorders: 2))
        #expect(scene.conflict(key)?.quantity == 1)
        scene.run(.policy(backorders: 3))
        #expect(scene.conflict(key) == nil)
        scene.run(.policy(backorders: 0))
        #expect(scene.conflict(key)?.quantity == 3)
        scene.run(.release(.first, .line(3)))
        #expect(scene.conflict(key) == nil)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func
        `a fact's line for an unknown item waits in a conflict and can be booked once the item exists`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        let sold = Sell(
            lines: [.line(2), .line(3, .late)],
            sale: SaleID(unchecked: "mixed")
        )
        let answer = scene.send(chain.submit(.told(.sell(sold), rights: [0, 0])))
        #expect(answer.outcome.receipt?.fates[0].contains(.unknownItem) == true)
        #expect(scene.level().onHand == 8)
        #expect(scene.state.sale(SaleID(unchecked: "mixed"))?.lines.count == 1)
        let place = try #require(scene.state.locationKey(.north))
        let key = StoreRecordKey.factConflict(place, 1, 1, line: 1)
        #expect(scene.conflict(key)?.quantity == -3)
        #expect(scene.send(.decide(key, .apply)).outcome == .refused(.itemNotFound(.late)))
        scene.run(.item(.late), .decide(key, .apply))
        #expect(scene.level(.late).onHand == -3)
        #expect(scene.conflict(key) == nil)
        #expect(scene.send(.decide(key, .apply)).outcome == .refused(.conflictNotFound(key)))
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a reported sale that has only unknown items is still journaled`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        let answer = scene.send(chain.submit(.sale(3, .late, as: "a")))
        #expect(answer.outcome.receipt?.fates == [[.unknownItem]])
        #expect(scene.state.journal.dropLast().last?.kind == .setAsideFact)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a fact for a closed location or an archived item is booked and flagged`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(.adjust(.line(-10)), .location(.north, state: .closed))
        let answer = scene.send(chain.submit(.sale(1, as: "a")))
        #expect(answer.outcome.receipt?.fates[0].contains(.closedPlace) == true)
        #expect(scene.level().onHand == -1)
        scene.run(.location(.north), .receive(.line(1)), .item(.pear, state: .archived))
        let pear = scene.send(chain.submit(.told(.receive(.line(1, .pear)))))
        #expect(pear.outcome.receipt?.fates == [[.closedPlace]])
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func `a reported return of an unknown sale is booked as an adjustment and opens a conflict`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        let back = ReturnGoods(
            origin: .sale(.sale),
            lines: [ReturnLine(sku: .apple, soldAt: .north, quantity: 2)],
            disposition: .restock
        )
        let answer = scene.send(chain.submit(.told(.returnGoods(back))))
        #expect(answer.outcome.receipt?.fates == [[.unmatched]])
        #expect(scene.level().onHand == 12)
        let row = try #require(scene.state.journal.dropLast().last)
        #expect(row.kind == .adjust && row.reason == .unmatchedFact)
        let open = scene.state.storeRecords(.factConflict)
        let key = try #require(open.first?.key)
        #expect(scene.conflict(key)?.mismatch == .saleNotFound)
        #expect(scene.send(.decide(key, .apply)).outcome == .refused(.conflictStands(key)))
        scene.run(.decide(key, .dismiss))
        #expect(scene.state.storeRecords(.factConflict).isEmpty)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a reported return is checked against the sale that an earlier fact created`() throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        let back = ReturnGoods(
            origin: .sale(SaleID(unchecked: "a")),
            lines: [ReturnLine(sku: .apple, soldAt: .north, quantity: 2)],
            disposition: .damaged
        )
        scene.run(chain.submit(.sale(3, as: "a"), .told(.returnGoods(back))))
        #expect(scene.level().onHand == 9 && scene.level().unavailable == 2)
        #expect(scene.state.sale(SaleID(unchecked: "a"))?.lines[0].returned == 2)
        let again = scene.send(chain.submit(.told(.returnGoods(back))))
        #expect(again.outcome.receipt?.fates == [[.unmatched]])
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func
        `a reported pick-up fulfils its order, or is booked as an adjustment if the order is closed`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(.reserve(.first, .line(3)), .confirm(.first))
        scene.run(chain.submit(.told(.fulfill(.first, .line(3)))))
        #expect(try scene.reservation(.first).state == .fulfilled)
        #expect(scene.level().onHand == 7 && scene.level().reserved == 0)
        let again = scene.send(chain.submit(.told(.fulfill(.first, .line(1)))))
        #expect(again.outcome.receipt?.fates == [[.unmatched]])
        #expect(scene.level().onHand == 6)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func
        `a reported shipment updates its transfer, and an arrival at the wrong store is an adjustment`()
        throws
    {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.run(.create(.of(6)), .reserve(.first, .line(8)))
        let shipped = ShipTransfer(transfer: .haul, lines: [ItemLine(sku: .apple, quantity: 5)])
        scene.run(chain.submit(.told(.shipTransfer(shipped))))
        #expect(scene.state.transfer(.haul)?.lines[0].shipped == 5)
        #expect(scene.level().onHand == 5)
        let arrived = ReceiveTransfer(
            transfer: .haul,
            lines: [ArrivalLine(sku: .apple, ok: 1, rejected: 1, lost: 1)]
        )
        // The transfer goes to the south, so an arrival that the north reports doesn't match it.
        let answer = scene.send(chain.submit(.told(.receiveTransfer(arrived))))
        #expect(answer.outcome.receipt?.fates[0].contains(.unmatched) == true)
        #expect(scene.level().onHand == 7)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a count frees the frozen allotment of a store's previous agent`() throws {
        var scene = Scene.withStore()
        scene.run(.grant(6), .register(.otherTill, takeover: true))
        #expect(scene.level().allotted == 6)
        #expect(try scene.storeAgent().allottedUnits == 6)
        scene.run(.count(Count(lines: [.counted(7, book: 10)])))
        #expect(scene.level().onHand == 7 && scene.level().allotted == 0)
        #expect(try scene.storeAgent().allottedUnits == 0)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a count by a store's new agent frees the previous agent's frozen allotment`() throws
    {
        var scene = Scene.withStore()
        scene.run(.grant(6), .register(.otherTill, takeover: true), .grant(2, epoch: 2))
        var chain = Chain(epoch: 2)
        let count = Count(lines: [.counted(9, book: 10)])
        scene.run(chain.submit(.told(.count(count), rights: [1], epoch: 2)))
        #expect(scene.level().onHand == 9 && scene.level().allotted == 1)
        #expect(LedgerAudit.check(scene.state) == [])
        // This count finds no difference, so its row changes only the allotted units.
        scene.run(.register(.till, takeover: true))
        var third = Chain(epoch: 3)
        let same = Count(lines: [.counted(9, book: 9)])
        scene.run(third.submit(.told(.count(same), epoch: 3)))
        #expect(scene.level().allotted == 0)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a fact that would overflow a stock level is quarantined`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        scene.force { $0.onHand = LedgerLimits.bucketMax }
        let answer = scene.send(chain.submit(.told(.receive(.line(1))), .sale(1, .pear, as: "p")))
        #expect(answer.outcome.receipt?.fates.first == [.quarantined])
        #expect(scene.level().onHand == LedgerLimits.bucketMax)
        #expect(scene.level(.pear).onHand == -1)
    }
}
