import Ledger
import TestSupport
import Testing

/// One order in two ledgers, of which one also sees mistaken payments, refunds and waivers.
private struct TwinOrders {
    var right = Scene.shop()
    var wrong = Scene.shop()
    var random: SplitMix
    /// The mistakes that have not been taken back, oldest first.
    private var mistakes: [TakeBackPayment.Entry] = []
    private(set) var takenBack: Set<TakenBackEntry.Kind> = []
    private var names = 0

    init(seed: UInt64) {
        random = SplitMix(seed: seed)
        let total = LineTotal(sku: .apple, location: .north, total: amount(300...900))
        let order = Confirm(
            reservation: .first,
            recipient: .ana,
            lineTotals: [total],
            shipping: amount(0...200),
            discount: amount(0...100)
        )
        both(.reserve(.first, .line(7), .line(5, .pear)))
        both(.confirm(order))
    }

    private mutating func amount(_ range: ClosedRange<Int64>) -> Money {
        .euros(cents: Int64.random(in: range, using: &random))
    }

    private mutating func name() -> Reference {
        names += 1
        return Reference(unchecked: "name-\(names)")
    }

    private mutating func both(_ command: Command) {
        if !right.send(command).outcome.isRefusal { wrong.run(command) }
    }

    /// Cancels, hands over or takes back some units, without money.
    mutating func moveGoods() {
        let (sku, units) = (random.pick([SKU.apple, .pear]), random.pick([Quantity(1), 1, 3]))
        both(
            random.pick([
                .forceRelease(.first, .line(units, sku)), .fulfill(.first, .line(units, sku)),
                .refund(nil, for: .back(units, sku), of: .reservation(.first)),
            ])
        )
    }

    private mutating func entry() -> (command: Command, entry: TakeBackPayment.Entry) {
        let (id, amount) = (name(), amount(1...random.pick([100, 1_000, 2_000])))
        let refund = RefundOrder(reservation: .first, refundID: id, amount: amount)
        return random.pick([
            (.markPaid(MarkPaid(reservation: .first, payment: id, amount: amount)), .payment(id)),
            (.refundOrder(refund), .refund(id)), (.refundOrder(refund), .refund(id)),
            (.waiveBalance(WaiveBalance(reservation: .first)), .waiver),
        ])
    }

    /// Records a refund, a waiver, or a payment while money is due, in both ledgers.
    mutating func moveMoney() throws {
        let (command, entry) = entry()
        let isDue = try right.reservation(.first).balance.contains { $0.due > 0 }
        if isDue || entry.kind != .payment { both(command) }
    }

    mutating func makeMistake() {
        let (command, entry) = entry()
        if !wrong.send(command).outcome.isRefusal { mistakes.append(entry) }
    }

    /// Takes the mistakes back, the newest first.
    mutating func undoAll() {
        while let entry = mistakes.popLast() {
            wrong.run(.takeBackPayment(TakeBackPayment(reservation: .first, entry: entry)))
            takenBack.insert(entry.kind)
        }
    }
}

extension RandomMistakeTests {
    @Test func `payments, refunds and waivers that are taken back leave the balance without them`()
        throws
    {
        var takenBack: Set<TakenBackEntry.Kind> = []
        for seed in UInt64(1)...60 {
            var twins = TwinOrders(seed: seed)
            for _ in 1...6 {
                try twins.moveMoney()
                for _ in 1...3 {
                    twins.makeMistake()
                    if twins.random.once(in: 2) { twins.moveGoods() }
                }
                twins.undoAll()
                let (want, got) = try (
                    twins.right.reservation(.first), twins.wrong.reservation(.first)
                )
                try #require(
                    got.balance == want.balance && got.unsettled == want.unsettled,
                    "seed \(seed): \(got) is not \(want)"
                )
            }
            try twins.wrong.expectSoundJournal()
            takenBack.formUnion(twins.takenBack)
        }
        #expect(takenBack == [.payment, .refund, .waiver])
    }
}
