import Bytes

extension [UInt8] {
    mutating func append(payment: Payment) {
        payment.numberedFields.writeAsPrefix(to: &self)
        append(identifier: payment.receipt)
        append(text: payment.currency)
        append(parts: payment.tenders)
        append(signed: payment.change)
        append(parts: payment.discounts)
    }

    private mutating func append(parts: [Payment.Part]) {
        append(count: parts.count)
        for part in parts {
            append(identifier: part.label)
            append(signed: part.amount)
        }
    }
}

extension ByteCursor {
    mutating func payment(_ bytes: RawSpan) throws(LedgerCodecError) -> Payment {
        let fields = try NumberedFields(prefixAt: &self, bytes)
        var payment = Payment(
            receipt: try identifier(bytes),
            currency: try text(bytes),
            tenders: try parts(bytes),
            change: try signed(bytes),
            discounts: try parts(bytes)
        )
        try payment.load(fields)
        return payment
    }

    private mutating func parts(_ bytes: RawSpan) throws(LedgerCodecError) -> [Payment.Part] {
        try list(ofAtLeast: 3, bytes) { cursor throws(LedgerCodecError) in
            Payment.Part(label: try cursor.identifier(bytes), amount: try cursor.signed(bytes))
        }
    }
}

extension Payment: LedgerRecord {
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(Self.newestFormat)
        bytes.append(payment: self)
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Payment {
        var cursor = try ByteCursor(Self.self, bytes)
        let payment = try cursor.payment(bytes)
        try cursor.expectEnd(bytes)
        return payment
    }
}
