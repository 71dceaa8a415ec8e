import Bytes

/// Several commands as one: each sees what those before it did, and a refusal undoes all of them.
///
/// It is one entry of the log under one request id. No batch is in a batch.
public struct Batch: Equatable, Sendable {
    /// In the order in which they are executed.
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

    /// Only a nested batch comes here, since ``Validation`` checks the outer one with its request.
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
