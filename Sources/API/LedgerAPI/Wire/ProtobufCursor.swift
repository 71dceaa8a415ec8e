import Bytes
import Ledger

/// Thrown when a hand-written fast decoder meets malformed or rare input, such as a newer peer's field.
///
/// The caller then decodes the same bytes with the generated messages, which handle all of protobuf and report what is
/// wrong.
struct SlowPathRequired: ReadingError {
    static func ended(at offset: Int) -> Self { Self() }
    static func goesOn(at offset: Int, by count: Int) -> Self { Self() }
}

typealias ProtobufCursor = Cursor<SlowPathRequired>

/// Reads fields in protobuf's binary format.
extension ProtobufCursor {
    /// Creates a cursor over the message that occupies `range`.
    init(_ range: Range<Int>) { self.init(offset: range.lowerBound, end: range.upperBound) }

    /// Reads the next field's key (its number and wire type), or returns nil at the end of the message.
    ///
    /// Only one-byte keys are supported, because the messages decoded here use no field number above 15.
    mutating func key(_ bytes: RawSpan) throws(SlowPathRequired) -> UInt8? {
        guard remaining(in: bytes) > 0 else { return nil }
        let byte = try byte(bytes)
        guard byte & 0x80 == 0 else { throw SlowPathRequired() }
        return byte
    }

    mutating func varint(_ bytes: RawSpan) throws(SlowPathRequired) -> UInt64 {
        guard let number = try base128(bytes) else { throw SlowPathRequired() }
        return number.value
    }

    mutating func flag(_ bytes: RawSpan) throws(SlowPathRequired) -> Bool {
        switch try varint(bytes) {
        case 0: return false
        case 1: return true
        default: throw SlowPathRequired()
        }
    }

    /// Reads an enum value, and throws for 0 (unspecified) or an unknown number.
    mutating func choice<Choice: RawRepresentable<UInt8>>(
        _ bytes: RawSpan
    ) throws(SlowPathRequired) -> Choice {
        let number = try varint(bytes)
        guard let choice = UInt8(exactly: number).flatMap(Choice.init(rawValue:)) else {
            throw SlowPathRequired()
        }
        return choice
    }

    /// Skips a length-delimited value (a string or a message) and returns the range of its content.
    mutating func block(_ bytes: RawSpan) throws(SlowPathRequired) -> Range<Int> {
        let length = try varint(bytes)
        let start = try skip(Int(clamping: length), bytes)
        return start..<offset
    }

    mutating func identifier<ID: ClientIdentifier>(
        _ bytes: RawSpan
    ) throws(SlowPathRequired) -> ID {
        let range = try block(bytes)
        let id: ID? = bytes.withUnsafeBytes { all in
            let units = UnsafeRawBufferPointer(rebasing: all[range])
            guard (1...64).contains(units.count) else { return nil }
            if let uuid = PackedUUID(units) { return ID(uuid: uuid) }
            guard NameRule.isPlain(units) else { return nil }
            return ID(unchecked: String(decoding: units, as: UTF8.self))
        }
        guard let id else { throw SlowPathRequired() }
        return id
    }

}

/// Builds one-byte protobuf keys, which combine a field number with a wire type.
enum FieldKey {
    static func number(_ field: UInt8) -> UInt8 { field << 3 }
    static func block(_ field: UInt8) -> UInt8 { field << 3 | 2 }
}

/// Sets a field, or throws if it is already set, leaving protobuf's last-one-wins rule to the generated messages.
func setOnce<Value>(_ field: inout Value?, _ value: Value) throws(SlowPathRequired) {
    guard field == nil else { throw SlowPathRequired() }
    field = value
}
