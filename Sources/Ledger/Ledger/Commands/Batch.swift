/// Runs several commands atomically.
///
/// Each command sees the effects of those before it, and one refusal undoes them all. A batch is one log entry with one
/// request id, and can't contain another batch.
public struct Batch: Equatable, Sendable {
    /// The commands, in execution order.
    public var commands: [Command]
    public init(commands: [Command]) { self.commands = commands }
}

extension Batch: LedgerCommand {
    static var journalKind: JournalRow.Kind { .batch }
    static var scope: CommandScope { .batchable }
    package var command: Command { .batch(self) }
    var featureVersion: FeatureVersion { commands.map(\.featureVersion).max() ?? .oldestWritten }
    var reach: Set<CommandReach>? {
        var reach: Set<CommandReach> = []
        for command in commands {
            guard let part = command.reach else { return nil }
            reach.formUnion(part)
        }
        return reach
    }
    var namedDocuments: [Document.Name] { commands.flatMap(\.namedDocuments) }
    var journalNote: JournalNote { JournalNote() }

    /// Rejects the batch, because only a nested batch gets here; ``Validation`` checks a top-level batch itself.
    func validate(_ validation: inout Validation) {
        validation.require(false, "batch", "must not be in a batch")
    }
}
