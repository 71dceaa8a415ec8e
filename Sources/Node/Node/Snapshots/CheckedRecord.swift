import Bytes
import CChecksum

/// A checksummed record, for small files whose corruption must be detected.
///
///     magic  checksum  payload bytes  payload
///     u32    u32       u32            …
enum CheckedRecord {
    private static let headerBytes = 12

    static func encode(_ magic: UInt32, _ payload: [UInt8]) -> [UInt8] {
        var covered: [UInt8] = []
        covered.append(little: UInt32(payload.count))
        covered.append(contentsOf: payload)
        var bytes: [UInt8] = []
        bytes.append(little: magic)
        bytes.append(little: covered.withUnsafeBytes { checksum($0) })
        return bytes + covered
    }

    /// Returns the payload of the record at `offset`, or nil if its magic number, length or checksum is wrong.
    static func decode(_ magic: UInt32, _ bytes: [UInt8], at offset: Int = 0) -> [UInt8]? {
        var reader = ByteReader(Array(bytes.dropFirst(offset)))
        guard reader.integer() == magic, let expected: UInt32 = reader.integer(),
            let count: UInt32 = reader.integer(), count <= reader.remaining
        else { return nil }
        let start = offset + 8
        let covered = bytes[start..<start + 4 + Int(count)]
        guard covered.withUnsafeBytes({ checksum($0) }) == expected else { return nil }
        return Array(covered.dropFirst(4))
    }

    /// Returns the CRC-32C of `bytes`, continuing from `seed`.
    static func checksum(_ bytes: UnsafeRawBufferPointer, seed: UInt32 = 0) -> UInt32 {
        estoque_crc32c(seed, bytes.baseAddress, bytes.count)
    }
}

extension [UInt8] {
    mutating func append<Number: FixedWidthInteger>(little number: Number) {
        Swift.withUnsafeBytes(of: number.littleEndian) { append(contentsOf: $0) }
    }
}
