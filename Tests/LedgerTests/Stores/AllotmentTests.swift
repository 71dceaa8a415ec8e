import Ledger
import Testing

/// Tests the registration of store agents and their allotments.
@Suite struct AllotmentTests {
    @Test func `invariant 1: a level's allotted units equal the allotments granted to its agent`()
        throws
    {
        var scene = Scene.withStore()
        scene.run(.grant(4), .grant(3))
        #expect(scene.level().allotted == 7 && scene.level().available == 3)
        #expect(try scene.allotment().granted == 7)
        #expect(try scene.storeAgent().allottedUnits == 7)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a grant is limited to the available stock, and is refused if none is available`()
        throws
    {
        var scene = Scene.withStore()
        scene.run(.reserve(.first, .line(4)))
        let answer = scene.send(.grant(50))
        guard case .allotments(1, let views) = answer.outcome else {
            Issue.record("\(answer)")
            return
        }
        #expect(views.map(\.allotment.granted) == [6])
        #expect(
            scene.send(.grant(1)).outcome
                == .refused(.insufficientStock([shortage(asked: 1, available: 0)]))
        )
    }

    @Test func `the digital channel's share of a store's stock is not allotted`() throws {
        var scene = Scene.withStore(settings: StoreSettings(onlineShare: 30))
        scene.run(.grant(99))
        #expect(scene.level().allotted == 7)
        scene.run(.register(settings: StoreSettings(onlineShare: 0)), .grant(99))
        #expect(scene.level().allotted == 10)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a different agent can register for a store only with a takeover`() throws {
        var scene = Scene.withStore()
        scene.run(.register(.till))
        #expect(try scene.storeAgent().epoch == 1)
        let answer = scene.send(.register(.otherTill))
        #expect(
            answer.outcome == .refused(.storeTaken(.north, instance: .till, epoch: 1))
        )
        scene.run(.register(.otherTill, takeover: true))
        #expect(try scene.storeAgent().epoch == 2)
        #expect(try scene.storeAgent().instance == .otherTill)
    }

    @Test func `the allotments of an ended epoch stay frozen until they are revoked`() throws {
        var scene = Scene.withStore()
        scene.run(.grant(6), .register(.otherTill, takeover: true))
        #expect(scene.level().available == 4)
        scene.run(.grant(2, epoch: 2))
        #expect(try scene.allotment().frozen == 6 && scene.allotment().open == 2)
        scene.run(.revoke(.apple, epoch: 1))
        #expect(try scene.storeAgent().epoch == 2)
        #expect(scene.level().allotted == 2)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test func `a frozen store refuses its old agent until a new agent takes over`() throws {
        var scene = Scene.withStore()
        var chain = Chain()
        var clone = chain
        clone.salt = 1
        scene.run(chain.submit(.sale(1, as: "a")))
        scene.send(clone.submit(.sale(1, as: "b")))
        #expect(scene.send(.register()).outcome == .refused(.storeFrozen(.north)))
        #expect(scene.send(.grant(1)).outcome == .refused(.storeFrozen(.north)))
        scene.run(.register(.otherTill, takeover: true))
        #expect(try scene.storeAgent().state == .active)
        #expect(scene.state.storeRecords(.fork).isEmpty)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test
    func `conflicting price edits keep the ledger's price and record the store's in a conflict`()
        throws
    {
        var scene = Scene.withStore()
        func edit(from base: SetOffer.BasePrice, to amount: Int64) -> Command {
            .setOffer(
                SetOffer(
                    sku: .apple,
                    location: .north,
                    price: Money(amount: amount, currency: "EUR"),
                    fields: .price,
                    basePrice: base
                )
            )
        }
        let key = StoreRecordKey.editConflict(try scene.key())
        scene.run(edit(from: .nothing, to: 200))
        #expect(scene.state.offer(try scene.key())?.price?.amount == 200)
        scene.run(edit(from: .price(Money(amount: 150, currency: "EUR")), to: 170))
        #expect(scene.state.offer(try scene.key())?.price?.amount == 200)
        #expect(scene.conflict(key)?.wanted?.amount == 170)
        scene.run(.decide(key, .apply))
        #expect(scene.state.offer(try scene.key())?.price?.amount == 170)
        #expect(scene.conflict(key) == nil)
        // No conflict opens if both sides set the same price.
        scene.run(edit(from: .nothing, to: 170))
        #expect(scene.conflict(key) == nil)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test(arguments: AllotmentTests.refusals)
    func `a refused command about a store names its reason and changes nothing`(
        _ refused: RefusalCase
    ) throws {
        var scene = Scene.withStore()
        for command in refused.before { scene.run(command) }
        let before = scene.state.digest()
        #expect(scene.send(refused.command).outcome == .refused(refused.refusal))
        let after = scene.state.digest()
        #expect(after.stores == before.stores && after.levels == before.levels)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    static let refusals: [RefusalCase] = [
        RefusalCase(
            "registering at an unknown location",
            .register(at: .unknown),
            .locationNotFound(.unknown)
        ),
        RefusalCase(
            "registering at a closed location",
            after: [.location(.south, state: .closed)],
            .register(at: .south),
            .locationClosed(.south)
        ),
        RefusalCase(
            "a grant to a store without an agent",
            .grant(1, at: .south),
            .storeNotRegistered(.south)
        ),
        RefusalCase(
            "a grant at an unknown location",
            .grant(1, at: .unknown),
            .locationNotFound(.unknown)
        ),
        RefusalCase(
            "a grant of an unknown item",
            .grant(1, .unknown),
            .itemNotFound(.unknown)
        ),
        RefusalCase(
            "a grant in the wrong epoch",
            .grant(1, epoch: 2),
            .staleEpoch(.north, current: 1)
        ),
        RefusalCase(
            "revoking a future epoch",
            .revoke(.apple, epoch: 2),
            .staleEpoch(.north, current: 1)
        ),
        RefusalCase("revoking without a reason", .revoke(.apple, reason: nil), .reasonRequired),
        RefusalCase("revoking an unknown item", .revoke(.unknown), .itemNotFound(.unknown)),
        RefusalCase(
            "a recall from a store without an agent",
            .recallAllotment(
                RecallAllotment(location: .south, lines: [ItemLine(sku: .apple, quantity: 1)])
            ),
            .storeNotRegistered(.south)
        ),
        RefusalCase(
            "facts from a store without an agent",
            .submitFacts(
                SubmitFacts(
                    location: .south,
                    epoch: 1,
                    firstSequence: 1,
                    previousHash: .start,
                    facts: []
                )
            ),
            .storeNotRegistered(.south)
        ),
        RefusalCase(
            "resolving a conflict that isn't open",
            .decide(.fork(LocationKey(1)), .dismiss),
            .conflictNotFound(.fork(LocationKey(1)))
        ),
        RefusalCase(
            "resolving without a reason",
            .decide(.fork(LocationKey(1)), .dismiss, reason: nil),
            .reasonRequired
        ),
        RefusalCase(
            "dismissing negative stock",
            after: [.adjust(.line(-11))],
            .decide(
                .negativeOnHand(LevelKey(location: LocationKey(1), item: ItemKey(1))),
                .dismiss
            ),
            .conflictStands(
                .negativeOnHand(LevelKey(location: LocationKey(1), item: ItemKey(1)))
            )
        ),
    ]

    @Test func `commands about store agents are invalid inside a batch`() {
        for command in [Command.register(), .grant(1), .revoke(.apple), Chain().heard] {
            let batch = Request(
                id: RequestID(unchecked: "r"),
                actor: Actor(unchecked: "a"),
                command: .batch(Batch(commands: [command]))
            )
            #expect(!batch.validate().isEmpty, "\(command)")
        }
    }
}

extension Chain {
    fileprivate var heard: Command {
        var copy = self
        return copy.submit([])
    }
}
