import Bytes

extension CancelTransfer {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: transfer)
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        transfer = try cursor.identifier(bytes)
        reason = try cursor.identifierIfAny(bytes)
    }
}

extension CreateTransfer {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: transfer)
        bytes.append(identifier: from)
        bytes.append(identifier: to)
        bytes.append(itemLines: lines)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        transfer = try cursor.identifier(bytes)
        from = try cursor.identifier(bytes)
        to = try cursor.identifier(bytes)
        lines = try cursor.itemLines(bytes)
        document = try cursor.identifierIfAny(bytes)
    }
}

extension ReceiveTransfer {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: transfer)
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(signed: line.ok)
            bytes.append(signed: line.rejected)
            bytes.append(signed: line.lost)
        }
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        transfer = try cursor.identifier(bytes)
        lines = try cursor.list(ofAtLeast: 5, bytes) { cursor throws(LedgerCodecError) in
            ArrivalLine(
                sku: try cursor.identifier(bytes),
                ok: try cursor.signed(bytes),
                rejected: try cursor.signed(bytes),
                lost: try cursor.signed(bytes)
            )
        }
        document = try cursor.identifierIfAny(bytes)
    }
}

extension ShipTransfer {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: transfer)
        bytes.append(itemLines: lines)
        bytes.append(identifierIfAny: document)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        transfer = try cursor.identifier(bytes)
        lines = try cursor.itemLines(bytes)
        document = try cursor.identifierIfAny(bytes)
    }
}
