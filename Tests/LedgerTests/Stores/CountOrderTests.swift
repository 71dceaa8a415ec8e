import Ledger
import Testing

/// Tests counts that head office books for a store whose sales arrive late.
@Suite struct CountOrderTests {
    private static let sale = Fact.sale(2, rights: 2, as: "offline")

    private func conflict(_ scene: Scene) throws -> Conflict? {
        scene.conflict(.countConflict(try scene.key()))
    }

    @Test(
        arguments: [(ResolveConflict.Decision.apply, 8), (.dismiss, 6)]
            as [(ResolveConflict.Decision, Quantity)]
    )
    func `a late sale that may have happened before a count opens a conflict`(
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

    @Test
    func
        `a sale that arrives between reading the book quantity and booking a count opens a conflict`()
        throws
    {
        var (scene, chain) = Scene.withConnectedStore()
        scene.report(&chain, Self.sale)
        scene.run(.count(.counted(8, book: 10)))
        #expect(try conflict(scene)?.quantity == 2)
    }

    @Test func `a sale opens no conflict if the agent was up to date after the count`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(9, book: 10)))
        scene.report(&chain)
        scene.report(&chain, Self.sale)
        #expect(scene.level().onHand == 7)
        #expect(try conflict(scene) == nil)
    }

    @Test func `a late sale opens no conflict if the count found no difference for its item`()
        throws
    {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(10, book: 10), .counted(4, book: 0, .pear)))
        scene.report(&chain, Self.sale)
        #expect(scene.level().onHand == 8)
        #expect(try conflict(scene) == nil)
    }

    @Test(arguments: [true, false])
    func `counting the item again closes a conflict about an earlier count`(atStore: Bool) throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(8, book: 10)))
        scene.report(&chain, Self.sale)
        let recount = Command.count(.counted(8, book: 6))
        if atStore { scene.report(&chain, .told(recount)) } else { scene.run(recount) }
        #expect(scene.level().onHand == 8)
        #expect(try conflict(scene) == nil)
    }

    @Test func `a store's late count of a loss that head office already counted opens a conflict`()
        throws
    {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.count(.counted(9, book: 10)))
        scene.report(&chain, .told(.count(.counted(9, book: 10)), rights: [1]))
        #expect(try conflict(scene)?.quantity == 1)
    }
}
