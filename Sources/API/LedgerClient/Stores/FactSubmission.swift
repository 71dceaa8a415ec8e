public import Ledger

/// A fact in the encoded form in which its agent stored it.
public struct WrittenFact: Equatable, Sendable {
    /// The time at which the fact happened, by the agent's clock.
    public var claimedTime: LogTime
    /// The number of the fact's kind of command, such as a sale or a receipt.
    public var kind: UInt32
    /// The version of the payload's format.
    public var version: UInt32
    /// The encoded fact, which is sent unchanged because the hash chain covers these bytes.
    public var payload: [UInt8]

    /// Wraps a payload that is already encoded as `stores.proto` describes.
    public init(claimedTime: LogTime, kind: UInt32, version: UInt32, payload: [UInt8]) {
        self.claimedTime = claimedTime
        self.kind = kind
        self.version = version
        self.payload = payload
    }
}

/// A run of consecutive facts from a store's hash chain.
public struct FactSubmission: Equatable, Sendable {
    /// The store.
    public var location: LocationID
    /// The agent's epoch, which the ledger assigned at registration.
    public var epoch: UInt32
    /// The sequence number of the first fact, or of the next fact to come if `facts` is empty.
    public var firstSequence: UInt64
    /// The hash of the fact that precedes the first one.
    public var previousHash: FactHash
    /// The facts in order; an empty list makes the submission a heartbeat.
    public var facts: [WrittenFact]
    /// The log time up to which the store has reported everything; set only if no further facts are waiting.
    ///
    /// It is the time of the last answer that the agent received before it checked for waiting facts.
    public var completeThrough: LogTime?
    /// Whether the facts belong to an ended epoch, and were recovered from a disk that was thought lost.
    public var isSalvage: Bool
    /// The oldest orders that wait for this store; see ``SubmitFacts/reviewedOrders``.
    public var reviewedOrders: [ReservationID] = []
    /// The position of the mirror in which the agent saw those orders.
    public var reviewedThrough = Position(0)
    /// What the store's connector says about its source; nil leaves the ledger's record unchanged.
    public var sourceHealth: SourceHealth?

    /// Creates a submission, whose facts must have consecutive sequence numbers.
    public init(
        location: LocationID,
        epoch: UInt32,
        firstSequence: UInt64,
        previousHash: FactHash,
        facts: [WrittenFact],
        completeThrough: LogTime? = nil,
        isSalvage: Bool = false
    ) {
        self.location = location
        self.epoch = epoch
        self.firstSequence = firstSequence
        self.previousHash = previousHash
        self.facts = facts
        self.completeThrough = completeThrough
        self.isSalvage = isSalvage
    }

    /// The submission as a command, with placeholder hashes because the node computes the real ones.
    var command: SubmitFacts {
        var command = SubmitFacts(
            location: location,
            epoch: epoch,
            firstSequence: firstSequence,
            previousHash: previousHash,
            facts: facts.map { fact in
                SubmittedFact(
                    hash: .start,
                    claimedTime: fact.claimedTime,
                    content: .unknown(
                        UnreadFact(kind: fact.kind, version: fact.version, payload: fact.payload)
                    )
                )
            },
            completeThrough: completeThrough,
            isSalvage: isSalvage
        )
        (command.reviewedOrders, command.reviewedThrough) = (reviewedOrders, reviewedThrough)
        command.sourceHealth = sourceHealth
        return command
    }
}

/// The cluster's reply to a submission of facts.
public struct FactsTaken: Equatable, Sendable {
    /// The ledger's answer.
    public var receipt: FactsReceipt
    /// The number of facts that the store may have in flight from now on.
    public var credit: Int
}
