/// Asks a store's agent to return allotted units the next time that it is in contact with the cluster.
public struct RecallAllotment: Equatable, Sendable {
    public var location: LocationID
    /// The units to return, with at most one line per item.
    public var lines: [ItemLine]
    public init(location: LocationID, lines: [ItemLine]) {
        self.location = location
        self.lines = lines
    }
}

extension RecallAllotment: LedgerCommand {
    static var journalKind: JournalRow.Kind { .recallAllotment }
    static var scope: CommandScope { .store }
    package var command: Command { .recallAllotment(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: location)) }

    func validate(_ validation: inout Validation) { validation.check(unique: lines) }
}
