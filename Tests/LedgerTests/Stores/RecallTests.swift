import Ledger
import Testing

/// Tests requests that need units which are allotted to a store's agent.
@Suite struct RecallTests {
    private static let needs: [Command] = [
        .reserve(.first, .line(10)), .sell(.line(3)), .mark(.line(3)), .ship(),
        .place(.first, .of(3)), .place(.first, .of(10), placement: .split),
        .batch(.sell(.line(2)), .sell(.line(1))),
    ]

    private func refusal(
        asked: Quantity,
        available: Quantity,
        unreachable: Quantity,
        at location: LocationID? = .north
    ) -> Outcome {
        var line = shortage(at: location, asked: asked, available: available)
        line.unreachable = unreachable
        return .refused(.insufficientStock([line]))
    }

    @Test(arguments: needs)
    func `a request that needs allotted units writes nothing until the agent has returned them`(
        command: Command
    ) throws {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.create(.of(5)))
        let rows = scene.state.journal.count
        let provisional = scene.send(command, id: "needs")
        #expect(
            provisional.levelsToRecall == [
                LevelView(sku: .apple, location: .north, level: scene.level())
            ]
        )
        #expect(provisional.outcome.isRefusal && scene.state.journal.count == rows)

        var bytes: [UInt8] = []
        provisional.encode(into: &bytes)
        let decoded = try Answer.decode(bytes.span.bytes)
        #expect(decoded == provisional)

        scene.report(&chain, .returning(8))
        let answer = scene.send(command, id: "needs")
        #expect(!answer.outcome.isRefusal && !answer.replayed && answer.levelsToRecall.isEmpty)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a request recalls only the levels that are short, all at once`() {
        var (scene, _) = Scene.withConnectedStore()
        scene.run(.receive(.line(10, .pear)), .grant(8, .pear))
        #expect(scene.send(.sell(.line(2), .line(3, .pear))).levelsToRecall.map(\.sku) == [.pear])
        let both = scene.send(.batch(.sell(.line(3)), .sell(.line(3, .pear))))
        #expect(both.levelsToRecall.map(\.sku) == [.apple, .pear])
    }

    @Test func `an online order is refused if the till sells a unit before the recall completes`() {
        var (scene, chain) = Scene.withConnectedStore()
        #expect(!scene.send(.reserve(.first, .line(10)), id: "web").levelsToRecall.isEmpty)
        scene.report(&chain, .sale(1, rights: 1, as: "till"), .returning(7))
        let answer = scene.send(.reserve(.first, .line(10)), id: "web")
        #expect(answer.outcome == refusal(asked: 10, available: 9, unreachable: 0))
        #expect(answer.levelsToRecall.isEmpty)
    }

    @Test func `a refusal that no recall would help counts the allotted units as available`() {
        var (scene, _) = Scene.withConnectedStore()
        let answer = scene.send(.sell(.line(11)))
        #expect(answer.outcome == refusal(asked: 11, available: 10, unreachable: 0))
        #expect(answer.levelsToRecall.isEmpty && scene.level().allotted == 8)
    }

    @Test func `a refusal reports the units allotted to a disconnected store, and is remembered`()
        throws
    {
        var (scene, _) = Scene.withConnectedStore()
        try scene.disconnectStore()
        let answer = scene.send(.sell(.line(3)), id: "sale")
        #expect(answer.outcome == refusal(asked: 3, available: 2, unreachable: 8))
        #expect(answer.levelsToRecall.isEmpty && scene.send(.sell(.line(3)), id: "sale").replayed)
        #expect(
            scene.send(.place(.first, .of(3))).outcome
                == refusal(asked: 3, available: 2, unreachable: 8, at: nil)
        )

        var bytes: [UInt8] = []
        answer.encode(into: &bytes)
        let decoded = try Answer.decode(bytes.span.bytes)
        #expect(decoded == answer)
    }

    @Test func `a request that skips the recall gets a final refusal`() {
        var (scene, _) = Scene.withConnectedStore()
        var request = Request(
            id: RequestID(unchecked: "late"),
            actor: Actor(unchecked: "web"),
            command: .sell(.line(3))
        )
        request.skipsRecall = true
        let answer = scene.send(request)
        #expect(
            answer.outcome == refusal(asked: 3, available: 2, unreachable: 8)
                && answer.levelsToRecall.isEmpty
        )
    }

    @Test func `a recall does not free safety stock, frozen allotments or a store's own holds`() {
        var (scene, _) = Scene.withConnectedStore()
        scene.run(.policy(safety: 3))
        #expect(scene.send(.place(.first, .of(8))).levelsToRecall.isEmpty)
        #expect(!scene.send(.place(.first, .of(7))).levelsToRecall.isEmpty)

        scene.run(.reserve(.second, .line(2), owner: Owner(kind: .store, reference: .till)))
        #expect(
            scene.send(.sell(.line(9))).outcome == refusal(asked: 9, available: 8, unreachable: 0)
        )

        scene.run(.revoke())
        #expect(
            scene.send(.sell(.line(1))).outcome == refusal(asked: 1, available: 0, unreachable: 8)
        )
    }

    @Test func `a dry run answers as if connected stores had returned their allotments`() {
        var (scene, _) = Scene.withConnectedStore()
        let request = Request(
            id: RequestID(unchecked: "try"),
            actor: Actor(unchecked: "web"),
            command: .sell(.line(10))
        )
        let answer = LedgerRules.validate(request, featureVersion: .newest, on: &scene.state)
        #expect(answer.outcome.levels?.map(\.level.onHand) == [0] && scene.level().allotted == 8)
    }

    @Test func `entries without store links neither connect a store nor report unreachable units`()
        throws
    {
        var (scene, chain) = (Scene.withStore(), Chain())
        scene.run(.grant(8))
        scene.report(&chain)
        #expect(try !scene.storeAgent().link.isConnected)
        #expect(
            scene.send(.sell(.line(3))).outcome == refusal(asked: 3, available: 2, unreachable: 0)
        )
    }

    @Test func `a store is connected once it has sent all its facts`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        #expect(scene.state.journal.last?.relinkedStore == .north)
        let stale = DisconnectStore(
            location: .north,
            expectedVersion: try scene.storeAgent().version,
            knownThrough: LogTime(microseconds: 0)
        )
        scene.report(&chain)
        #expect(scene.state.journal.last?.relinkedStore == nil)
        #expect(scene.send(.disconnectStore(stale)).outcome.refusal?.reason == .versionMismatch)

        try scene.disconnectStore()
        #expect(scene.state.journal.last?.relinkedStore == .north)
        scene.run(chain.submit(.sale(1, rights: 1, as: "backlog")))
        #expect(try !scene.storeAgent().link.isConnected)
        scene.report(&chain)
        #expect(try scene.storeAgent().link.isConnected)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func
        `a sale beyond the allotment releases no hold if unused allotted units cover the shortfall`()
        throws
    {
        var (scene, chain) = Scene.withConnectedStore()
        scene.run(.reserve(.first, .line(2)))
        #expect(scene.report(&chain, .sale(3, as: "in-hand")) == [.overdrawn])
        #expect(scene.report(&chain, .returning(3)) == [[]])
        #expect(try scene.reservation(.first).state == .held)
        #expect(try scene.conflict(.oversold(scene.key())) == nil)
    }

    @Test func `a store that is frozen is disconnected at once`() throws {
        var (scene, chain) = Scene.withConnectedStore()
        var clone = Chain(salt: 7)
        scene.report(&chain, .sale(1, rights: 1, as: "one"))
        scene.report(&clone, .sale(1, rights: 1, as: "other"))
        #expect(try !scene.storeAgent().link.isConnected)
        #expect(scene.state.journal.last?.relinkedStore == .north && !scene.changes.stores.isEmpty)
    }

    @Test func `a draining store is still granted allotments for its remaining stock`() {
        var (scene, _) = Scene.withConnectedStore()
        scene.run(.location(.north, state: .draining), .grant(2))
        #expect(scene.level().allotted == 10)
    }
}
