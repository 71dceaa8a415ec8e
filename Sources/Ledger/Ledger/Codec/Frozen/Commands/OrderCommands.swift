import Bytes

extension BookPaidOrder {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: source)
        bytes.append(identifier: number)
        bytes.append(count: lines.count)
        for line in lines {
            bytes.append(identifier: line.sku)
            bytes.append(identifier: line.location)
            bytes.append(signed: line.quantity)
            bytes.append(money: line.price)
        }
        bytes.append(identifier: storedPayment)
        bytes.append(bool: recipient != nil)
        if let recipient { bytes.append(recipient: recipient) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        source = try cursor.identifier(bytes)
        number = try cursor.identifier(bytes)
        lines = try cursor.list(ofAtLeast: 7, bytes) { cursor throws(LedgerCodecError) in
            OrderLine(
                sku: try cursor.identifier(bytes),
                location: try cursor.identifier(bytes),
                quantity: try cursor.signed(bytes),
                price: try cursor.money(bytes)
            )
        }
        storedPayment = try cursor.identifier(bytes)
        recipient = try cursor.bool(bytes) ? try cursor.recipient(bytes) : nil
    }
}

extension EraseRecipients {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifiers: orders)
        bytes.append(identifierIfAny: reason)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        orders = try cursor.identifiers(bytes)
        reason = try cursor.identifierIfAny(bytes)
    }
}

extension MarkPaid {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(identifier: payment)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        payment = try cursor.identifier(bytes)
    }
}

extension SetOrderPolicy {
    func write(to bytes: inout [UInt8]) {
        bytes.append(varint: UInt64(unpaidMinutes))
        bytes.append(varint: UInt64(recipientDays))
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        unpaidMinutes = try cursor.narrow(bytes)
        recipientDays = try cursor.narrow(bytes)
    }
}
