import Ledger
import LedgerAPI
import LedgerClient

/// The counters of submitting facts.
struct FactTally: Sendable {
    var facts = 0
    var submissions = 0
    var retries = 0
    /// The longest time from a fact's creation until its store received the acknowledgement.
    var longestLag = Duration.zero

    mutating func add(_ other: Self) {
        facts += other.facts
        submissions += other.submissions
        retries += other.retries
        longestLag = max(longestLag, other.longestLag)
    }
}

/// One store's outbox: its facts and their chain of hashes.
struct StoreChain: Sendable {
    let location: LocationID
    let epoch: UInt32
    private var facts: [WrittenFact] = []
    /// The chain's hash before each fact, followed by the hash after the last fact.
    private var links: [FactHash] = [.start]
    /// Units sold of each item.
    private(set) var sold: [SKU: Quantity] = [:]

    init(location: LocationID, epoch: UInt32) {
        self.location = location
        self.epoch = epoch
    }

    /// Appends the fact of a sale.
    mutating func append(_ line: StockLine, _ number: Int) {
        let time = LogTime(microseconds: UInt64(1_700_000_000_000_000 + number * 1_000_000))
        let command = Command.sell(
            Sell(lines: [line], sale: SaleID(unchecked: "\(location.text)-\(number)"))
        )
        let written = FactPayload.encode(
            Fact(
                command: command,
                rightsEpoch: epoch,
                prices: [Money(amount: 250, currency: "EUR")]
            ),
            occurredAt: time
        )
        links.append(
            FactChain.link(
                after: links[links.count - 1],
                epoch: epoch,
                sequence: UInt64(links.count),
                kind: written.kind,
                version: written.version,
                payload: written.bytes
            )
        )
        facts.append(
            WrittenFact(
                claimedTime: time,
                kind: written.kind,
                version: written.version,
                payload: written.bytes
            )
        )
        sold[line.sku, default: 0] += line.quantity
    }

    /// Submits all facts, one submission at a time and within the node's credit.
    ///
    /// With a `pace`, one fact becomes available per interval. Without one, all facts are available from the start.
    func tell(_ client: EstoqueClient, atOnce: Int, pace: Duration?) async throws -> FactTally {
        // Start at a random phase, because stores don't sell in step.
        let begun = ContinuousClock.now + (pace ?? .zero) * Double.random(in: 0..<1)
        var tally = FactTally()
        var next = 0
        // Use a small size until the node has reported its credit.
        var size = min(16, atOnce)
        while next < facts.count {
            var end = min(next + size, facts.count)
            let madeAt = begun + (pace ?? .zero) * next
            if let pace {
                if madeAt > .now { try await Task.sleep(until: madeAt) }
                end = min(end, next + 1 + Int((.now - madeAt) / pace))
            }
            let submission = FactSubmission(
                location: location,
                epoch: epoch,
                firstSequence: UInt64(next + 1),
                previousHash: links[next],
                facts: Array(facts[next..<end])
            )
            do {
                let taken = try await client.submitFacts(submission, timeout: .seconds(60))
                size = max(1, min(atOnce, taken.value.credit))
                tally.longestLag = max(tally.longestLag, .now - madeAt)
                next = Int(taken.value.receipt.lastSequence)
                tally.submissions += 1
            } catch {
                guard [.resourceExhausted, .unavailable].contains(error.code) else { throw error }
                tally.retries += 1
                try await Task.sleep(for: error.retryDelay ?? .milliseconds(200))
            }
        }
        tally.facts = facts.count
        return tally
    }
}
