import Ledger
import Testing

/// Tests what the ledger keeps of a fact that it can't book as it is.
@Suite struct CorrectionTests {
    private var scene = Scene.withStore()
    private var chain = Chain()
    private static let note = Reference(unchecked: "note-7")
    private static let broken = Reference(unchecked: "BROKEN")

    init() { scene.featureVersion = .newest }

    /// Returns commands that each bring two damaged units, and whose documents don't exist.
    private static func arrivals(of sku: SKU) -> [Command] {
        let delivery = [DeliveryLine(sku: sku, ok: 3, rejected: 2)]
        return [
            .returnGoods(
                ReturnGoods(
                    origin: .sale(.sale),
                    lines: [ReturnLine(sku: sku, soldAt: .north, quantity: 2)],
                    disposition: .damaged,
                    reason: broken,
                    document: note
                )
            ),
            .receiveTransfer(
                ReceiveTransfer(transfer: .haul, lines: [ArrivalLine(sku: sku, ok: 3, rejected: 2)])
            ),
            .receivePurchase(
                ReceivePurchase(
                    order: PurchaseOrderID(number: 1),
                    location: .north,
                    lines: delivery
                )
            ),
        ]
    }

    private var conflicts: [(key: StoreRecordKey, conflict: Conflict)] {
        scene.state.storeRecords(.factConflict).compactMap { entry in
            scene.conflict(entry.key).map { (entry.key, $0) }
        }
    }

    private func lastTrace() throws -> FactTrace {
        let traces = scene.state.journal.compactMap { row -> FactTrace? in
            if case .fact(let trace, actor: _, outcome: _) = row.cause { trace } else { nil }
        }
        return try #require(traces.last)
    }

    private mutating func applyAll() {
        for (key, conflict) in conflicts where conflict.kind == .unknownItem {
            scene.run(.decide(key, .apply))
        }
        #expect(LedgerAudit.check(scene.state) == [])
    }

    private static func count(_ counted: Quantity, book: Quantity = 0) -> Command {
        .count(
            Count(lines: [CountLine(sku: .late, location: .north, counted: counted, book: book)])
        )
    }

    @Test(arguments: arrivals(of: .apple))
    mutating func `damaged goods with an unknown document are unavailable`(command: Command) {
        let answer = scene.send(chain.submit(.told(command)))
        #expect(answer.outcome.receipt?.fates == [[.unmatched]])
        #expect(scene.level().unavailable == 2 && conflicts.map(\.conflict.damaged) == [2])
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test(arguments: arrivals(of: .apple))
    mutating func `an entry of an older release books only the units on hand`(command: Command) {
        scene.featureVersion = .thirdRelease
        scene.run(chain.submit(.told(command)))
        #expect(scene.level().unavailable == 0 && conflicts.map(\.conflict.damaged) == [0])
    }

    @Test(
        arguments: arrivals(of: .late) + [
            .markUnavailable(MarkUnavailable(lines: [.line(2, .late)], reason: broken))
        ]
    )
    mutating func `damaged goods of an unknown item are unavailable once they are booked`(
        command: Command
    ) {
        scene.run(chain.submit(.told(command)), .item(.late), .receive(.line(2, .late)))
        #expect(conflicts.map(\.conflict.damaged) == [2])
        applyAll()
        #expect(scene.level(.late).unavailable == 2)
    }

    @Test mutating func `a replayed fact keeps its damaged goods unavailable`() {
        let unread = UnreadFact(kind: 99, version: 1, payload: [1])
        scene.run(chain.submit([.unknown(unread)]))
        let replay = ReplayFact(
            mark: FactMark(location: .north, epoch: 1, sequence: 1),
            hash: chain.hash,
            fact: .told(Self.arrivals(of: .apple)[0]),
            reason: .decided
        )
        scene.run(replay.command)
        #expect(scene.level().onHand == 12 && scene.level().unavailable == 2)
    }

    @Test mutating func `a line that removes too many unavailable units spoils no other line`() {
        let marks = MarkUnavailable(lines: [.line(-1, .pear), .line(3)], reason: Self.broken)
        scene.run(chain.submit(.told(.markUnavailable(marks))))
        #expect(scene.level().unavailable == 3 && scene.level(.pear).unavailable == 0)
        #expect(conflicts.map(\.conflict.sku) == [.apple])
        let writeOff = WriteOff(lines: [.line(4)], reason: Self.broken)
        scene.run(chain.submit(.told(.writeOff(writeOff))))
        #expect(scene.level().onHand == 6 && scene.level().unavailable == 0)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test(arguments: [SKU.apple, .late])
    mutating func `the journal keeps a return's refund, reason and document`(sku: SKU) throws {
        var fact = Fact.told(Self.arrivals(of: sku)[0])
        fact.payment = Payment(
            receipt: Reference(unchecked: "north-261225-1"),
            currency: "EUR",
            tenders: [Payment.Part(label: Payment.cash, amount: 500)]
        )
        scene.run(chain.submit(fact))
        let trace = try lastTrace()
        #expect(trace.payment == fact.payment)
        #expect(trace.reason == Self.broken && trace.document == Self.note)
    }

    @Test(arguments: [false, true])
    mutating func `a delivery of an unknown item is a purchase at its cost`(isCounted: Bool) throws
    {
        let cost = Money(amount: 900, currency: "EUR")
        let delivery = Receive(lines: [.line(1), .line(3, .late)], costs: [nil, cost])
        scene.run(chain.submit(.told(.receive(delivery))), .item(.late))
        if isCounted { scene.run(Self.count(3)) }
        applyAll()
        let valued = scene.state.journal.filter { $0.values.contains { $0.flow.amount != 0 } }
        #expect(valued.map(\.valueFlow) == [.purchase])
        let value = scene.state.levelValue(try scene.key(.late))?.value
        #expect(value?.units == 3 && value?.amount == 900 && scene.level(.late).onHand == 3)
        #expect(LedgerAudit.check(scene.state) == [])
    }

    @Test(arguments: [false, true], [Quantity(0), 7])
    mutating func `units that a later count includes are not booked again`(
        isAtTill: Bool,
        counted: Quantity
    ) {
        scene.run(chain.submit(.sale(3, .late, as: "a"), .told(.receive(.line(10, .late)))))
        scene.run(.item(.late))
        scene.run(isAtTill ? chain.submit(.told(Self.count(counted))) : Self.count(counted))
        applyAll()
        #expect(scene.level(.late).onHand == counted && conflicts.isEmpty)
    }

    @Test mutating func `a count of an unknown item replaces its earlier conflicts only`() {
        scene.run(chain.submit(.sale(3, .late, as: "a")))
        scene.run(chain.submit(.told(Self.count(7))))
        scene.run(chain.submit(.sale(1, .late, as: "b")), .item(.late))
        applyAll()
        #expect(scene.level(.late).onHand == 6)
    }

    @Test(arguments: [false, true], [false, true])
    mutating func `the damaged goods of an unknown item are unavailable once after a count`(
        isCreatedFirst: Bool,
        countsDamage: Bool
    ) {
        scene.run(chain.submit(.told(Self.arrivals(of: .late)[1])))
        if isCreatedFirst { scene.run(.item(.late)) }
        scene.run(chain.submit(.told(Self.count(5))))
        let marks = MarkUnavailable(lines: [.line(2, .late)], reason: .countedDamage)
        if countsDamage { scene.run(chain.submit(.told(marks.command))) }
        if !isCreatedFirst { scene.run(.item(.late)) }
        applyAll()
        #expect(scene.level(.late).onHand == 5 && scene.level(.late).unavailable == 2)
    }

    @Test mutating func `the rows and conflicts of corrections are decoded as they were written`()
        throws
    {
        let cost = Money(amount: 900, currency: "EUR")
        let sale = Sell(lines: [.line(1, .late)], document: Self.note, sale: .sale)
        scene.run(
            chain.submit(
                .told(Self.arrivals(of: .apple)[0]),
                .told(.receive(Receive(lines: [.line(3, .late)], costs: [cost]))),
                Fact(command: .sell(sale), prices: [cost])
            )
        )
        #expect(conflicts.count == 3)
        for (_, record) in scene.state.storeRecords(.factConflict) {
            var bytes: [UInt8] = []
            record.encode(into: &bytes)
            #expect(try StoreRecord.decode(bytes.span.bytes) == record)
        }
        for row in scene.state.journal {
            var bytes: [UInt8] = []
            row.encode(into: &bytes)
            #expect(try JournalRow.decode(bytes.span.bytes) == row)
        }
    }

    @Test func `a fact whose sums would overflow is invalid`() {
        let arrival = ArrivalLine(sku: .apple, ok: .max, rejected: .max)
        for command in [
            Self.count(.max, book: .min), .sell(Sell(lines: [.line(.min)], sale: .sale)),
            .receiveTransfer(ReceiveTransfer(transfer: .haul, lines: [arrival])),
        ] {
            #expect(!Fact.told(command).violations(at: .north).isEmpty)
        }
    }
}
