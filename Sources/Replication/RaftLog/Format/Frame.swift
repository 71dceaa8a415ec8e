import Bytes
import Raft

/// The unit of atomicity on disk, which holds all batches of one write under one checksum.
///
///     magic  header checksum  payload bytes  payload checksum  sequence  durable sequence  payload
///     u32    u32              u32            u32               u64       u64               …
///
/// `sequence` numbers the frames from 1, without gaps. `durableSequence` is the last frame that had been synced when
/// this one was written, so a valid frame proves that all frames up to that one were durable. Recovery uses this to
/// distinguish damage from a torn tail, whose parts may reach the disk in any order.
struct Frame {
    /// The frame's byte offset in its segment.
    var offset: Int
    var payloadBytes: Int
    /// The frame's number among all frames of the log, starting at 1.
    var sequence: UInt64
    /// The sequence of the last frame that was known to be durable when this frame was written.
    var durableSequence: UInt64

    /// The size of the header before the payload.
    static let headerBytes = 32
    /// Frames start at multiples of this many bytes, which speeds up recovery's search for frames.
    static let alignment = 8

    /// The offset at which the next frame starts.
    var end: Int { offset + Self.headerBytes + payloadBytes }
    /// The byte range of the payload within the segment.
    var payload: Range<Int> { offset + Self.headerBytes..<end }

    /// Reads the frame at `offset` of a segment; returns nil unless a complete, valid frame is there.
    static func decode(
        _ bytes: [UInt8],
        at offset: Int,
        segment: UInt64,
        salt: LogSalt
    ) -> Self? {
        var cursor = ByteReader(bytes, from: offset)
        guard cursor.integer() == magic, let headerChecksum: UInt32 = cursor.integer(),
            let payloadBytes: UInt32 = cursor.integer(),
            let payloadChecksum: UInt32 = cursor.integer(),
            let sequence: UInt64 = cursor.integer(),
            let durableSequence: UInt64 = cursor.integer()
        else { return nil }
        let seed = salt.location(segment: segment, offset: offset)
        let frame = Self(
            offset: offset,
            payloadBytes: Int(payloadBytes),
            sequence: sequence,
            durableSequence: durableSequence
        )
        let header = offset + 8..<offset + headerBytes
        guard headerChecksum == Checksum.of(bytes, header, seed: seed),
            cursor.remaining >= frame.payloadBytes,
            payloadChecksum == Checksum.of(bytes, frame.payload, seed: seed)
        else { return nil }
        return frame
    }

    /// Fills in the frame's header, including its checksums, in the space reserved at `start` before the payload.
    func seal(_ bytes: inout [UInt8], from start: Int, segment: UInt64, salt: LogSalt) {
        let seed = salt.location(segment: segment, offset: offset)
        let payload = start + Self.headerBytes..<start + Self.headerBytes + payloadBytes
        bytes.overwrite(integer: Self.magic, at: start)
        bytes.overwrite(integer: UInt32(payloadBytes), at: start + 8)
        bytes.overwrite(integer: Checksum.of(bytes, payload, seed: seed), at: start + 12)
        bytes.overwrite(integer: sequence, at: start + 16)
        bytes.overwrite(integer: durableSequence, at: start + 24)
        let header = start + 8..<start + Self.headerBytes
        bytes.overwrite(integer: Checksum.of(bytes, header, seed: seed), at: start + 4)
    }

    /// The characters "EQFR"; the magic number is nonzero so that preallocated zeros never look like a frame.
    private static let magic: UInt32 = 0x5246_5145
}
