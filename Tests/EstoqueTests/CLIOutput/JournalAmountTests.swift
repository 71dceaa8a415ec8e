import CLIOutput
import Ledger
import LedgerAPI
import Testing

@testable import LedgerClient

@Suite struct `Amounts in the journal` {
    private static let store = LocationID(unchecked: "porto")

    /// Returns an entry in which each item's stock on hand changes by `change`.
    private func entry(
        _ kind: String,
        _ outcome: Outcome,
        moving skus: [String],
        by change: Quantity
    ) throws -> JournalEntry {
        var proto = ProtoJournalEntry()
        proto.kind = kind
        proto.answer = ProtoAnswer(
            Answer(position: Position(1), logTime: LogTime(microseconds: 1), outcome: outcome)
        )
        proto.movements = skus.map { sku in
            var movement = ProtoMovement()
            (movement.sku, movement.locationID, movement.change.onHand) = (
                sku, Self.store.text, change
            )
            return movement
        }
        return try #require(JournalEntry(proto))
    }

    /// A paid order of one tea and one mug in euros, and one book in pounds.
    private var order: Reservation {
        let time = LogTime(microseconds: 1)
        var order = Reservation(
            id: ReservationID(unchecked: "o"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "c")),
            state: .confirmed,
            lines: ["tea", "mug", "book"].map {
                ReservationLine(sku: SKU(unchecked: $0), location: Self.store, requested: 1)
            },
            expireTime: time,
            maxExpireTime: time,
            orderReference: nil,
            version: 2
        )
        let prices = [(100, "EUR"), (250, "EUR"), (900, "GBP")].map {
            Money(amount: $0, currency: $1)
        }
        order.terms = OrderTerms(prices: prices, total: [])
        order.payment = OrderPayment(reference: Reference(unchecked: "pi"), time: time)
        return order
    }

    @Test
    func `a payment in two currencies appears once for each, beside a price in that currency`()
        throws
    {
        let booked = try entry(
            "BOOK_PAID_ORDER",
            .reservation(order),
            moving: ["tea", "mug", "book"],
            by: 0
        )
        #expect(booked.lines.map(\.price?.amount) == [100, 250, 900])
        #expect(booked.lines.map(\.paid?.amount) == [350, nil, 900])
        let marked = try entry("MARK_PAID", .reservation(order), moving: [], by: 0)
        #expect(marked.lines.map(\.paid?.currency) == ["EUR", "GBP"])
    }

    @Test func `a return without a refund doesn't repeat the refund of an earlier return`() throws {
        var order = order
        let tenders = [Payment.Part(label: Payment.cash, amount: 100)]
        let payment = Payment(receipt: Reference(unchecked: "r"), currency: "EUR", tenders: tenders)
        order.refunds = [Refund(id: nil, payment: payment, version: 2)]
        #expect(
            try entry("RETURN", .reservation(order), moving: ["tea"], by: 1).lines.map(
                \.paid?.amount
            ) == [-100]
        )
        order.version = 3
        #expect(
            try entry("RETURN", .reservation(order), moving: ["mug"], by: 1).lines.map(
                \.paid?.amount
            ) == [nil]
        )
    }

    @Test(arguments: [(Quantity(1), Int64(-100)), (-1, 100)])
    func `a fact that matched no document is a refund or a payment, by the direction of its goods`(
        change: Quantity,
        paid: Int64
    ) throws {
        var unmatched = try entry("ADJUST", .done, moving: ["tea"], by: change)
        let tenders = [Payment.Part(label: Payment.cash, amount: 100)]
        unmatched.fact = FactTrace(
            mark: FactMark(location: Self.store, epoch: 1, sequence: 1),
            hash: .start,
            claimedTime: LogTime(microseconds: 1),
            prices: [],
            fate: .unmatched,
            payment: Payment(receipt: Reference(unchecked: "r"), currency: "EUR", tenders: tenders)
        )
        #expect(unmatched.lines.map(\.paid?.amount) == [paid])
    }
}
