import Bytes

extension Confirm {
    var hasOptions: Bool { recipient != nil }

    func write(to bytes: inout [UInt8]) {
        if !expectedPrices.isEmpty {
            bytes.appendExtensionMark()
            bytes.append(linePrices: expectedPrices)
        }
        bytes.append(identifier: reservation)
        bytes.append(identifierIfAny: order)
        if let recipient { bytes.append(recipient: recipient) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        let isExtended = try cursor.skipExtensionMark(bytes)
        expectedPrices = isExtended ? try cursor.linePrices(bytes) : []
        guard isExtended != expectedPrices.isEmpty else { throw .notCanonical }
        reservation = try cursor.identifier(bytes)
        order = try cursor.identifierIfAny(bytes)
        recipient = options ? try cursor.recipient(bytes) : nil
    }
}

extension Extend {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(varint: ttl.rawValue)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        ttl = Milliseconds(try cursor.varint(bytes))
    }
}

extension Fulfill {
    var hasOptions: Bool { releasesRest }

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(stockLines: lines)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        lines = try cursor.stockLines(bytes)
        releasesRest = options
    }
}

extension Release {
    var hasOptions: Bool { ifOverdue }

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(stockLines: lines)
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        lines = try cursor.stockLines(bytes)
        reason = try cursor.identifierIfAny(bytes)
        ifOverdue = options
    }
}

extension Reserve {
    var hasOptions: Bool { online || placement != .whole || !unplaced.isEmpty }

    func write(to bytes: inout [UInt8]) {
        // Capture only the fields that are used, or the closures would copy the whole command.
        bytes.append(addingCapacity: FieldBytes.identifier + FieldBytes.owner) {
            [reservation, owner] in
            $0.append(identifier: reservation)
            $0.append(owner: owner)
        }
        bytes.append(stockLines: lines)
        bytes.append(addingCapacity: FieldBytes.varint + FieldBytes.identifier) {
            [ttl, replaces] in
            $0.append(varint: ttl.rawValue)
            $0.append(identifierIfAny: replaces)
        }
        guard hasOptions else { return }
        bytes.append(bool: online)
        bytes.append(placement.rawValue)
        bytes.append(itemLines: unplaced)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        owner = try cursor.owner(bytes)
        lines = try cursor.stockLines(bytes)
        ttl = Milliseconds(try cursor.varint(bytes))
        replaces = try cursor.identifierIfAny(bytes)
        online = options ? try cursor.bool(bytes) : false
        placement = options ? try cursor.enumeration(bytes) : .whole
        unplaced = options ? try cursor.itemLines(bytes) : []
        guard hasOptions == options else { throw .notCanonical }
    }
}
