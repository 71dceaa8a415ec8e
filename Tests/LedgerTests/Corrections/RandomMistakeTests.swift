import TestSupport
import Testing

@testable import Ledger

/// Two ledgers that see the same trade, of which one also sees mistakes and their undoing.
private struct TwinLedgers {
    enum Mistake: CaseIterable {
        case tooManyUnits, deliveryThatNeverCame, wrongCost, wrongInvoice, lateInvoice
    }

    var right = Scene.emptyShelves()
    var wrong = Scene.emptyShelves()
    var random: SplitMix
    /// The commands that will undo the mistakes so far.
    var undos: [Command] = []
    private var orders: UInt32 = 0
    private var names = 0
    private var onTheWay: [TransferID] = []

    init(seed: UInt64) {
        random = SplitMix(seed: seed)
        for sku in [SKU.apple, .pear] {
            for location in [LocationID.north, .south] {
                both(.bring(.line(number(20...60), sku, at: location), for: number(1_000...9_000)))
            }
        }
    }

    mutating func number(_ range: ClosedRange<Int64>) -> Int64 {
        Int64.random(in: range, using: &random)
    }

    mutating func both(_ command: Command) {
        right.run(command)
        wrong.run(command)
    }

    private mutating func name() -> String {
        names += 1
        return "name-\(names)"
    }

    /// Sells, loses or moves some units.
    mutating func trade(_ sku: SKU, transfers: Bool) {
        let (here, there): (LocationID, LocationID) =
            random.once(in: 2) ? (.north, .south) : (.south, .north)
        let units = min(number(1...9), right.level(sku, at: here).available)
        guard units > 0 else { return }
        let line = StockLine.line(units, sku, at: here)
        switch number(transfers ? 0...5 : 0...2) {
        case 0, 1: both(.sell(line))
        case 2: both(.batch(.mark(line), .writeOff(line)))
        case 3:
            onTheWay.append(TransferID(unchecked: name()))
            both(.create(as: onTheWay[onTheWay.count - 1], from: here, to: there, .of(units, sku)))
            both(.ship(onTheWay[onTheWay.count - 1]))
        default:
            guard let id = onTheWay.popLast() else { return }
            both(random.once(in: 4) ? .cancel(id) : .arrive(id))
        }
    }

    /// Books a delivery rightly in one ledger and with the mistake in the other.
    mutating func make(_ mistake: Mistake, of sku: SKU) {
        let (units, cost) = (number(1...40), number(100...9_000))
        let extra = number(1...units)
        guard [.wrongInvoice, .lateInvoice].contains(mistake) || random.once(in: 2) else {
            let booked = mistake == .tooManyUnits ? units + extra : units
            let amount = mistake == .wrongCost ? number(1...90_000) : cost * booked
            let entry = wrong.entry(.bring(.line(booked, sku), for: amount))
            if mistake != .deliveryThatNeverCame {
                right.run(.bring(.line(units, sku), for: cost * units))
            }
            let undone = mistake == .tooManyUnits ? extra : units
            return undos.append(
                mistake == .wrongCost
                    ? .recost(1, sku, at: cost, entry: entry) : .undo(undone, sku, entry: entry)
            )
        }
        orders += 1
        let id = PurchaseOrderID(number: orders)
        func deliver(_ units: Quantity) -> Command {
            ReceivePurchase(order: id, location: .north, lines: [DeliveryLine(sku: sku, ok: units)])
                .command
        }
        right.run(.buy(units, sku, cost: cost))
        wrong.run(.buy(units, sku, cost: mistake == .wrongCost ? number(1...90_000) : cost))
        let key = name()
        let line = InvoiceLine(
            sku: sku,
            quantity: units,
            cost: number(1...90_000),
            code: key,
            packSize: number(1...12)
        )
        let invoice = BookInvoice(key, order: id, line).command
        switch mistake {
        case .tooManyUnits:
            right.run(deliver(units))
            wrong.run(deliver(units + extra))
            undos.append(.undo(extra, sku, order: id))
        case .deliveryThatNeverCame:
            wrong.run(deliver(units))
            undos.append(ReverseDelivery(order: id, location: .north).command)
        case .wrongCost:
            both(deliver(units))
            undos.append(.recost(units, sku, at: cost, order: id))
        case .wrongInvoice:
            wrong.run(invoice)
            both(deliver(units))
            undos.append(.takeBack(key))
        case .lateInvoice:
            right.run(invoice)
            both(deliver(units))
            undos.append(invoice)
        }
    }

    mutating func undoAll() {
        undos.shuffle(using: &random)
        while let undo = undos.popLast() { wrong.run(undo) }
    }

    /// Expects the same stock and purchases in both ledgers, and money that differs by at most `slack` minor units.
    func expectAlike(within slack: Int64) throws {
        #expect(wrong.total(.purchase) == right.total(.purchase))
        var sum: Int64 = 0
        for sku in [SKU.apple, .pear] {
            for location in [LocationID.north, .south] {
                let (want, got) = try (
                    right.books(sku, at: location), wrong.books(sku, at: location)
                )
                #expect([got.onHand, got.incoming] == [want.onHand, want.incoming])
                let gaps = zip(got.money, want.money).map(-)
                #expect(gaps.allSatisfy { abs($0) <= slack }, "\(got) is not \(want)")
                sum += gaps.reduce(0, +)
            }
        }
        #expect(sum == 0)
        try wrong.expectSoundRecords()
    }
}

/// Checks that mistakes which are undone leave the figures that the ledger would have without them.
struct RandomMistakeTests {
    @Test(arguments: UInt64(1)...30)
    func `mistakes that are undone before their item moves leave no trace`(seed: UInt64) throws {
        var twins = TwinLedgers(seed: seed)
        for _ in 1...12 {
            let (sku, other): (SKU, SKU) =
                twins.random.once(in: 2) ? (.apple, .pear) : (.pear, .apple)
            twins.make(twins.random.pick(TwinLedgers.Mistake.allCases), of: sku)
            twins.trade(other, transfers: false)
            twins.undoAll()
            for _ in 1...3 { twins.trade(sku, transfers: true) }
        }
        try twins.expectAlike(within: 0)
        #expect(twins.wrong.supplierItems == twins.right.supplierItems)
    }

    @Test(arguments: UInt64(1)...30)
    func `wrong costs are undone up to rounding, wherever the goods have gone`(seed: UInt64) throws
    {
        var twins = TwinLedgers(seed: seed)
        for _ in 1...6 {
            twins.make(twins.random.pick([.wrongCost, .wrongInvoice, .lateInvoice]), of: .apple)
            for _ in 1...8 { twins.trade(.apple, transfers: true) }
            if twins.random.once(in: 3) { twins.undoAll() }
        }
        twins.undoAll()
        try twins.expectAlike(within: 6)
    }

    @Test(arguments: UInt64(1)...30)
    func `units that never came are undone up to rounding, after sales and losses`(
        seed: UInt64
    ) throws {
        var twins = TwinLedgers(seed: seed)
        for _ in 1...5 {
            twins.make(twins.random.pick([.tooManyUnits, .deliveryThatNeverCame]), of: .apple)
            for _ in 1...2 { twins.trade(.apple, transfers: false) }
            twins.undoAll()
        }
        try twins.expectAlike(within: 6)
    }

    @Test(arguments: UInt64(1)...30)
    func `a wrong cost is undone up to rounding after a part of its delivery was reversed`(
        seed: UInt64
    ) throws {
        var twins = TwinLedgers(seed: seed)
        let (units, cost) = (twins.number(60...90), twins.number(100...9_000))
        let entry = twins.right.entry(.bring(.line(units), for: cost * units))
        twins.wrong.run(.bring(.line(units), for: twins.number(1...900_000)))
        for _ in 1...2 {
            for _ in 1...4 { twins.trade(.apple, transfers: true) }
            twins.both(
                .undo(twins.number(1...15), entry: entry, isReturn: twins.random.once(in: 2))
            )
        }
        twins.wrong.run(.recost(1, at: cost, entry: entry))
        try twins.expectAlike(within: 6)
    }

    @Test(arguments: UInt64(1)...30)
    func `any mistakes leave the same stock and the same sum of value, cost of sales and shrinkage`(
        seed: UInt64
    ) throws {
        var twins = TwinLedgers(seed: seed)
        for _ in 1...14 {
            let sku = twins.random.pick([SKU.apple, .pear])
            twins.make(twins.random.pick(TwinLedgers.Mistake.allCases), of: sku)
            for _ in 1...4 { twins.trade(sku, transfers: true) }
            if twins.random.once(in: 4) { twins.undoAll() }
        }
        twins.undoAll()
        try twins.expectAlike(within: .max)
    }
}
