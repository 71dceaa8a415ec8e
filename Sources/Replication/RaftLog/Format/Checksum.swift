import CChecksum

/// CRC-32C over parts of byte arrays.
///
/// Every checksum of the log is seeded with a ``LogSalt``, so that bytes which are valid at one offset, or in one file
/// or directory, are not valid in another.
enum Checksum {
    /// The checksum of `range` of `bytes`, continuing from `seed`.
    static func of(_ bytes: [UInt8], _ range: Range<Int>, seed: UInt32) -> UInt32 {
        bytes.withUnsafeBytes { buffer in
            let part = UnsafeRawBufferPointer(rebasing: buffer[range])
            return estoque_crc32c(seed, part.baseAddress, part.count)
        }
    }

    /// The checksum of a number, continuing from `seed`.
    static func of(_ number: UInt64, seed: UInt32) -> UInt32 {
        withUnsafeBytes(of: number.littleEndian) { buffer in
            estoque_crc32c(seed, buffer.baseAddress, buffer.count)
        }
    }
}

/// The seed for the checksums of one log directory, derived from the directory's random incarnation.
///
/// A client therefore can't craft a payload that looks like a valid record of the log.
struct LogSalt: Hashable, Sendable {
    /// The seed for data that is valid anywhere in the directory: entry records and the sync watermark.
    let directory: UInt32

    init(incarnation: UInt64) { directory = Checksum.of(incarnation, seed: 0x4553_5451) }

    /// Returns the seed for data that is valid only at one offset of one segment: a segment header or a frame.
    func location(segment: UInt64, offset: Int) -> UInt32 {
        Checksum.of(UInt64(offset), seed: Checksum.of(segment, seed: directory))
    }
}
