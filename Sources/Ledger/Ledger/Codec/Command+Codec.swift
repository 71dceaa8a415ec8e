import Bytes

/// Special values for the first byte of an encoded command, which otherwise holds just the command's kind.
private enum CommandTag {
    /// The bit that is set when ``LedgerCommand/hasOptions`` is true.
    static var options: UInt8 { 0x80 }
    /// The complete tag of an `UpsertItem` that adds barcodes to an item.
    static var addingCodes: UInt8 { 0xC1 }
}

extension Command {
    /// Returns a hash of the command, which is used to detect a request id that is reused for a different command.
    public func payloadDigest() -> UInt64 {
        var bytes: [UInt8] = []
        write(to: &bytes)
        var hash = MixHash()
        hash.add(bytes.span.bytes)
        return hash.value
    }

    /// The size of the encoded command in bytes.
    package var byteCount: Int {
        var bytes: [UInt8] = []
        write(to: &bytes)
        return bytes.count
    }

    func write(to bytes: inout [UInt8]) {
        guard case .upsertItem(let edit) = self, edit.addsCodes, edit.hasOptions else {
            return accept(&bytes)
        }
        edit.numberedFields.writeAsPrefix(to: &bytes)
        bytes.append(CommandTag.addingCodes)
        edit.write(to: &bytes)
    }

    /// Decodes a command; `isNested` is true if the command is inside a batch or a fact.
    ///
    /// A nested command may not contain further commands, so no input can cause deep recursion.
    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        isNested: Bool = false
    ) throws(LedgerCodecError) -> Command {
        let fields = try NumberedFields(prefixAt: &cursor, bytes)
        let tag = try cursor.byte(bytes)
        if tag == CommandTag.addingCodes {
            var edit = try UpsertItem(&cursor, bytes, options: true)
            edit.addsCodes = true
            try edit.load(fields)
            return edit.command
        }
        guard let kind = JournalRow.Kind(rawValue: tag & ~CommandTag.options),
            let type = kind.commandType
        else { throw .unknownKind(tag) }
        switch kind {
        case .batch, .submitFacts, .replayFact, .setAccess, .setRetention, .disconnectStore:
            guard !isNested else { throw .unknownKind(tag) }
        default: break
        }
        return try type.read(&cursor, bytes, options: tag & CommandTag.options != 0, fields)
    }
}

extension LedgerCommand {
    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        options: Bool,
        _ fields: NumberedFields
    ) throws(LedgerCodecError) -> Command {
        var payload = try Self(&cursor, bytes, options: options)
        guard !options || payload.hasOptions else {
            throw .unknownKind(journalKind.rawValue | CommandTag.options)
        }
        if !fields.isEmpty { try payload.load(fields) }
        return payload.command
    }
}

extension [UInt8]: CommandVisitor {
    mutating func visit<Payload: LedgerCommand>(_ command: Payload) {
        command.numberedFields.writeAsPrefix(to: &self)
        append(Payload.journalKind.rawValue | (command.hasOptions ? CommandTag.options : 0))
        command.write(to: &self)
    }
}
