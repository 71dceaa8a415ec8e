import Bytes
import CChecksum
import CZlib
import Ledger

/// The file format of a volume, in which all numbers are little-endian.
///
/// ```
/// parts       each compressed with zlib: records with 4-byte length prefixes, or a leaf of the index
/// directory   one entry for each part, sorted by section and key
/// trailer     the number of entries (8 bytes), and ESTQVOL1
/// ```
/// A directory entry has a checksum of its part, and one of itself that is seeded with the volume's checksum and the
/// entry's index. So everything that is read is verified, and a query reads only a few entries and one part, however
/// large the file is.
package enum VolumeFormat {
    static let magic = Array("ESTQVOL1".utf8)
    static let trailerBytes = 16

    package enum Section: UInt64 {
        /// Blocks of journal rows, each keyed by the sequence number of its last row.
        case rows = 1
        /// Leaves of the journal index, each keyed by its prefix; see ``JournalIndexLeaf``.
        case leaves = 2
        /// The final states of the reservations whose last row is in the volume, in blocks numbered from 0.
        case reservations = 3
        case transfers = 4

        func key(_ number: UInt64) -> UInt64 { rawValue << 56 | number }
    }

    struct Entry {
        static let bytes = 48

        var key: UInt64
        /// The log position of the part's last row, if the part is a block of rows.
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

    /// Returns the seed of a directory entry's checksum, which ties the entry to its volume and its index.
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
        precondition(code == Z_OK, "compression can't fail with a buffer of compressBound bytes")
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
    /// Decodes a directory entry, or returns nil if it fails its checksum.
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

    /// Appends a record with a 4-byte length prefix.
    mutating func append(record: [UInt8]) {
        append(littleEndian: UInt32(record.count))
        append(contentsOf: record)
    }
}
