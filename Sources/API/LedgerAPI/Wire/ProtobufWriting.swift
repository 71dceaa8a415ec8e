import Bytes
import Ledger

/// Writes protobuf's binary format into capacity that the caller has reserved with `append(addingCapacity:)`.
///
/// As usual in proto3, fields with default values are omitted. Field numbers from 16 up need a two-byte key, which only
/// the `number:` and `bytes:` methods support.
extension OutputSpan<UInt8> {
    mutating func append(field: UInt8, number value: UInt64) {
        guard value != 0 else { return }
        append(varint: UInt64(field) << 3)
        append(varint: value)
    }

    mutating func append(field: UInt8, number value: Int64) {
        append(field: field, number: UInt64(bitPattern: value))
    }

    mutating func append(field: UInt8, flag: Bool) {
        append(field: field, number: flag ? 1 : 0 as UInt64)
    }

    /// Writes an identifier as a string field; a UUID is formatted in place, without allocating a `String`.
    mutating func append(field: UInt8, identifier: some ClientIdentifier) {
        if let uuid = identifier.uuid {
            append(field << 3 | 2)
            append(UInt8(PackedUUID.textBytes))
            append(uuid)
        } else {
            let text = identifier.text
            append(field << 3 | 2)
            append(varint: UInt64(text.utf8.count))
            append(units: text)
        }
    }

    mutating func append(field: UInt8, bytes: [UInt8]) {
        append(varint: UInt64(field) << 3 | 2)
        append(varint: UInt64(bytes.count))
        bytes.withUnsafeBytes { append(copying: $0) }
    }

    /// Writes a nested message, even if it is empty.
    ///
    /// The length precedes the content but is known only afterwards. One byte is reserved for it, and the content is
    /// shifted if the length needs more.
    @inline(__always)
    mutating func append(field: UInt8, message write: (inout OutputSpan<UInt8>) -> Void) {
        append(field << 3 | 2)
        let offset = count
        append(0)
        write(&self)
        setLength(at: offset)
    }

    /// Writes, at `offset`, the number of bytes that follow the placeholder byte there.
    private mutating func setLength(at offset: Int) {
        let length = count - offset - 1
        guard length > 0x7F else {
            self[offset] = UInt8(length)
            return
        }
        openGap(at: offset + 1, for: UInt64(length).varintBytes - 1)
        var rest = length
        var index = offset
        while rest > 0x7F {
            self[index] = UInt8(truncatingIfNeeded: rest) | 0x80
            rest >>= 7
            index += 1
        }
        self[index] = UInt8(rest)
    }

    private mutating func openGap(at offset: Int, for extra: Int) {
        let end = count
        append(repeating: 0, count: extra)
        withUnsafeMutableBufferPointer { room, _ in
            let bytes = UnsafeMutableRawBufferPointer(room)
            UnsafeMutableRawBufferPointer(rebasing: bytes[(offset + extra)...])
                .copyMemory(from: UnsafeRawBufferPointer(rebasing: bytes[offset..<end]))
        }
    }

    private mutating func append(_ uuid: PackedUUID) {
        precondition(
            freeCapacity >= PackedUUID.textBytes,
            "the caller must reserve capacity for the UUID's text"
        )
        withUnsafeMutableBufferPointer { room, count in
            let rest = UnsafeMutableBufferPointer(rebasing: room[count...])
            uuid.write(to: UnsafeMutableRawBufferPointer(rest))
            count += PackedUUID.textBytes
        }
    }
}

/// The maximum encoded size of each kind of field, including its key and length.
enum FieldBytes {
    static let number = 2 + 10
    static let identifier = 1 + 1 + 64
    /// The key and length of a nested message, without its content.
    static let message = 1 + 10
    static let owner = message + number + identifier
}
