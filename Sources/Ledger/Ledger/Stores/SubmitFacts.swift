/// Reports a store's facts in order; the ledger accepts each fact exactly once.
public struct SubmitFacts: Equatable, Sendable {
    public var location: LocationID
    /// The epoch that the ledger gave the agent.
    public var epoch: UInt32
    /// The sequence number of the first fact, or of the agent's next fact if `facts` is empty.
    public var firstSequence: UInt64
    /// The chain hash of the fact that precedes `firstSequence`.
    public var previousHash: FactHash
    /// Consecutive facts, oldest first; an empty list only reports the agent's position in its chain.
    public var facts: [SubmittedFact]
    /// The log time up to which the store's facts are complete, or nil if the agent has more to send.
    ///
    /// It is the time of the last answer that the agent received before it found no further facts.
    public var completeThrough: LogTime?
    /// Whether the facts belong to an ended epoch and come from a recovered disk, in which case all are quarantined.
    public var isSalvage: Bool
    /// The oldest orders that wait for this store, which the ledger decides if `completeThrough` is set.
    ///
    /// The agent has given back its allotments of the units that they request, and hands over none that they move or
    /// cancel.
    public var reviewedOrders: [ReservationID] = []
    /// The position of the mirror in which the agent saw those orders.
    public var reviewedThrough = Position(0)
    /// The state of the store's own database, or nil to leave it as the ledger has it.
    public var sourceHealth: SourceHealth?

    /// The maximum number of orders that one submission has decided.
    public static let reviewedOrdersMax = 64

    public init(
        location: LocationID,
        epoch: UInt32,
        firstSequence: UInt64,
        previousHash: FactHash,
        facts: [SubmittedFact],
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
}

extension SubmitFacts: LedgerCommand {
    static var journalKind: JournalRow.Kind { .submitFacts }
    static var scope: CommandScope { .store }
    package var command: Command { .submitFacts(self) }
    var featureVersion: FeatureVersion {
        facts.reduce(.oldestWritten) { version, fact in
            guard case .known(let known) = fact.content else { return version }
            return max(version, known.featureVersion)
        }
    }
    var reach: Set<CommandReach>? { [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: location)) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.reviewedOrders, default: []), .init(2, \.reviewedThrough, default: Position(0)),
        .init(3, \.sourceHealth),
    ]

    func validate(_ validation: inout Validation) {
        _ = validation.fits(reviewedOrders, "reviewed_orders", max: Self.reviewedOrdersMax)
        if let sourceHealth { validation.check(sourceHealth) }
        validation.require(epoch > 0, "epoch", "must be what the ledger gave")
        validation.require(firstSequence > 0, "first_sequence", "must be 1 or more")
        let fits = validation.fits(facts, "facts", max: LedgerLimits.factsMax)
        validation.require(
            firstSequence <= UInt64.max - UInt64(LedgerLimits.factsMax),
            "first_sequence",
            "must leave room for the facts"
        )
        validation.require(
            !isSalvage || completeThrough == nil,
            "complete_through",
            "must not be given with facts that are salvaged"
        )
        guard fits else { return }
        for (index, fact) in facts.enumerated() {
            switch fact.content {
            case .known(let fact):
                for violation in fact.violations(at: location) {
                    validation.require(
                        false,
                        "facts[\(index)].\(violation.field)",
                        violation.description
                    )
                }
            case .unknown(let unread):
                validation.require(
                    unread.payload.count <= LedgerLimits.factBytesMax,
                    "facts[\(index)].payload",
                    "must have at most \(LedgerLimits.factBytesMax) bytes"
                )
            }
        }
    }
}
