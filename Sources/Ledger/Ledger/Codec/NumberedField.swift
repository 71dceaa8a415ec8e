import Bytes

/// Declares that a property of a record is stored as one of its ``NumberedFields``.
struct NumberedField<Record>: Sendable {
    typealias Path<Value> = any WritableKeyPath<Record, Value> & Sendable

    let number: UInt8
    /// Returns the field's bytes, or nil if it is left out.
    let encode: @Sendable (Record) -> [UInt8]?
    let decode: @Sendable (inout Record, inout ByteCursor, RawSpan) throws(LedgerCodecError) -> Void

    /// Declares a field that is left out while the property has the value `default`.
    init<Value: FieldValue>(_ number: UInt8, _ path: Path<Value>, default absent: Value) {
        self.number = number
        encode = { $0[keyPath: path] == absent ? nil : $0[keyPath: path].fieldBytes }
        decode = { record, cursor, bytes throws(LedgerCodecError) in
            record[keyPath: path] = try Value(field: &cursor, bytes)
        }
    }

    /// Declares a field that is left out while the property is nil.
    init<Value: FieldValue>(_ number: UInt8, _ path: Path<Value?>) {
        self.number = number
        encode = { $0[keyPath: path]?.fieldBytes }
        decode = { record, cursor, bytes throws(LedgerCodecError) in
            record[keyPath: path] = try Value(field: &cursor, bytes)
        }
    }

    /// Declares a field without bytes, which is present while the property is true.
    init(_ number: UInt8, flag path: Path<Bool>) {
        self.number = number
        encode = { $0[keyPath: path] ? [] : nil }
        decode = { record, _, _ in record[keyPath: path] = true }
    }
}

/// A type of value that a ``NumberedField`` can hold.
protocol FieldValue: Equatable, Sendable {
    func write(field bytes: inout [UInt8])
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError)
}

extension FieldValue {
    fileprivate var fieldBytes: [UInt8] {
        var bytes: [UInt8] = []
        write(field: &bytes)
        return bytes
    }
}

extension String: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(text: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.text(bytes)
    }
}

extension Int64: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(signed: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.signed(bytes)
    }
}

extension Int32: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(signed: Int64(self)) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.signed32(bytes)
    }
}

extension UInt64: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(varint: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.varint(bytes)
    }
}

extension UInt32: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(varint: UInt64(self)) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.narrow(bytes)
    }
}

extension Money: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(money: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.money(bytes)
    }
}

extension FieldValue where Self: ClientIdentifier {
    func write(field bytes: inout [UInt8]) { bytes.append(identifier: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.identifier(bytes)
    }
}

extension Reference: FieldValue {}
extension SKU: FieldValue {}
extension LocationID: FieldValue {}
extension ReservationID: FieldValue {}

extension FieldValue where Self: RawRepresentable<UInt8> {
    func write(field bytes: inout [UInt8]) { bytes.append(rawValue) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.enumeration(bytes)
    }
}

extension LogTime: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(varint: microseconds) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.logTime(bytes)
    }
}

extension Position: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(varint: rawValue) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(try cursor.varint(bytes))
    }
}

extension StockLine: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(identifier: location)
        bytes.append(signed: quantity)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(
            sku: try cursor.identifier(bytes),
            location: try cursor.identifier(bytes),
            quantity: try cursor.signed(bytes)
        )
    }
}

extension Array: FieldValue where Element: FieldValue {
    func write(field bytes: inout [UInt8]) {
        bytes.append(count: count)
        for element in self { element.write(field: &bytes) }
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.list(ofAtLeast: 1, bytes) { cursor throws(LedgerCodecError) in
            try Element(field: &cursor, bytes)
        }
    }
}

/// A record that consists of numbered fields alone.
protocol NumberedRecord: FieldValue, HasNumberedFields {
    /// Creates the record in which every field has its default value.
    init()
}

extension NumberedRecord {
    func write(field bytes: inout [UInt8]) { numberedFields.write(to: &bytes) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init()
        try load(NumberedFields(&cursor, bytes))
    }
}

extension FactTrace: FieldValue {
    func write(field bytes: inout [UInt8]) { bytes.append(trace: self) }
    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self = try cursor.trace(bytes)
    }
}
