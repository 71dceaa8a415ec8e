import Foundation
import Ledger

/// Converts a submission of facts.
///
/// The receiving node recomputes each hash and decodes the payloads that it can.
extension ProtoSubmitFactsRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SubmitFacts {
        let location: LocationID = reader.identifier(locationID, "location_id")
        let first = reader.hash(previousHash, "previous_hash")
        let facts = submittedFacts(at: location, after: first, &reader)
        var command = SubmitFacts(
            location: location,
            epoch: epoch,
            firstSequence: firstSequence,
            previousHash: first,
            facts: facts,
            completeThrough: hasCompleteThroughUs
                ? LogTime(microseconds: completeThroughUs) : nil,
            isSalvage: isSalvage
        )
        command.reviewedOrders = reviewedOrders.map { reader.identifier($0, "reviewed_orders") }
        command.reviewedThrough = Position(reviewedThrough)
        if hasSourceHealth { command.sourceHealth = SourceHealth(sourceHealth) }
        return command
    }

    /// Hashes and decodes each fact.
    ///
    /// Records a violation and returns no facts if there are too many, or too many bytes.
    private func submittedFacts(
        at location: LocationID,
        after first: FactHash,
        _ reader: inout FieldReader
    ) -> [SubmittedFact] {
        guard facts.count <= LedgerLimits.factsMax else {
            reader.refuse("facts", "must be at most \(LedgerLimits.factsMax)")
            return []
        }
        guard payloadBytes <= APILimits.factBytesPerSubmissionMax else {
            reader.refuse(
                "facts",
                "must have at most \(APILimits.factBytesPerSubmissionMax) bytes of payloads in total"
            )
            return []
        }
        var link = first
        var submitted: [SubmittedFact] = []
        submitted.reserveCapacity(facts.count)
        for (index, fact) in facts.enumerated() {
            let payload = [UInt8](fact.payload)
            link = FactChain.link(
                after: link,
                epoch: epoch,
                // The addition may wrap, because validation later rejects a sequence number that overflows.
                sequence: firstSequence &+ UInt64(index),
                kind: fact.kind,
                version: fact.version,
                payload: payload
            )
            let content = FactPayload.decode(
                kind: fact.kind,
                version: fact.version,
                bytes: payload,
                at: location
            )
            submitted.append(
                SubmittedFact(
                    hash: link,
                    claimedTime: LogTime(microseconds: fact.claimedTimeUs),
                    content: content
                )
            )
        }
        return submitted
    }

    private var payloadBytes: Int { facts.reduce(0) { $0 + $1.payload.count } }

    init(_ command: SubmitFacts) {
        self.init()
        locationID = command.location.text
        epoch = command.epoch
        firstSequence = command.firstSequence
        previousHash = Data(command.previousHash.bytes)
        facts = command.facts.map(ProtoSubmittedFact.init)
        if let time = command.completeThrough { completeThroughUs = time.microseconds }
        isSalvage = command.isSalvage
        reviewedOrders = command.reviewedOrders.map(\.text)
        reviewedThrough = command.reviewedThrough.rawValue
        if let health = command.sourceHealth { sourceHealth = ProtoSourceHealth(health) }
    }
}

extension ProtoSubmittedFact {
    init(_ fact: SubmittedFact) {
        self.init()
        claimedTimeUs = fact.claimedTime.microseconds
        let content = fact.content.written
        kind = content.kind
        version = content.version
        payload = Data(content.bytes)
    }
}

extension SubmittedFact.Content {
    /// The fact's wire form: a known fact is encoded again, and an unknown one keeps its original bytes.
    package var written: (kind: UInt32, version: UInt32, bytes: [UInt8]) {
        switch self {
        case .known(let fact): FactPayload.encode(fact)
        case .unknown(let unread): (unread.kind, unread.version, unread.payload)
        }
    }
}
