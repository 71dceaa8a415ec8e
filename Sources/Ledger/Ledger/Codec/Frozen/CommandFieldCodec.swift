import Bytes

/// Writes the fields that several commands and records share.
extension [UInt8] {
    mutating func append(itemLines lines: [ItemLine]) {
        append(count: lines.count)
        for line in lines {
            append(identifier: line.sku)
            append(signed: line.quantity)
        }
    }

    mutating func append(priceIfAny price: Money?) {
        append(bool: price != nil)
        if let price { append(money: price) }
    }

    mutating func append(signedIfAny value: Int64?) {
        append(bool: value != nil)
        if let value { append(signed: value) }
    }

    mutating func append(key: StoreRecordKey) {
        append(key.kind.rawValue)
        append(varint: key.place)
        append(varint: key.sequence)
        append(varint: UInt64(key.line))
    }

    mutating func append(settings: StoreSettings) {
        append(settings.onlineShare)
        append(bool: settings.releasesHolds)
    }
}

extension ByteCursor {
    /// Reads a count and then that many elements, each of which takes at least `elementBytes`.
    mutating func list<Element>(
        ofAtLeast elementBytes: Int,
        _ bytes: RawSpan,
        _ element: (inout ByteCursor) throws(LedgerCodecError) -> Element
    ) throws(LedgerCodecError) -> [Element] {
        let count = try count(ofAtLeast: elementBytes, bytes)
        var list: [Element] = []
        list.reserveCapacity(count)
        for _ in 0..<count { list.append(try element(&self)) }
        return list
    }

    mutating func identifiers<ID: ClientIdentifier>(
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> [ID] {
        try list(ofAtLeast: 2, bytes) { cursor throws(LedgerCodecError) in
            try cursor.identifier(bytes)
        }
    }

    mutating func itemLines(_ bytes: RawSpan) throws(LedgerCodecError) -> [ItemLine] {
        try list(ofAtLeast: 3, bytes) { cursor throws(LedgerCodecError) in
            ItemLine(sku: try cursor.identifier(bytes), quantity: try cursor.signed(bytes))
        }
    }

    mutating func priceIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> Money? {
        try bool(bytes) ? try money(bytes) : nil
    }

    mutating func signedIfAny(_ bytes: RawSpan) throws(LedgerCodecError) -> Int64? {
        try bool(bytes) ? try signed(bytes) : nil
    }

    mutating func recordKey(_ bytes: RawSpan) throws(LedgerCodecError) -> StoreRecordKey {
        StoreRecordKey(
            kind: try enumeration(bytes),
            place: try varint(bytes),
            sequence: try varint(bytes),
            line: try narrow(bytes)
        )
    }

    mutating func settings(_ bytes: RawSpan) throws(LedgerCodecError) -> StoreSettings {
        StoreSettings(onlineShare: try byte(bytes), releasesHolds: try bool(bytes))
    }
}
