import Bytes

extension SetOffer {
    var hasOptions: Bool { basePrice != nil }

    func write(to bytes: inout [UInt8]) {
        values.writeValues(to: &bytes)
        bytes.append(fields.rawValue)
        bytes.append(versionIfAny: expectedVersion)
        if let basePrice { bytes.append(priceIfAny: basePrice.money) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        values = try Offer(values: &cursor, bytes)
        fields = Fields(rawValue: try cursor.byte(bytes))
        guard fields.isSubset(of: .all) else { throw .outOfRange }
        expectedVersion = try cursor.versionIfAny(bytes)
        if options { basePrice = try cursor.priceIfAny(bytes).map(BasePrice.price) ?? .nothing }
    }
}
