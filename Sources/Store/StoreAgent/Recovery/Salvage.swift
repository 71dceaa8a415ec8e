import AgentCore
package import Ledger
package import LedgerClient
import SQLiteSupport

/// Tells the ledger what an old disk has beyond what was taken in of its epoch; it is put aside there, for a
/// person to look at.
package struct Salvage: Sendable {
    package struct Report: Equatable, Sendable {
        /// The old epoch.
        package var epoch: UInt32
        /// Facts that were told now, or had been before.
        package var submittedCount: UInt64
        /// The last one of the old chain.
        package var last: UInt64
    }

    private let directory: AgentDirectory
    private let location: LocationID

    /// Of an old directory of a store.
    package init(_ directory: AgentDirectory, of location: LocationID) {
        self.directory = directory
        self.location = location
    }

    /// Tells everything that isn't known to have been acknowledged; what was is told again in vain.
    ///
    /// - Parameter client: Speaks for whoever does it.
    /// - Returns: What came of it.
    /// - Throws: What is wrong with the disk, or why the ledger said no.
    package func run(_ client: EstoqueClient) async throws -> Report {
        let held = try directory.takeExisting()
        defer { held.release() }
        let rows = try held.open(location, checksIntegrity: false)
        let head = try rows.head()
        var report = Report(epoch: head.epoch, submittedCount: 0, last: head.sequence)
        var sequence = head.acknowledged
        var previous = head.acknowledgedHash
        while sequence < head.sequence {
            let facts = AgentSettings().sendable(
                try rows.facts(after: sequence, limit: LedgerLimits.factsMax)
            )
            guard let first = facts.first, let last = facts.last, first.previous == previous else {
                throw DatabaseError(.corrupt, "the chain breaks behind fact \(sequence)")
            }
            _ = try await client.submitFacts(submission(facts, first))
            report.submittedCount += UInt64(facts.count)
            sequence = last.sequence
            previous = last.hash
        }
        return report
    }

    private func submission(_ facts: [OutboxRow], _ first: OutboxRow) -> FactSubmission {
        FactSubmission(
            location: location,
            epoch: first.epoch,
            firstSequence: first.sequence,
            previousHash: first.previous,
            facts: facts.map { row in
                WrittenFact(
                    claimedTime: row.claimedTime,
                    kind: row.fact.kind,
                    version: row.fact.version,
                    payload: row.fact.bytes
                )
            },
            isSalvage: true
        )
    }
}
