import Bytes
import Raft

/// The first bytes of a segment, with the state that recovery needs if all older segments have been deleted.
///
/// The header is written together with the segment's first frame, after all earlier frames were synced. A valid header
/// therefore proves that every frame below ``firstSequence`` was durable.
struct SegmentHeader: Hashable {
    /// The segment's number, which is also its file name.
    var number: UInt64
    /// The sequence of the segment's first frame.
    var firstSequence: UInt64
    /// The offset at which the previous segment's frames end.
    var previousEnd: Int
    /// The term and vote when the segment was started.
    var hardState: HardState
    /// The position just before the log's first entry when the segment was started.
    var base: LogPosition
    /// The position of the log's last entry when the segment was started.
    var last: LogPosition
    /// The oldest segment that was still needed when this segment was started.
    var oldestSegment: UInt64

    /// The size of a segment header, and so the offset of the first frame.
    static let byteCount = 192

    /// Writes the header over the first bytes of `bytes`.
    func encode(into bytes: inout [UInt8], salt: LogSalt, incarnation: UInt64) {
        var header: [UInt8] = []
        header.reserveCapacity(Self.byteCount)
        header.append(integer: Self.magic)
        header.append(integer: UInt32(0))
        header.append(integer: formatVersion)
        header.append(integer: replicationGroup)
        header.append(integer: UInt32(0))
        for field in [
            number, incarnation, firstSequence, UInt64(previousEnd), base.index.rawValue,
            base.term.rawValue, last.index.rawValue, last.term.rawValue, oldestSegment,
        ] {
            header.append(integer: field)
        }
        header.append(hardState: hardState)
        header.append(contentsOf: repeatElement(0, count: Self.byteCount - header.count))
        let seed = salt.location(segment: number, offset: 0)
        header.overwrite(integer: Checksum.of(header, 8..<Self.byteCount, seed: seed), at: 4)
        bytes.replaceSubrange(0..<Self.byteCount, with: header)
    }

    /// Reads the header at the start of a segment, or returns nil if it is not valid.
    ///
    /// Throws ``LogError/unsupportedFormat(file:version:)`` if a newer release wrote the segment.
    static func decode(
        _ bytes: [UInt8],
        number: UInt64,
        salt: LogSalt,
        incarnation: UInt64,
        file: String
    ) throws(LogError) -> Self? {
        guard bytes.count >= byteCount else { return nil }
        var cursor = ByteReader(bytes, to: byteCount)
        guard cursor.integer() == magic, let checksum: UInt32 = cursor.integer(),
            let version: UInt16 = cursor.integer()
        else { return nil }
        let seed = salt.location(segment: number, offset: 0)
        guard checksum == Checksum.of(bytes, 8..<byteCount, seed: seed) else {
            // A torn header shows the current version or zero, so a higher version means a newer format.
            guard version <= formatVersion else {
                throw .unsupportedFormat(file: file, version: version)
            }
            return nil
        }
        guard cursor.integer() == replicationGroup, cursor.integer() == UInt32(0),
            cursor.integer() == number, cursor.integer() == incarnation,
            let firstSequence = cursor.counter(), firstSequence > 0,
            let previousEnd = cursor.counter(),
            let base = cursor.position(), let last = cursor.position(), base.index <= last.index,
            let oldestSegment = cursor.counter(), let hardState = cursor.hardState()
        else { return nil }
        return Self(
            number: number,
            firstSequence: firstSequence,
            previousEnd: Int(previousEnd),
            hardState: hardState,
            base: base,
            last: last,
            oldestSegment: oldestSegment
        )
    }

    private static let magic: UInt32 = 0x4753_5145  // "EQSG"
}

extension [UInt8] {
    /// Appends the term and vote; no vote is encoded as an empty name.
    mutating func append(hardState: HardState) {
        append(integer: hardState.term.rawValue)
        append(UInt8(hardState.vote?.name.utf8.count ?? 0))
        if let vote = hardState.vote { append(contentsOf: vote.name.utf8) }
    }

    /// Appends index and term.
    mutating func append(position: LogPosition) {
        append(integer: position.index.rawValue)
        append(integer: position.term.rawValue)
    }
}

extension ByteReader {
    /// Reads a term and a vote; returns nil if they are not valid.
    mutating func hardState() -> HardState? {
        guard let term = counter(), let count: UInt8 = integer(),
            let name = take(Int(count))
        else { return nil }
        guard count > 0 else { return HardState(term: Term(term)) }
        guard let vote = NodeID(String(decoding: name, as: UTF8.self)) else { return nil }
        return HardState(term: Term(term), vote: vote)
    }

    /// Reads an index and a term.
    mutating func position() -> LogPosition? {
        guard let index = counter(), let term = counter() else { return nil }
        return LogPosition(index: LogIndex(index), term: Term(term))
    }
}
