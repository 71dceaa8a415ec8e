package import Ledger

/// Several commands as one, between messages and the ledger.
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
    /// The request's message under its name.
    package init(_ request: Request) { self.init(request.command, of: request) }

    /// The command's message under its name; without an identity when it is of a batch.
    ///
    /// Empty for a command about stores, which is only unary.
    init(_ command: Command, of request: Request?) {
        self.init()
        guard let method = CommandMethod(kind: command.kind) else { return }
        self.command = method.declaration.member?(method.message(command, of: request))
    }
}
