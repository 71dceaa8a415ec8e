import Bytes

/// The first byte of a command is its kind, with these additions.
private enum CommandTag {
    /// Set when ``LedgerCommand/hasOptions`` is.
    static var options: UInt8 { 0x80 }
    /// The whole tag of an edit that adds codes to an item.
    static var addingCodes: UInt8 { 0xC1 }
}

extension Command {
    /// The digest by which a request id used for two different commands is noticed.
    public func payloadDigest() -> UInt64 {
        var bytes: [UInt8] = []
        write(to: &bytes)
        var hash = MixHash()
        hash.add(bytes.span.bytes)
        return hash.value
    }

    /// How many bytes it has in the log.
    package var byteCount: Int {
        var bytes: [UInt8] = []
        write(to: &bytes)
        return bytes.count
    }

    func write(to bytes: inout [UInt8]) {
        guard case .upsertItem(let edit) = self, edit.addsCodes, edit.hasOptions else {
            return accept(&bytes)
        }
        bytes.append(CommandTag.addingCodes)
        edit.write(to: &bytes)
    }

    /// Reads a command, which is nested if it is part of a batch or a fact.
    ///
    /// Commands that contain others are rejected when nested, so no input can make this recurse further.
    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        isNested: Bool = false
    ) throws(LedgerCodecError) -> Command {
        let tag = try cursor.byte(bytes)
        if tag == CommandTag.addingCodes {
            var edit = try UpsertItem(&cursor, bytes, options: true)
            edit.addsCodes = true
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
        return try type.read(&cursor, bytes, options: tag & CommandTag.options != 0)
    }
}

extension LedgerCommand {
    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        options: Bool
    ) throws(LedgerCodecError) -> Command {
        let payload = try Self(&cursor, bytes, options: options)
        guard !options || payload.hasOptions else {
            throw .unknownKind(journalKind.rawValue | CommandTag.options)
        }
        return payload.command
    }
}

extension [UInt8]: CommandVisitor {
    mutating func visit<Payload: LedgerCommand>(_ command: Payload) {
        append(Payload.journalKind.rawValue | (command.hasOptions ? CommandTag.options : 0))
        command.write(to: &self)
    }
}
