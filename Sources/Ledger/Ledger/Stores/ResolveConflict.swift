/// Closes a conflict according to a person's decision.
public struct ResolveConflict: Equatable, Sendable {
    /// The ways in which a person can resolve a conflict.
    public enum Decision: UInt8, Sendable {
        /// Closes the conflict and leaves the ledger's stock and prices unchanged.
        case dismiss = 1
        /// Books the conflict's pending units unless a later count includes them, or adopts the store's price.
        case apply = 2
    }

    public var conflict: StoreRecordKey
    public var decision: Decision
    /// The reason code for the journal.
    public var reason: Reference?
    public init(conflict: StoreRecordKey, decision: Decision, reason: Reference?) {
        self.conflict = conflict
        self.decision = decision
        self.reason = reason
    }
}

extension ResolveConflict: LedgerCommand {
    static var journalKind: JournalRow.Kind { .resolveConflict }
    static var scope: CommandScope { .alone }
    package var command: Command { .resolveConflict(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote {
        JournalNote(reason: reason, document: Reference(unchecked: conflict.description))
    }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand | move.unavailable != 0
    }

    func validate(_ validation: inout Validation) {
        validation.require(conflict.isConflict, "conflict", "must name a conflict")
    }
}
