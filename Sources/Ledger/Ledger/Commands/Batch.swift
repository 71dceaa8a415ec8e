import Bytes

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
    var featureVersion: FeatureVersion { commands.map(\.featureVersion).max() ?? .first }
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

    func write(to bytes: inout [UInt8]) {
        bytes.append(count: commands.count)
        for command in commands { command.write(to: &bytes) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        let count = try cursor.count(ofAtLeast: 2, bytes)
        commands = []
        commands.reserveCapacity(min(count, LedgerLimits.batchCommandsMax))
        for _ in 0..<count { commands.append(try Command.read(&cursor, bytes, isNested: true)) }
    }
}
