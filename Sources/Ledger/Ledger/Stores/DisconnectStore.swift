/// Records that a store's agent has stopped answering.
///
/// The agent counts as connected again as soon as it reports that it has sent all its facts.
public struct DisconnectStore: Equatable, Sendable {
    package var location: LocationID
    /// The version that the agent's record had when the agent timed out.
    ///
    /// The command is refused if the version has changed since.
    package var expectedVersion: UInt64
    /// The time up to which all of the store's sales are in the ledger.
    ///
    /// Nodes learn this time from the agent's heartbeats, which aren't written to the log.
    package var knownThrough: LogTime

    package init(location: LocationID, expectedVersion: UInt64, knownThrough: LogTime) {
        self.location = location
        self.expectedVersion = expectedVersion
        self.knownThrough = knownThrough
    }
}

extension DisconnectStore: LedgerCommand {
    static var journalKind: JournalRow.Kind { .disconnectStore }
    static var scope: CommandScope { .store }
    package var command: Command { .disconnectStore(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: location)) }

    func validate(_ validation: inout Validation) {}
}
