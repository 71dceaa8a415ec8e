package import AgentCore
package import Ledger

extension OutboxSubmission {
    /// Returns the command that a node builds from this submission, with recomputed hashes.
    package func command(by codec: some FactCodec) -> SubmitFacts {
        var link = previousHash
        let facts = self.facts.map { row in
            link = codec.link(after: link, epoch: epoch, sequence: row.sequence, row.fact)
            let unread = UnreadFact(
                kind: row.fact.kind,
                version: row.fact.version,
                payload: row.fact.bytes
            )
            let known = codec.decode(row.fact, at: location)
            return SubmittedFact(
                hash: link,
                claimedTime: row.claimedTime,
                content: known.map { .known($0) } ?? .unknown(unread)
            )
        }
        var command = SubmitFacts(
            location: location,
            epoch: epoch,
            firstSequence: firstSequence,
            previousHash: previousHash,
            facts: facts,
            completeThrough: completeThrough
        )
        (command.reviewedOrders, command.reviewedThrough) = (reviewedOrders, reviewedThrough)
        command.sourceHealth = sourceHealth
        return command
    }
}
