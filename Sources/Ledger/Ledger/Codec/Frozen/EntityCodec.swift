import Bytes

/// Encodes items, locations and their edits according to their lists of fields.
///
/// "Later" fields are those that were added after the first feature version.
/// ```
/// record 1   identifier, original fields, version
/// record 2   the same, then the later fields
/// edit       identifier, original fields, expected version; with options a mask, or: 0, mask, later fields
/// later      a bit mask of the later fields that have a value, then those values
/// ```
/// A mask is a varint, so the first seven fields take one byte.
extension Entity {
    fileprivate var laterBits: UInt16 {
        guard mayHaveLaterFields else { return 0 }
        return Self.fields.reduce(0) { $1.isLater && $1.isPresent(in: self) ? $0 | $1.bit : $0 }
    }

    fileprivate func writeFirst(to bytes: inout [UInt8]) {
        bytes.append(identifier: identity)
        for field in Self.fields where !field.isLater { write(field, to: &bytes) }
    }

    fileprivate func writeLater(_ bits: UInt16, to bytes: inout [UInt8]) {
        bytes.append(varint: UInt64(bits))
        for field in Self.fields where bits & field.bit != 0 { write(field, to: &bytes) }
    }

    fileprivate init(first cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(blank: try cursor.identifier(bytes))
        for field in Self.fields where !field.isLater { try read(field, &cursor, bytes) }
    }

    fileprivate mutating func readLater(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) {
        let bits = try Self.bits(&cursor, bytes)
        for field in Self.fields where bits & field.bit != 0 { try read(field, &cursor, bytes) }
        guard bits != 0, bits == laterBits else { throw .notCanonical }
    }

    fileprivate static func bits(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> UInt16 {
        let bits: UInt16 = try cursor.narrow(bytes)
        guard fields.reduce(bits, { $0 & ~$1.bit }) == 0 else { throw .outOfRange }
        return bits
    }
}

extension Offer {
    /// Encodes the offer without its version.
    ///
    /// Adding a field requires a new format for both the record and the `SetOffer` command.
    func writeValues(to bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(identifier: location)
        for field in Self.fields { write(field, to: &bytes) }
    }

    init(values cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(blank: try cursor.identifier(bytes), at: try cursor.identifier(bytes))
        for field in Self.fields { try read(field, &cursor, bytes) }
    }
}

extension FieldOwner {
    fileprivate func write(_ field: Field<Self>, to bytes: inout [UInt8]) {
        switch field.shape {
        case .text(let path): bytes.append(text: self[path])
        case .codes(let path):
            bytes.append(count: self[path].count)
            for code in self[path] { bytes.append(text: code) }
        case .attributes(let path), .options(let path): bytes.append(attributes: self[path])
        case .price(let path): bytes.append(money: self[path])
        case .ownPrice(let path): bytes.append(priceIfAny: self[path])
        case .number(let path): bytes.append(signed: Int64(self[path]))
        case .flag(let path): bytes.append(bool: self[path])
        case .choice(let path, _): bytes.append(self[path])
        }
    }

    fileprivate mutating func read(
        _ field: Field<Self>,
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) {
        switch field.shape {
        case .text(let path): self[path] = try cursor.text(bytes)
        case .codes(let path):
            self[path] = try cursor.list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
                try cursor.text(bytes)
            }
        case .attributes(let path), .options(let path): self[path] = try cursor.attributes(bytes)
        case .price(let path): self[path] = try cursor.money(bytes)
        case .ownPrice(let path): self[path] = try cursor.priceIfAny(bytes)
        case .number(let path): self[path] = try cursor.signed32(bytes)
        case .flag(let path): self[path] = try cursor.bool(bytes)
        case .choice(let path, let words):
            let number = try cursor.byte(bytes)
            guard (1...words.count).contains(Int(number)) else { throw .unknownKind(number) }
            self[path] = number
        }
    }
}

extension Entity where Self: LedgerRecord {
    fileprivate func writeRecord(_ numbered: NumberedFields? = nil, to bytes: inout [UInt8]) {
        let later = laterBits
        bytes.append(later == 0 ? 1 : 2)
        numbered?.writeAsPrefix(to: &bytes)
        writeFirst(to: &bytes)
        bytes.append(varint: version)
        if later != 0 { writeLater(later, to: &bytes) }
    }

    /// Reads the rest of a record, whose cursor is at the identifier.
    fileprivate static func readRecord(
        _ cursor: inout ByteCursor,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Self {
        var entity = try Self(first: &cursor, bytes)
        entity.version = try cursor.varint(bytes)
        if bytes.unsafeLoad(as: UInt8.self) == 2 { try entity.readLater(&cursor, bytes) }
        try cursor.expectEnd(bytes)
        return entity
    }
}

extension Item: LedgerRecord {
    /// Format 2 adds the fields that were introduced after the first feature version.
    public static var newestFormat: UInt8 { 2 }
    public func encode(into bytes: inout [UInt8]) {
        writeRecord(isRenamed ? numberedFields : nil, to: &bytes)
    }

    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Self {
        var cursor = try ByteCursor(Self.self, bytes)
        let numbered = try NumberedFields(prefixAt: &cursor, bytes)
        var item = try readRecord(&cursor, bytes)
        guard !numbered.isEmpty else { return item }
        try item.load(numbered)
        guard item.isRenamed else { throw .notCanonical }
        return item
    }
}

extension Location: LedgerRecord {
    /// Format 2 adds the fields that were introduced after the first feature version.
    public static var newestFormat: UInt8 { 2 }
    public func encode(into bytes: inout [UInt8]) { writeRecord(to: &bytes) }
    public static func decode(_ bytes: RawSpan) throws(LedgerCodecError) -> Self {
        var cursor = try ByteCursor(Self.self, bytes)
        return try readRecord(&cursor, bytes)
    }
}

extension EntityEdit where Self: LedgerCommand {
    var hasOptions: Bool { !fields.isEmpty || values.laterBits != 0 }

    func write(to bytes: inout [UInt8]) {
        values.writeFirst(to: &bytes)
        bytes.append(versionIfAny: expectedVersion)
        let later = values.laterBits
        if later != 0 {
            bytes.append(0)
            bytes.append(varint: UInt64(fields.bits))
            values.writeLater(later, to: &bytes)
        } else if !fields.isEmpty {
            bytes.append(varint: UInt64(fields.bits))
        }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(values: try Values(first: &cursor, bytes))
        expectedVersion = try cursor.versionIfAny(bytes)
        guard options else { return }
        fields = Fields(bits: try Values.bits(&cursor, bytes))
        guard fields.isEmpty else { return }
        fields = Fields(bits: try Values.bits(&cursor, bytes))
        try values.readLater(&cursor, bytes)
    }
}
