import Bytes
import CChecksum
import CZlib
import Ledger

/// The file of a volume; numbers are little-endian.
///
/// ```
/// parts       each packed by zlib: records with four bytes of length before each, or a leaf of the index
/// directory   an entry for each part, in the order of sections and keys
/// trailer     the number of entries (8 bytes), and ESTQVOL1
/// ```
/// An entry has a checksum of its part and one of its own, which begins with the volume's checksum and the entry's place.
/// So whatever is read was checked, and a question reads a few entries and a part, however large the file is.
package enum VolumeFormat {
    static let magic = Array("ESTQVOL1".utf8)
    static let trailerBytes = 16

    package enum Section: UInt64 {
        /// Rows of the journal, under the last one's sequence.
        case rows = 1
        /// ``JournalIndexLeaf``s, under their prefix.
        case leaves = 2
        /// Those that end in the volume, as they last were, in blocks that are numbered from 0.
        case reservations = 3
        case transfers = 4

        func key(_ number: UInt64) -> UInt64 { rawValue << 56 | number }
    }

    struct Entry {
        static let bytes = 48

        var key: UInt64
        /// Of the last row, in a part of rows.
        var position: UInt64 = 0
        var time: UInt64 = 0
        var offset: UInt64
        var packedBytes: UInt32
        var plainBytes: UInt32
        var checksum: UInt32

        var number: UInt64 { key & (1 << 56 - 1) }
        var section: Section? { Section(rawValue: key >> 56) }
        var end: JournalPoint {
            JournalPoint(
                sequence: number,
                position: Position(position),
                logTime: LogTime(microseconds: time)
            )
        }

        func encoded(seed: UInt32) -> [UInt8] {
            var bytes: [UInt8] = []
            for number in [key, position, time, offset] { bytes.append(littleEndian: number) }
            for number in [packedBytes, plainBytes, checksum] { bytes.append(littleEndian: number) }
            bytes.append(littleEndian: CRC.of(bytes, after: seed))
            return bytes
        }
    }

    /// What an entry's own checksum begins with.
    static func seed(_ volume: Volume, entry: Int, of count: Int) -> UInt32 {
        var bytes: [UInt8] = []
        for number in [volume.rows.lowerBound, UInt64(entry), UInt64(count)] {
            bytes.append(littleEndian: number)
        }
        return CRC.of(bytes, after: volume.checksum)
    }

    static func pack(_ plain: [UInt8]) -> [UInt8] {
        var count = compressBound(uLong(plain.count))
        var packed = [UInt8](repeating: 0, count: Int(count))
        let code = compress2(&packed, &count, plain, uLong(plain.count), Z_DEFAULT_COMPRESSION)
        precondition(code == Z_OK, "there is room for whatever it comes to")
        return Array(packed.prefix(Int(count)))
    }

    static func unpack(_ packed: [UInt8], to count: Int) -> [UInt8]? {
        var plain = [UInt8](repeating: 0, count: count)
        var found = uLong(count)
        let code = uncompress(&plain, &found, packed, uLong(packed.count))
        return code == Z_OK && found == count ? plain : nil
    }
}

extension VolumeFormat.Entry {
    /// Nil when it fails its checksum.
    init?(_ bytes: [UInt8], seed: UInt32) {
        var reader = ByteReader(bytes)
        guard let key = reader.number(), let position = reader.number(), let time = reader.number(),
            let offset = reader.number(), let packed: UInt32 = reader.integer(),
            let plain: UInt32 = reader.integer(), let checksum: UInt32 = reader.integer(),
            reader.integer() == CRC.of(Array(bytes.dropLast(4)), after: seed)
        else { return nil }
        self.init(
            key: key,
            position: position,
            time: time,
            offset: offset,
            packedBytes: packed,
            plainBytes: plain,
            checksum: checksum
        )
    }
}

enum CRC {
    static func of(_ bytes: [UInt8], after seed: UInt32 = 0) -> UInt32 {
        estoque_crc32c(seed, bytes, bytes.count)
    }
}

extension [UInt8] {
    mutating func append(littleEndian number: some FixedWidthInteger) {
        Swift.withUnsafeBytes(of: number.littleEndian) { append(contentsOf: $0) }
    }

    /// A record of a volume's part.
    mutating func append(record: [UInt8]) {
        append(littleEndian: UInt32(record.count))
        append(contentsOf: record)
    }
}
