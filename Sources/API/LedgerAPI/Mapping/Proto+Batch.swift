package import Ledger

/// Converts an atomic batch to and from its protobuf message.
extension ProtoAtomicBatchRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> Batch {
        var commands: [Command] = []
        for (index, proto) in self.commands.prefix(LedgerLimits.batchCommandsMax + 1).enumerated() {
            reader.within("commands[\(index)].") { reader in
                guard let message = proto.message else {
                    reader.refuse("command", ViolationText.missing)
                    return
                }
                if message is ProtoAtomicBatchRequest {
                    reader.refuse("command", "must not be a batch")
                    return
                }
                if !message.requestID.isEmpty {
                    reader.refuse("request_id", ViolationText.ofTheBatch)
                }
                if !message.actor.isEmpty { reader.refuse("actor", ViolationText.ofTheBatch) }
                if message.validateOnly { reader.refuse("validate_only", ViolationText.ofTheBatch) }
                commands.append(message.command(&reader))
            }
        }
        return Batch(commands: commands)
    }

    init(_ command: Batch) {
        self.init()
        commands = command.commands.map { ProtoCommand($0, of: nil) }
    }
}

extension ProtoCommand {
    /// Wraps a request's message in the matching case of the `Command` oneof.
    package init(_ request: Request) { self.init(request.command, of: request) }

    /// Wraps a command's message in the matching case of the `Command` oneof.
    ///
    /// `request` supplies the request id and actor, and is nil inside a batch. The result is empty for a command that
    /// has only a unary method.
    init(_ command: Command, of request: Request?) {
        self.init()
        guard let method = CommandMethod(kind: command.kind) else { return }
        self.command = method.declaration.member?(method.message(command, of: request))
    }
}
