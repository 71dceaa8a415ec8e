import Bytes

/// Encodes values into capacity that the caller has already reserved.
///
/// A record reserves capacity for a whole group of fields at once with `append(addingCapacity:)`, so each byte costs
/// only a bounds check and a store.
extension OutputSpan<UInt8> {
    mutating func append(bool value: Bool) {
        append(value ? 1 : 0)
    }

    mutating func append(fixed64 value: UInt64) {
        append(littleEndian: value)
    }

    mutating func append(fixed16 value: UInt16) {
        append(littleEndian: value)
    }

    mutating func append(signed value: Int64) {
        append(varint: UInt64(bitPattern: value << 1 ^ value >> 63))
    }

    mutating func append(count: Int) {
        append(varint: UInt64(count))
    }
}

/// The maximum encoded size of each kind of field, in bytes.
enum FieldBytes {
    /// The maximum size of a 64-bit number at seven bits a byte, as used by `varint`, `signed` and `count`.
    static let varint = 10
    static let fixed64 = 8
    /// The maximum size of an identifier: one prefix byte and 64 bytes of text.
    static let identifier = 65
    static let owner = 1 + identifier
}

/// Encodes one field at a time, reserving the capacity for each.
extension [UInt8] {
    mutating func append(bool value: Bool) {
        append(value ? 1 : 0)
    }

    mutating func append(varint value: UInt64) {
        append(addingCapacity: FieldBytes.varint) { $0.append(varint: value) }
    }

    mutating func append(signed value: Int64) {
        append(addingCapacity: FieldBytes.varint) { $0.append(signed: value) }
    }

    mutating func append(count: Int) {
        append(varint: UInt64(count))
    }

    mutating func append(text: String) {
        let count = text.utf8.count
        append(addingCapacity: FieldBytes.varint + count) {
            $0.append(count: count)
            $0.append(units: text)
        }
    }
}
