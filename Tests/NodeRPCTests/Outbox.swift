import Ledger
import LedgerAPI
import LedgerClient

/// A store's hash chain of facts, built as its agent would build it.
struct Outbox {
    var location: LocationID
    var epoch: UInt32 = 1
    /// The sequence number of the last fact written.
    private(set) var sequence: UInt64 = 0
    private(set) var hash = FactHash.start

    init(_ location: LocationID, epoch: UInt32 = 1) {
        self.location = location
        self.epoch = epoch
    }

    /// Appends facts to the chain, and returns the submission that carries them.
    mutating func write(_ facts: [WrittenFact]) -> FactSubmission {
        let submission = FactSubmission(
            location: location,
            epoch: epoch,
            firstSequence: sequence + 1,
            previousHash: hash,
            facts: facts
        )
        for fact in facts {
            sequence += 1
            hash = FactChain.link(
                after: hash,
                epoch: epoch,
                sequence: sequence,
                kind: fact.kind,
                version: fact.version,
                payload: fact.payload
            )
        }
        return submission
    }

    /// Returns a submission without facts.
    func heartbeat() -> FactSubmission {
        FactSubmission(
            location: location,
            epoch: epoch,
            firstSequence: sequence + 1,
            previousHash: hash,
            facts: []
        )
    }
}

extension WrittenFact {
    /// The fixed time that the store's clock shows in tests.
    static let time = LogTime(microseconds: 1_690_000_000_000_000)

    init(_ fact: Fact) {
        let written = FactPayload.encode(fact, occurredAt: Self.time)
        self.init(
            claimedTime: Self.time,
            kind: written.kind,
            version: written.version,
            payload: written.bytes
        )
    }

    /// Returns the fact of a sale.
    static func sale(
        _ name: String,
        _ sku: SKU,
        _ quantity: Quantity,
        at location: LocationID
    ) -> WrittenFact {
        let sell = Sell(
            lines: [Shop.line(sku, location, quantity)],
            sale: SaleID(unchecked: name)
        )
        return WrittenFact(
            Fact(command: .sell(sell), prices: [Money(amount: 250, currency: "GBP")])
        )
    }

    /// A fact of an unknown kind, which no node can decode.
    static let unreadable = WrittenFact(
        claimedTime: time,
        kind: 99,
        version: 7,
        payload: [1, 2, 3]
    )
}
