import Bytes
import Ledger

/// The bytes are not what the fast readers know: broken, or rare, such as a field of a newer peer.
///
/// Whoever catches it reads the same bytes again with the generated messages, which know all that
/// the format allows and say what is wrong.
struct UnusualMessage: ReadingError {
    static func ended(at offset: Int) -> Self { Self() }
    static func goesOn(at offset: Int, by count: Int) -> Self { Self() }
}

typealias ProtobufCursor = Cursor<UnusualMessage>

/// Fields in protobuf's binary format.
extension ProtobufCursor {
    /// Of one message.
    init(_ range: Range<Int>) { self.init(offset: range.lowerBound, end: range.upperBound) }

    /// The next field's number and wire type as one number; nil at the end of the message.
    ///
    /// Numbers above 15 have two bytes, and none of the messages read here has them.
    mutating func key(_ bytes: RawSpan) throws(UnusualMessage) -> UInt8? {
        guard remaining(in: bytes) > 0 else { return nil }
        let byte = try byte(bytes)
        guard byte & 0x80 == 0 else { throw UnusualMessage() }
        return byte
    }

    mutating func varint(_ bytes: RawSpan) throws(UnusualMessage) -> UInt64 {
        guard let number = try base128(bytes) else { throw UnusualMessage() }
        return number.value
    }

    mutating func flag(_ bytes: RawSpan) throws(UnusualMessage) -> Bool {
        switch try varint(bytes) {
        case 0: return false
        case 1: return true
        default: throw UnusualMessage()
        }
    }

    /// An enum's case; 0, which stands for none, is unusual.
    mutating func choice<Choice: RawRepresentable<UInt8>>(
        _ bytes: RawSpan
    ) throws(UnusualMessage) -> Choice {
        let number = try varint(bytes)
        guard let choice = UInt8(exactly: number).flatMap(Choice.init(rawValue:)) else {
            throw UnusualMessage()
        }
        return choice
    }

    /// Where the content of a text or a message lies.
    mutating func block(_ bytes: RawSpan) throws(UnusualMessage) -> Range<Int> {
        let length = try varint(bytes)
        let start = try skip(Int(clamping: length), bytes)
        return start..<offset
    }

    mutating func identifier<ID: ClientIdentifier>(
        _ bytes: RawSpan
    ) throws(UnusualMessage) -> ID {
        let range = try block(bytes)
        let id: ID? = bytes.withUnsafeBytes { all in
            let units = UnsafeRawBufferPointer(rebasing: all[range])
            guard (1...64).contains(units.count) else { return nil }
            if let uuid = PackedUUID(units) { return ID(uuid: uuid) }
            guard NameRule.isPlain(units) else { return nil }
            return ID(unchecked: String(decoding: units, as: UTF8.self))
        }
        guard let id else { throw UnusualMessage() }
        return id
    }

}

/// A field's number with its wire type, as it stands in the bytes.
enum FieldKey {
    static func number(_ field: UInt8) -> UInt8 { field << 3 }
    static func block(_ field: UInt8) -> UInt8 { field << 3 | 2 }
}

/// Sets a field that was not set before: protobuf's last-one-wins is left to the generated messages.
func setOnce<Value>(_ field: inout Value?, _ value: Value) throws(UnusualMessage) {
    guard field == nil else { throw UnusualMessage() }
    field = value
}
