import Ledger
import Testing

/// Tests unavailable units, stock-takes and stock policies.
@Suite struct LevelTests {
    @Test func `units marked as unavailable stay on hand but are not available`() {
        var scene = Scene.stocked()
        scene.run(.mark(.line(3), .line(1)))
        #expect(scene.level().onHand == 10)
        #expect(scene.level().unavailable == 4)
        #expect(scene.level().available == 6)
        #expect(scene.level().version == 2)
        #expect(scene.state.journal.last?.reason == .damaged)
        scene.run(.mark(.line(-4)))
        #expect(scene.level().available == 10)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `all available units can be marked as unavailable and then made available again`() {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(4)), .mark(.line(6)))
        #expect(scene.level().available == 0)
        scene.run(.mark(.line(-6)))
        #expect(scene.level().unavailable == 0)
    }

    @Test func `a write-off reduces on-hand and unavailable units, but not available ones`() {
        var scene = Scene.stocked()
        scene.run(.mark(.line(4)), .writeOff(.line(1), .line(2)))
        #expect(scene.level().onHand == 7)
        #expect(scene.level().unavailable == 1)
        #expect(scene.level().available == 6)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func
        `changing a stock policy raises the level's version and is journaled without moving stock`()
    {
        var scene = Scene.stocked()
        let answer = scene.send(.policy(safety: 4))
        #expect(answer.outcome.levels?.map(\.level) == [scene.level()])
        #expect(scene.changes.levels.count == 1)
        scene.run(.policy(backorders: 7, expected: 2))
        #expect(scene.level().safetyStock == 4)
        #expect(scene.level().backorderLimit == 7)
        #expect(scene.level().version == 3)
        #expect(scene.level().onHand == 10)
        #expect(scene.state.journal.last?.movements.map(\.after) == [scene.level()])
        scene.run(.policy(safety: 4, backorders: 7))
        #expect(scene.level().version == 4)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `lowering the backorder limit keeps existing holds but refuses new ones`() throws {
        var scene = Scene.stocked()
        scene.run(.policy(backorders: 5), .reserve(.first, .line(15)), .policy(backorders: 0))
        #expect(scene.level().available == -5)
        #expect(scene.send(.reserve(.second, .line(1))).outcome.isRefusal)
        scene.run(.confirm(.first))
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `confirming an expired hold uses the current backorder limit`() {
        var scene = Scene.stocked()
        scene.run(.policy(backorders: 5), .reserve(.first, .line(15), ttl: 10))
        scene.pass(milliseconds: 10)
        scene.run(.policy(backorders: 4))
        #expect(scene.send(.confirm(.first)).outcome == .refused(.reservationExpired(.first)))
        scene.run(.policy(backorders: 5), .confirm(.first))
    }

    @Test func `a count books the positive or negative difference from the book quantity`() {
        var scene = Scene.stocked()
        scene.run(.count(.counted(12, book: 10), .counted(0, book: 0, .pear)))
        #expect(scene.level().onHand == 12)
        #expect(scene.level(.pear).version == 0)
        scene.run(.count(.counted(0, book: 12)))
        #expect(scene.level().onHand == 0)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a count is accepted even if it leaves fewer units than are reserved`() {
        var scene = Scene.stocked()
        scene.run(.reserve(.first, .line(8)), .count(.counted(5, book: 10)))
        #expect(scene.level().available == -3)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a count reports the lines whose level has changed, and applies the others`() throws
    {
        var scene = Scene.stocked()
        let version = scene.level().version
        scene.run(.receive(.line(3, .pear)), .sell(.line(1)))
        let answer = scene.send(
            .count(
                .counted(9, book: 10, version: version),
                .counted(2, book: 3, .pear, version: 1)
            )
        )
        guard case .counted(let applied, let outdated) = answer.outcome else {
            Issue.record("\(answer.outcome)")
            return
        }
        #expect(applied.map(\.sku) == [.pear])
        #expect(applied.map(\.level) == [scene.level(.pear)])
        #expect(outdated.map(\.level) == [scene.level()])
        #expect(scene.level(.pear).onHand == 2)
        #expect(scene.level().onHand == 9)
    }

    @Test func `a count that would overflow a stock level is refused`() {
        var scene = Scene.stocked()
        let most = LedgerLimits.bucketMax
        let answer = scene.send(.count(.counted(most, book: -most)))
        #expect(answer.outcome == .refused(.quantityOverflow(.apple, .north)))
        scene.run(.count(.counted(most, book: 10)))
        #expect(scene.level().onHand == most)
        #expect(
            scene.send(.count(.counted(1, book: 0))).outcome
                == .refused(.quantityOverflow(.apple, .north))
        )
    }

    @Test func `marking or writing off units is refused if it would overflow a stock level`() {
        var scene = Scene.stocked()
        scene.force { level in
            level.onHand = LedgerLimits.bucketMax
            level.unavailable = LedgerLimits.bucketMax - 1
            level.reserved = -10
        }
        #expect(
            scene.send(.mark(.line(2))).outcome == .refused(.quantityOverflow(.apple, .north))
        )
        scene.force { $0.onHand = -LedgerLimits.bucketMax }
        #expect(
            scene.send(.writeOff(.line(2))).outcome
                == .refused(.quantityOverflow(.apple, .north))
        )
    }
}
