import Bytes

/// The values of the prefix byte with which each encoded identifier starts.
///
/// ```
/// 0           no identifier (only where it is optional)
/// 1…64        that many bytes of text follow
/// 65          a lower-case UUID follows, packed into 16 bytes
/// 254         no identifier yet: the record starts with numbered fields
/// 255         no identifier yet: the record starts with fields that feature version 9 added
/// ```
/// Most request and reservation ids are UUIDs, and packing them halves the size of a journal row.
private enum IdentifierForm {
    static let missing: UInt8 = 0
    static let lengthMax: UInt8 = 64
    static let packedUUID: UInt8 = 65
    static let extensionMark: UInt8 = 255
}

extension OutputSpan<UInt8> {
    mutating func append(identifier: some ClientIdentifier) {
        if let uuid = identifier.uuid {
            append(IdentifierForm.packedUUID)
            append(fixed64: uuid.high)
            append(fixed64: uuid.low)
        } else {
            append(identifierText: identifier.text)
        }
    }

    private mutating func append(identifierText text: String) {
        let count = text.utf8.count
        precondition(
            (1...Int(IdentifierForm.lengthMax)).contains(count),
            "an identifier has 1 to 64 bytes"
        )
        append(UInt8(count))
        append(units: text)
    }

    mutating func append(identifierIfAny identifier: (some ClientIdentifier)?) {
        if let identifier {
            append(identifier: identifier)
        } else {
            append(IdentifierForm.missing)
        }
    }
}

extension [UInt8] {
    /// Announces added fields in front of a record's first identifier, for a record that has no free flag.
    mutating func appendExtensionMark() { append(IdentifierForm.extensionMark) }

    mutating func append(identifiers: [some ClientIdentifier]) {
        append(count: identifiers.count)
        for identifier in identifiers { append(identifier: identifier) }
    }

    mutating func append(identifier: some ClientIdentifier) {
        append(addingCapacity: FieldBytes.identifier) { $0.append(identifier: identifier) }
    }

    mutating func append(identifierIfAny identifier: (some ClientIdentifier)?) {
        if let identifier { append(identifier: identifier) } else { append(IdentifierForm.missing) }
    }
}

extension ByteCursor {
    /// Advances past the byte that `appendExtensionMark` wrote, and returns false if the next byte is another.
    mutating func skipExtensionMark(_ bytes: RawSpan) throws(LedgerCodecError) -> Bool {
        var ahead = self
        guard try ahead.byte(bytes) == IdentifierForm.extensionMark else { return false }
        self = ahead
        return true
    }

    mutating func identifier<Identifier: ClientIdentifier>(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Identifier {
        guard let identifier: Identifier = try identifierIfAny(bytes) else { throw .badText }
        return identifier
    }

    mutating func identifierIfAny<Identifier: ClientIdentifier>(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Identifier? {
        let form = try byte(bytes)
        switch form {
        case IdentifierForm.missing:
            return nil
        case 1...IdentifierForm.lengthMax:
            let start = try skip(Int(form), bytes)
            let text = try bytes.extracting(start..<offset).withUnsafeBytes {
                text throws(LedgerCodecError) in
                guard Identifier.storedRule.accepts(text) else { throw .badText }
                guard PackedUUID(text) == nil else { throw .notCanonical }
                return String(text)
            }
            return Identifier(unchecked: text)
        case IdentifierForm.packedUUID:
            let high = try fixed64(bytes)
            let low = try fixed64(bytes)
            return Identifier(uuid: PackedUUID(high: high, low: low))
        default:
            throw .unknownKind(form)
        }
    }
}
