@testable import Ledger

extension Sample {
    static let fact = Fact(
        command: .sell(Sell(lines: lines, document: document, sale: saleID)),
        rightsEpoch: 91,
        rights: [92, -93],
        prices: [price, otherPrice]
    )
    static let paidFact = with(fact) { $0.payment = payment }
    static let measuredFact = with(paidFact) { ($0.handlesMeasured, $0.totals) = (true, [94, 95]) }

    /// The forms of a sale, and then each command that a store can report.
    static let facts: Named<Fact> =
        [
            ("sale with prices", fact),
            ("sale with a payment", paidFact),
            ("sale with totals", with(measuredFact) { $0.payment = nil }),
            ("sale with a payment and totals", measuredFact),
            ("sale with decimals", with(measuredFact) { $0.decimals = [3, 0] }),
            (
                "sale with a discount on one line",
                with(paidFact) { $0.payment?.discounts[0].sku = SKU(unchecked: "tea") }
            ),
        ]
        + commands.filter { $0.value.isPhysical }.map { ($0.name, Fact(command: $0.value)) }

    static let submitted = SubmittedFact(hash: hash, claimedTime: time(3), content: .known(fact))
    static let unread = with(submitted) {
        $0.content = .unknown(UnreadFact(kind: 96, version: 97, payload: [98, 99]))
    }
    static let trace = FactTrace(
        mark: mark,
        hash: hash,
        claimedTime: time(3),
        prices: [price],
        fate: [.overdrawn, .curedHolds],
        totals: []
    )
}
