import Testing

@testable import Ledger

extension Command {
    /// Returns a delivery whose line costs `cents` in total.
    fileprivate static func buy(
        _ line: StockLine,
        for cents: Int64,
        in currency: String = "EUR"
    ) -> Command {
        .receive(Receive(lines: [line], costs: [Money(amount: cents, currency: currency)]))
    }

    fileprivate static func open(
        at cents: Int64,
        per: Quantity = 1,
        _ sku: SKU = .apple,
        revalues: Bool = false
    ) -> Command {
        let line = SetOpeningCost.Line(
            sku: sku,
            location: .north,
            cost: .euros(cents: cents),
            per: per
        )
        return .setOpeningCost(SetOpeningCost(lines: [line], revalues: revalues))
    }
}

extension Scene {
    /// Returns a level's costed units, their value, and the value in transit.
    fileprivate func worth(_ sku: SKU = .apple, at location: LocationID = .north) throws -> [Int64]
    {
        var state = state
        let value = state.levelValue(try key(sku, location))?.value ?? StockValue()
        return [value.units, value.amount, value.inTransit]
    }

    /// The newest change of value.
    fileprivate var lastChange: ValueChange? { state.journal.flatMap(\.values).last }
}

/// Moving average cost.
///
/// The scene starts with ten uncosted apples and ten uncosted pears in the north.
@Suite struct CostTests {
    var scene = Scene.shop()

    @Test mutating func `a ledger without costs stores nothing about them`() {
        scene.run(.sell(as: .sale, .line(2)), .back(.back(1)), .create(.of(3)), .ship(), .arrive())
        #expect(scene.state.journal.allSatisfy { $0.values.isEmpty && $0.encoded[0] == 1 })
        #expect(scene.state.storeRecord(.costTotals) == nil)
        #expect(scene.state.storeRecords(.levelValue).isEmpty)
    }

    @Test mutating func `goods leave at the average, and the last unit takes the remainder`() throws
    {
        scene.run(.buy(.line(3, at: .south), for: 100))
        var costs: [Int64?] = []
        for _ in 1...3 {
            scene.run(.sell(.line(1, at: .south)))
            costs.append(scene.lastChange?.flow.amount)
        }
        #expect(costs == [-33, -34, -33])
        #expect(try scene.worth(at: .south) == [0, 0, 0])
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `uncosted units leave first, and an opening cost values only the rest of them`()
        throws
    {
        scene.run(.buy(.line(5), for: 600), .sell(.line(8)))
        #expect(try scene.worth() == [5, 600, 0])
        #expect(scene.send(.open(at: 1_000, per: 12)).outcome.levels?.count == 1)
        #expect(try scene.worth() == [7, 767, 0])
        #expect(scene.send(.open(at: 5)).outcome.levels == [])
        scene.run(.open(at: 100, revalues: true))
        #expect(try scene.worth() == [7, 700, 0])
        #expect(scene.lastChange?.difference == -67)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a delivery after an offline sale of missing units books the difference`()
        throws
    {
        var agent = Chain()
        scene.run(.open(at: 1_000), agent.submit(.sale(12, as: "late")))
        #expect(try scene.worth() == [-2, -2_000, 0])
        scene.run(.buy(.line(5), for: 6_000))
        #expect(try scene.worth() == [3, 3_600, 0])
        #expect(scene.lastChange?.difference == -400)
        try scene.expectSoundJournal()
    }

    @Test mutating func `a return comes back at the cost with which it left, at any location`()
        throws
    {
        scene.run(.open(at: 100), .sell(as: .sale, .line(3), .line(1, .pear)))
        scene.run(.reserve(.first, .line(4)), .confirm(.first), .fulfill(.first, .line(1)))
        scene.run(.open(at: 900, revalues: true), .fulfill(.first, .line(1)))
        scene.run(
            .back(.back(1, to: .south), .back(1, .pear, to: .south)),
            .back(.back(2, to: .south))
        )
        #expect(try scene.worth(at: .south) == [3, 300, 0])
        #expect(try scene.worth(.pear, at: .south) == [0, 0, 0])
        scene.run(.back(of: .reservation(.first), .back(1, to: .south)))
        #expect(try scene.worth(at: .south) == [4, 800, 0])
        try scene.expectSoundJournal()
    }

    @Test
    mutating func `each transfer carries its own value, also when goods are lost or come back`()
        throws
    {
        scene.run(.open(at: 100), .create(.of(4)), .ship(), .open(at: 500, revalues: true))
        scene.run(.create(as: .other, .of(2)), .ship(.other))
        #expect(try scene.worth(at: .south) == [0, 0, 1_400])
        scene.run(.arrive(.haul, .of(1, rejected: 1, lost: 1)))
        #expect(scene.lastChange?.flow == CostedUnits(units: -1, amount: -100))
        scene.run(.cancel(), .arrive(.other))
        #expect(try scene.worth(at: .south) == [4, 1_200, 0])
        #expect(try scene.worth() == [5, 2_100, 0])
        #expect(scene.state.storeRecords(.transitValue).isEmpty)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an opening cost is for whole units of a measured item`() throws {
        var ham = UpsertItem(sku: .unknown, title: "Ham")
        ham.values.measure = Measure(unit: "kg", decimals: 3)
        var delivery = Request(.receive(.line(1_500, .unknown)))
        delivery.handlesMeasured = true
        scene.run(.upsertItem(ham))
        _ = scene.send(delivery)
        scene.run(.open(at: 1_290, .unknown))
        #expect(try scene.worth(.unknown) == [1_500, 1_935, 0])
    }

    @Test mutating func `another currency is refused in a command, and ignored in a fact`() throws {
        scene.run(.open(at: 100))
        let dollars = Command.buy(.line(1), for: 9_999, in: "USD")
        guard case .malformed(let violation)? = scene.send(dollars).outcome.refusal else {
            throw LedgerCodecError.outOfRange
        }
        #expect(violation.field == "lines[0].cost.currency")
        var agent = Chain()
        scene.run(agent.submit(.told(dollars)))
        #expect(try scene.worth() == [11, 1_100, 0])
    }

    @Test mutating func `a fact keeps each line's cost when one of its items is unknown`() throws {
        let costs: [Money?] = [.euros(cents: 7), .euros(cents: 300)]
        var agent = Chain()
        scene.run(
            agent.submit(
                .told(.receive(Receive(lines: [.line(1, .unknown), .line(2)], costs: costs)))
            )
        )
        #expect(try scene.worth() == [2, 300, 0])
    }

    @Test mutating func `a refused batch leaves no cost behind`() {
        #expect(scene.send(.batch(.open(at: 100), .sell(.line(11)))).outcome.isRefusal)
        #expect(scene.state.storeRecord(.costTotals) == nil)
    }

    @Test
    mutating func `a purchase order's cost is divided among its deliveries without a lost cent`()
        throws
    {
        let supplier = SupplierID(unchecked: "orchard")
        let lines = [PurchaseLine(sku: .apple, quantity: 3, cost: 100)]
        scene.run(
            .setSupplier(SetSupplier(supplier: supplier, name: "Orchard", currency: "EUR")),
            .createPurchaseOrder(
                CreatePurchaseOrder(
                    supplier: supplier,
                    location: .south,
                    lines: lines,
                    isPlaced: true
                )
            )
        )
        for _ in 1...3 {
            let delivery = [DeliveryLine(sku: .apple, ok: 1)]
            scene.run(
                .receivePurchase(
                    ReceivePurchase(
                        order: PurchaseOrderID(number: 1),
                        location: .south,
                        lines: delivery
                    )
                )
            )
            #expect(scene.state.journal.last?.valueFlow == .purchase)
        }
        #expect(try scene.worth(at: .south) == [3, 100, 0])
        try scene.expectSoundJournal()
    }

    @Test mutating func `the largest quantities and costs are capped, and still add up`() throws {
        let most = LedgerLimits.quantityMax
        scene.run(.open(at: LedgerLimits.priceMax), .policy(backorders: most))
        for id in [TransferID.haul, .other] {
            scene.run(
                .receive(.line(most)),
                .create(as: id, .of(most)),
                .ship(id)
            )
        }
        #expect(try scene.worth(at: .south)[2] == StockValue.amountMax)
        scene.run(.arrive(), .cancel(.other), .sell(as: .sale, .line(most)))
        scene.run(.open(at: LedgerLimits.priceMax, revalues: true))
        for _ in 1...5 { scene.run(.adjust(.line(-most))) }
        #expect(try scene.worth()[1] == -StockValue.amountMax)
        scene.run(.back(.back(most)), .open(at: 1, revalues: true), .buy(.line(most), for: 0))
        try scene.expectSoundJournal()
    }

    @Test(arguments: [
        Command.open(at: -1), .open(at: 1, per: 0), .buy(.line(1), for: 1, in: "eu"),
        .setOpeningCost(SetOpeningCost(lines: [])),
        .receive(Receive(lines: [.line(1), .line(1, .pear)], costs: [.euros(cents: 1)])),
        .receive(
            Receive(
                lines: [.line(1), .line(1)],
                costs: [.euros(cents: 1), Money(amount: 1, currency: "USD")]
            )
        ),
        .setOpeningCost(
            SetOpeningCost(
                lines: Array(
                    repeating: .init(sku: .apple, location: .north, cost: .euros(cents: 1)),
                    count: 2
                )
            )
        ),
    ])
    func `invalid costs are named before they reach the log`(command: Command) {
        #expect(Request(command).validate().count == 1)
    }

    @Test(arguments: [Command.open(at: 1), .buy(.line(1), for: 1)])
    func `a command with a cost survives encoding`(
        command: Command
    ) throws {
        let entry = LedgerEntry.request(Request(command), stamp: LogTime(microseconds: 1))
        var bytes: [UInt8] = []
        entry.encode(into: &bytes)
        #expect(try LedgerEntry.decode(bytes.span.bytes) == entry)
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `random commands keep the value invariant, and damaged rows never crash their reader`(
        seed: UInt64
    ) throws {
        let scene = try RandomHistory(seed: seed, steps: 1_000).scene
        try scene.expectSoundJournal()
        let valued = scene.state.journal.filter { $0.values.contains { $0.flow.amount != 0 } }
        #expect(valued.count > 10)
        for (index, row) in valued.enumerated() {
            var bytes = row.encoded
            bytes[bytes.count - 1 - index % 12] ^= UInt8(truncatingIfNeeded: seed << 5 | 1)
            #expect((try? JournalRow.decode(bytes.span.bytes)) != row)
        }
    }

    @Test mutating func `the audit finds a stored value that is one cent off`() throws {
        scene.run(.open(at: 100), .create(.of(4)), .ship())
        var level = try #require(scene.state.levelValue(try scene.key()))
        level.value.amount += 1
        var damaged = scene.state
        damaged.setStoreRecord(.cost(.level(level)), key: .levelValue(try scene.key()))
        #expect(LedgerAudit.check(damaged).map(\.invariant) == [17, 17])
        damaged = scene.state
        damaged.setStoreRecord(nil, key: .transitValue(.haul, to: try scene.key(.apple, .south)))
        #expect(LedgerAudit.check(damaged).map(\.invariant) == [17])
    }
}
