/// Books a quarantined fact that has become readable, or discards it.
public struct ReplayFact: Equatable, Sendable {
    public var mark: FactMark
    /// The chain hash of the quarantined fact.
    public var hash: FactHash
    /// The fact as decoded by the node that received this command, or nil to discard the fact.
    public var fact: Fact?
    /// The reason code for the journal.
    public var reason: Reference?
    public init(mark: FactMark, hash: FactHash, fact: Fact?, reason: Reference?) {
        self.mark = mark
        self.hash = hash
        self.fact = fact
        self.reason = reason
    }
}

extension ReplayFact: LedgerCommand {
    static var journalKind: JournalRow.Kind { .replayFact }
    static var scope: CommandScope { .store }
    package var command: Command { .replayFact(self) }
    var featureVersion: FeatureVersion { fact?.featureVersion ?? .oldestWritten }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote {
        JournalNote(reason: reason, document: Reference(to: mark.location))
    }

    func validate(_ validation: inout Validation) {
        for violation in fact?.violations(at: mark.location) ?? [] {
            validation.require(false, "fact.\(violation.field)", violation.description)
        }
    }
}
