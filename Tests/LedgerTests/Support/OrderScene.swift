import Ledger
import Testing

extension Money {
    static func euros(cents: Int64) -> Money { Money(amount: cents, currency: "EUR") }
}

extension Recipient {
    static let ana = Recipient(name: "Ana Quillon", contact: "ana@example.com", address: "Praça 1")
}

extension Payment {
    static func cash(_ cents: Int64, discount: Int64 = 0, receipt: String = "north-1") -> Payment {
        Payment(
            receipt: Reference(unchecked: receipt),
            currency: "EUR",
            tenders: [Part(label: Payment.cash, amount: cents)],
            discounts: discount == 0
                ? [] : [Part(label: Reference(unchecked: "OFFER"), amount: discount)]
        )
    }
}

extension Fact {
    /// Returns a sale at 100 cents a unit, less the discount.
    static func paidSale(_ quantity: Quantity, discount: Int64 = 0) -> Fact {
        Fact(
            command: .sell(as: .sale, .line(quantity)),
            prices: [.euros(cents: 100)],
            payment: .cash(100 * quantity - discount, discount: discount)
        )
    }

    /// Returns the hand-over of apples of the first order, paid at the till.
    static func paidPickUp(
        _ quantity: Quantity,
        at cents: Int64 = 100,
        releasesRest: Bool = false,
        receipt: String = "north-1"
    ) -> Fact {
        Fact(
            command: .fulfill(
                Fulfill(reservation: .first, lines: [.line(quantity)], releasesRest: releasesRest)
            ),
            prices: [.euros(cents: cents)],
            payment: .cash(cents * quantity, receipt: receipt)
        )
    }
}

extension Command {
    static func refund(
        _ cents: Int64?,
        for lines: ReturnLine...,
        of origin: ReturnGoods.Origin = .sale(.sale),
        id: String? = nil
    ) -> Command {
        .returnGoods(
            ReturnGoods(
                origin: origin,
                lines: lines,
                returnID: id.map(Reference.init(unchecked:)),
                refund: cents.map { .cash($0) }
            )
        )
    }

    static func markPaid(_ id: ReservationID) -> Command {
        .markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi_1")))
    }

    static func price(_ cents: Int64, currency: String = "EUR", of sku: SKU = .apple) -> Command {
        .upsertItem(UpsertItem(sku: sku, title: "A \(sku)", price: cents, currency: currency))
    }
}

extension Scene {
    /// Returns the stocked scene at the newest feature version, with ten pears too and an agent in the north.
    static func shop() -> Scene {
        var scene = Scene.withStore()
        scene.featureVersion = .newest
        scene.run(.receive(.line(10, .pear)))
        return scene
    }

    /// The conflicts about facts that didn't match their documents.
    var mismatches: [Refusal.Reason?] {
        state.storeRecords(.factConflict).map { conflict($0.key)?.mismatch }
    }

    /// Expects that no invariant is broken, and that every journal row survives encoding.
    func expectSoundJournal(at location: SourceLocation = #_sourceLocation) throws {
        #expect(LedgerAudit.check(state) == [], sourceLocation: location)
        for row in state.journal {
            let bytes = row.encoded
            #expect(try JournalRow.decode(bytes.span.bytes) == row, sourceLocation: location)
            #expect(row.violations() == [], sourceLocation: location)
        }
    }
}

extension LedgerRecord {
    var encoded: [UInt8] {
        var bytes: [UInt8] = []
        encode(into: &bytes)
        return bytes
    }
}

extension Request {
    init(_ command: Command, id: String = "r") {
        self.init(id: RequestID(unchecked: id), actor: Actor(unchecked: "till"), command: command)
    }
}
