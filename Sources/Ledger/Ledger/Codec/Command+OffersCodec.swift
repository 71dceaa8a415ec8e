import Bytes

extension SetOffer {
    func write(to bytes: inout [UInt8]) {
        values.writeValues(to: &bytes)
        bytes.append(fields.rawValue)
        bytes.append(versionIfAny: expectedVersion)
        if let basePrice { bytes.append(priceIfAny: basePrice.money) }
    }

    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan,
        options: Bool
    ) throws(LedgerCodecError) -> SetOffer {
        var edit = SetOffer(values: try Offer(values: &cursor, bytes))
        edit.fields = try cursor.mask(bytes, all: .all)
        edit.expectedVersion = try cursor.versionIfAny(bytes)
        if options { edit.basePrice = try cursor.basePrice(bytes) }
        return edit
    }
}

extension SetStockPolicy {
    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(identifier: location)
        bytes.append(signedIfAny: safetyStock)
        bytes.append(signedIfAny: backorderLimit)
        bytes.append(versionIfAny: expectedVersion)
    }

    static func read(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> SetStockPolicy {
        SetStockPolicy(
            sku: try cursor.identifier(bytes),
            location: try cursor.identifier(bytes),
            safetyStock: try cursor.signedIfAny(bytes),
            backorderLimit: try cursor.signedIfAny(bytes),
            expectedVersion: try cursor.versionIfAny(bytes)
        )
    }
}

extension [UInt8] {
    mutating func append(priceIfAny price: Money?) {
        append(bool: price != nil)
        guard let price else { return }
        append(signed: price.amount)
        append(text: price.currency)
    }

    fileprivate mutating func append(signedIfAny value: Int64?) {
        append(bool: value != nil)
        if let value { append(signed: value) }
    }
}

extension ByteCursor {
    fileprivate mutating func basePrice(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> SetOffer.BasePrice {
        guard let price = try priceIfAny(bytes) else { return .nothing }
        return .price(price)
    }

    mutating func priceIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> Money? {
        guard try bool(bytes) else { return nil }
        return Money(amount: try signed(bytes), currency: try text(bytes))
    }

    fileprivate mutating func signedIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> Int64? {
        try bool(bytes) ? try signed(bytes) : nil
    }

    /// A byte in which only known bits may be set.
    fileprivate mutating func mask<Fields: OptionSet>(
        _ bytes: RawSpan,
        all: Fields
    ) throws(LedgerCodecError) -> Fields where Fields.RawValue == UInt8 {
        let raw = try byte(bytes)
        guard raw & ~all.rawValue == 0 else { throw .outOfRange }
        return Fields(rawValue: raw)
    }

}
