import AgentCore
package import Ledger
package import LedgerClient
import SQLiteSupport

/// Sends the unacknowledged facts of a replaced database to the ledger, which quarantines them for a person to review.
package struct Salvage: Sendable {
    package struct Report: Equatable, Sendable {
        /// The epoch of the old database.
        package var epoch: UInt32
        /// The number of facts submitted, including any that the ledger already had.
        package var submittedCount: UInt64
        /// The sequence of the old database's last fact.
        package var last: UInt64
    }

    private let directory: AgentDirectory
    private let location: LocationID

    package init(_ directory: AgentDirectory, of location: LocationID) {
        self.directory = directory
        self.location = location
    }

    /// Submits every unacknowledged fact, using the operator's client.
    ///
    /// Facts that the ledger already has are ignored there. Throws if the disk fails or the ledger refuses.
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
                throw DatabaseError(.corrupt, "the hash chain is broken after fact \(sequence)")
            }
            let submission = FactSubmission(
                location: location,
                epoch: first.epoch,
                firstSequence: first.sequence,
                previousHash: first.previous,
                facts: facts.map(\.written),
                isSalvage: true
            )
            _ = try await client.submitFacts(submission)
            report.submittedCount += UInt64(facts.count)
            sequence = last.sequence
            previous = last.hash
        }
        return report
    }
}
