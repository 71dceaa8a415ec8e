import Bytes

/// A person's word on a conflict.
public struct ResolveConflict: Equatable, Sendable {
    /// What is done with what waits.
    public enum Decision: UInt8, Sendable {
        /// Nothing: what the ledger has, stands.
        case dismiss = 1
        /// The units are booked, or the store's price is taken.
        case apply = 2
    }

    public var conflict: StoreRecordKey
    /// What is done.
    public var decision: Decision
    /// Why.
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
    var featureVersion: FeatureVersion { .first }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote {
        JournalNote(reason: reason, document: Reference(unchecked: conflict.description))
    }

    static func allows(_ move: Movement) -> Bool { Adjust.allows(move) }

    func validate(_ validation: inout Validation) {
        validation.require(conflict.isConflict, "conflict", "must name a conflict")
    }

    func write(to bytes: inout [UInt8]) {
        bytes.append(key: conflict)
        bytes.append(decision.rawValue)
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        conflict = try cursor.recordKey(bytes)
        decision = try cursor.enumeration(bytes)
        reason = try cursor.identifierIfAny(bytes)
    }
}
