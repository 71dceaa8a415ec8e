import Ledger
import Testing

struct PurchaseOrderTests {
    private var scene = Scene.buying()
    private var chain = Chain()

    @Test
    mutating func
        `a draft takes the supplier's cost, and counts as incoming only once it is placed`() throws
    {
        scene.run(.buy(30, isPlaced: false))
        #expect(try scene.purchase().state == .draft && scene.purchase().lines[0].cost == 250)
        #expect(try scene.level().incoming == 0 && scene.expectedDate() == nil)
        scene.run(
            UpdatePurchaseOrder(order: .one, lines: [PurchaseLine(sku: .pear, quantity: 7)]).command
        )
        #expect(try scene.purchase().lines == [PurchaseOrderLine(sku: .pear, ordered: 7)])
        scene.run(.act(.place))
        #expect(scene.level(.pear).incoming == 7 && scene.level().incoming == 0)
        #expect(try scene.expectedDate(.pear) == CalendarDate(days: 3))
        #expect(scene.state.journal.suffix(3).map(\.document?.text) == ["PO1", "PO1", "PO1"])
        try scene.expectSoundJournal()
    }

    @Test mutating func `short and damaged deliveries add up, and the last one closes the order`()
        throws
    {
        scene.run(.buy(20), .deliver(11, rejected: 2))
        #expect(
            try scene.purchase().state == .partlyReceived && scene.terms() == [20, 0, 11, 2, 0, 7]
        )
        let level = scene.level()
        #expect([level.onHand, level.unavailable, level.incoming] == [23, 2, 7])
        scene.run(.deliver(3, closes: true))
        #expect(try scene.purchase().state == .closed && scene.terms() == [20, 0, 14, 2, 4, 0])
        #expect(try scene.level().incoming == 0 && scene.expectedDate() == nil)
        #expect(scene.state.storeRecords(.openPurchaseOrder).isEmpty)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a delivery without lines receives everything that is open`() throws {
        scene.run(.buy(20), .deliver(5), ReceivePurchase(order: .one, location: .north).command)
        #expect(try scene.purchase().state == .closed && scene.level().onHand == 30)
    }

    @Test mutating func `a surplus is accepted up to the tolerance, over all deliveries`() throws {
        scene.run(.buy(29), .deliver(20))
        scene.expectRefused(.deliver(11, rejected: 1), .exceedsOrdered(.apple, allowed: 11, .piece))
        scene.expectRefused(.deliver(1, .pear), .exceedsOrdered(.pear, allowed: 0, .piece))
        scene.run(.deliver(11))
        #expect(try scene.terms() == [29, 2, 31, 0, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `each state allows only its own steps`() throws {
        let newLines = UpdatePurchaseOrder(
            order: .one,
            lines: [PurchaseLine(sku: .pear, quantity: 1)]
        ).command
        let note = UpdatePurchaseOrder(order: .one, note: "Call first").command
        let steps: [(next: Command, state: PurchaseOrder.State, refused: [Command])] = [
            (.buy(5, isPlaced: false), .draft, [.act(.close), .act(.reopen), .deliver(1)]),
            (.act(.place), .ordered, [.act(.place)]),
            (.deliver(1), .partlyReceived, [.act(.place), .act(.cancel)]),
            (.act(.close), .closed, [.act(.close), .act(.cancel), .deliver(1), note, newLines]),
        ]
        for (next, state, refused) in steps {
            scene.run(next)
            for command in refused {
                scene.expectRefused(command, .purchaseOrderState(.one, state))
            }
        }
        scene.run(.buy(5), .act(.cancel, on: .two))
        #expect(try scene.purchase(.two).state == .cancelled && scene.level().incoming == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a refused order or batch uses no number`() throws {
        scene.expectRefused(.buy(1, .unknown), .itemNotFound(.unknown))
        scene.expectRefused(
            .batch(.buy(1), .act(.place)),
            .batchRefused(index: 1, .purchaseOrderState(.one, .ordered))
        )
        scene.expectRefused(.act(.place), .purchaseOrderNotFound(.one))
        scene.run(.batch(.buy(1), .buy(2)))
        #expect(try scene.purchase(.two).lines[0].ordered == 2)
        scene.expectRefused(
            ReceivePurchase(order: .one, location: .south).command,
            .purchaseOrderNotFound(.one)
        )
        scene.expectRefused(
            UpdatePurchaseOrder(order: .one, action: .cancel, expectedVersion: 2).command,
            .versionMismatch(current: 1)
        )
    }

    @Test mutating func `a draft of an archived item can be cancelled but not placed`() throws {
        scene.run(.item(.late), .buy(1, .late, isPlaced: false), .item(.late, state: .archived))
        scene.expectRefused(.act(.place), .itemArchived(.late))
        scene.run(.act(.cancel))
        try scene.expectSoundJournal()
    }

    @Test
    mutating func
        `a level's date is the earliest of its orders, and a new date counts as a change`() throws
    {
        scene.run(
            .buy(5, expected: CalendarDate(days: 20)),
            .buy(5, expected: CalendarDate(days: 30))
        )
        #expect(try scene.expectedDate()?.days == 20)
        scene.run(UpdatePurchaseOrder(order: .one, expected: CalendarDate(days: 40)).command)
        #expect(try scene.expectedDate()?.days == 30 && scene.changes.levels == [scene.key()])
        scene.run(.act(.cancel, on: .two))
        #expect(try scene.expectedDate()?.days == 40)
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `a late fact for a closed order takes back cancelled units, with a conflict`()
        throws
    {
        scene.run(.buy(10), .act(.close), chain.submit(.told(.deliver(12))))
        #expect(try scene.purchase().state == .closed && scene.terms() == [10, 2, 12, 0, 0, 0])
        #expect(scene.level().onHand == 22 && scene.mismatches == [.purchaseOrderState])
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `a fact books an item that was not ordered, and its conflict names that item`()
        throws
    {
        let lines = [DeliveryLine(sku: .apple, ok: 4), DeliveryLine(sku: .pear, ok: 3)]
        scene.run(
            .buy(10),
            chain.submit(
                .told(ReceivePurchase(order: .one, location: .north, lines: lines).command)
            )
        )
        #expect(
            try scene.terms() == [10, 0, 4, 0, 0, 6]
                && scene.terms(ofLine: 1) == [0, 3, 3, 0, 0, 0]
        )
        #expect(scene.mismatches == [.exceedsOrdered])
        #expect(
            scene.state.storeRecords(.factConflict).map { scene.conflict($0.key)?.sku } == [.pear]
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `a fact for an unknown order is booked as an adjustment`() throws {
        scene.run(chain.submit(.told(.deliver(4, rejected: 1))))
        #expect(scene.level().onHand == 15 && scene.mismatches == [.purchaseOrderNotFound])
        try scene.expectSoundJournal()
    }

    @Test func `a fact with quantities that overflow is invalid`() {
        #expect(!Fact.told(.deliver(.max, rejected: .max)).violations(at: .north).isEmpty)
    }

    @Test
    mutating func
        `invariant 16: the audit finds a line that doesn't add up, and a missing expected date`()
        throws
    {
        scene.run(.buy(10))
        var broken = scene.state
        var order = try scene.purchase()
        order.lines[0].received = 11
        broken.setStoreRecord(.purchasing(.order(order)), key: .purchaseOrder(.one))
        #expect(Set(LedgerAudit.check(broken).map(\.invariant)) == [5, 10, 16])
        for kind in [StoreRecordKey.Kind.expectedDeliveries, .openPurchaseOrder, .supplier] {
            broken = scene.state
            broken.setStoreRecord(nil, key: scene.state.storeRecords(kind)[0].key)
            #expect(LedgerAudit.check(broken).map(\.invariant) == [16])
        }
    }

    @Test
    mutating func `reorder points are set together or not at all, and a maximum of 0 removes one`()
        throws
    {
        func set(_ points: (SKU, Quantity, Quantity)...) -> Command {
            SetReorderPoints(
                points: points.map {
                    ReorderPoint(sku: $0, location: .north, minimum: $1, maximum: $2)
                }
            ).command
        }
        scene.expectRefused(set((.apple, 1, 2), (.unknown, 1, 2)), .itemNotFound(.unknown))
        #expect(Request(set((.apple, 3, 2))).validate().map(\.field) == ["points[0].minimum"])
        scene.run(set((.apple, 2, 9), (.pear, 0, 4)), set((.pear, 0, 0)))
        let (apple, pear) = (try scene.key(), try scene.key(.pear))
        let limits = [scene.state.reorderPoint(apple), scene.state.reorderPoint(pear)]
        #expect(limits == [ReorderLimits(minimum: 2, maximum: 9), nil])
    }
}
