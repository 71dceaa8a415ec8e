package import Ledger

/// A fact as the agent stores and sends it, with its hashes in the store's chain.
///
/// The payload never changes once it may have been sent. The epoch and the hashes change if a new epoch begins before the fact is acknowledged.
package struct OutboxRow: Equatable, Sendable {
    /// The fact's number, counted from 1 without a gap.
    package var sequence: UInt64
    /// The epoch in which the hash was computed.
    package var epoch: UInt32
    /// The chain's hash before this fact.
    package var previous: FactHash
    /// The chain's hash including this fact.
    package var hash: FactHash
    package var fact: EncodedFact
    /// The time of the fact by the agent's wall clock.
    package var claimedTime: LogTime
    /// The till's request and its answer, or nil if the agent created the fact itself.
    package var till: AnsweredTill?

    package init(
        sequence: UInt64,
        epoch: UInt32,
        previous: FactHash,
        hash: FactHash,
        fact: EncodedFact,
        claimedTime: LogTime,
        till: AnsweredTill?
    ) {
        self.sequence = sequence
        self.epoch = epoch
        self.previous = previous
        self.hash = hash
        self.fact = fact
        self.claimedTime = claimedTime
        self.till = till
    }
}

/// A till's request with its answer, so that the same request gets the same answer.
package struct AnsweredTill: Equatable, Sendable {
    package var request: RequestID
    /// A hash of the request's content, which detects an id that is reused for another request.
    package var digest: UInt64
    package var answer: TillAnswer

    package init(request: RequestID, digest: UInt64, answer: TillAnswer) {
        self.request = request
        self.digest = digest
        self.answer = answer
    }

    /// The receipt, if the request succeeded.
    var receipt: TillReceipt? { if case .done(let receipt) = answer { receipt } else { nil } }
}

/// The bytes of a fact.
package struct EncodedFact: Equatable, Sendable {
    /// The number that identifies the kind of fact.
    package var kind: UInt32
    /// The version of the payload's format.
    package var version: UInt32
    package var bytes: [UInt8]

    package init(kind: UInt32, version: UInt32, bytes: [UInt8]) {
        self.kind = kind
        self.version = version
        self.bytes = bytes
    }
}

/// Encodes and hashes facts, with the same results on every machine.
package protocol FactCodec: Sendable {
    /// Encodes a fact together with its time by the agent's clock.
    ///
    /// The time gives otherwise identical facts different hashes, so a cloned database is detected at its first fact.
    func encode(_ fact: Fact, occurredAt time: LogTime) -> EncodedFact
    /// Decodes a fact, or returns nil if this release can't read it.
    func decode(_ encoded: EncodedFact, at location: LocationID) -> Fact?
    /// Returns the chain's hash after appending a fact.
    func link(
        after previous: FactHash,
        epoch: UInt32,
        sequence: UInt64,
        _ encoded: EncodedFact
    ) -> FactHash
}
