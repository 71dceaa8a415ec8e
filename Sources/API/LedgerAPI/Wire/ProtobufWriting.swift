import Bytes
import Ledger

/// Protobuf's binary format, written into room that was made for it (`append(addingCapacity:)`).
///
/// As in every proto3 encoder, a field that has its default value is left out. The keys of fields from 16 on
/// have two bytes, which only those of numbers and bytes get.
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

    /// An identifier's text, which needs no text in between when it is a UUID.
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

    /// A message within the message; written even when it is empty.
    ///
    /// Its length comes first but is known last: one byte is kept for it, and a message that needs
    /// more moves up.
    @inline(__always)
    mutating func append(field: UInt8, message write: (inout OutputSpan<UInt8>) -> Void) {
        append(field << 3 | 2)
        let offset = count
        append(0)
        write(&self)
        setLength(at: offset)
    }

    /// Writes how many bytes follow the one at `offset` there.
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
        precondition(freeCapacity >= PackedUUID.textBytes, "room was made for the text")
        withUnsafeMutableBufferPointer { room, count in
            let rest = UnsafeMutableBufferPointer(rebasing: room[count...])
            uuid.write(to: UnsafeMutableRawBufferPointer(rest))
            count += PackedUUID.textBytes
        }
    }
}

/// The most bytes that a field takes, its key and length with it.
enum FieldBytes {
    static let number = 2 + 10
    static let identifier = 1 + 1 + 64
    /// Without what is in it.
    static let message = 1 + 10
    static let owner = message + number + identifier
}
