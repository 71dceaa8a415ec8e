import Ledger
import Testing

/// Head office counts at a store whose sales arrive late.
@Suite struct CountOrderTests {
    private static let sale = Fact.sale(2, rights: 2, as: "offline")

    private func conflict(_ scene: Scene) throws -> Conflict? {
        scene.conflict(.countConflict(try scene.key()))
    }

    @Test(
        arguments: [(ResolveConflict.Decision.apply, 8), (.dismiss, 6)]
            as [(ResolveConflict.Decision, Quantity)]
    )
    func `a sale that may be older than a count opens a conflict`(
        decision: ResolveConflict.Decision,
        onHand: Quantity
    ) throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(8, book: 10)))
        scene.report(&chain, Self.sale)
        let open = try #require(try conflict(scene))
        #expect(open.isAboutCount && open.quantity == 2 && open.cause?.sequence == 1)
        scene.run(.decide(.countConflict(try scene.key()), decision))
        #expect(scene.level().onHand == onHand)
        #expect(try conflict(scene) == nil)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `so does a sale that arrived between reading the books and the count`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.report(&chain, Self.sale)
        scene.run(.count(.counted(8, book: 10)))
        #expect(try conflict(scene)?.quantity == 2)
    }

    @Test func `a sale after the agent has reported past the count is in order`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(9, book: 10)))
        scene.report(&chain)
        scene.report(&chain, Self.sale)
        #expect(scene.level().onHand == 7)
        #expect(try conflict(scene) == nil)
    }

    @Test func `a count without a difference, or of another item, opens none`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(10, book: 10), .counted(4, book: 0, .pear)))
        scene.report(&chain, Self.sale)
        #expect(scene.level().onHand == 8)
        #expect(try conflict(scene) == nil)
    }

    @Test(arguments: [true, false])
    func `counting again closes the conflict`(atStore: Bool) throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(8, book: 10)))
        scene.report(&chain, Self.sale)
        let recount = Command.count(.counted(8, book: 6))
        if atStore { scene.report(&chain, .told(recount)) } else { scene.run(recount) }
        #expect(scene.level().onHand == 8)
        #expect(try conflict(scene) == nil)
    }

    @Test func `the store's own late count of the same loss is noticed too`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(9, book: 10)))
        scene.report(&chain, .told(.count(.counted(9, book: 10)), rights: [1]))
        #expect(try conflict(scene)?.quantity == 1)
    }
}
