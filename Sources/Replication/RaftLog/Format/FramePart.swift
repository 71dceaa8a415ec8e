import Bytes
import Raft

/// One operation recorded in a frame; recovery replays the operations in order.
enum FramePart {
    /// The new term and vote.
    case hardState(HardState)
    /// All entries from this index on are dropped.
    case truncation(LogIndex)
    /// An entry, described by its record.
    case entry(EntryRecord)
    /// The log now starts after `base`, and the segments below `oldestSegment` are not needed.
    case compaction(base: LogPosition, oldestSegment: UInt64)
    /// The whole log is dropped and begins again after `base`, a snapshot's position.
    case reset(base: LogPosition, oldestSegment: UInt64)
    /// The rest of the frame is padding.
    case end

    private enum Code {
        static let padding: UInt8 = 0
        static let hardState: UInt8 = 1
        static let truncation: UInt8 = 2
        static let entry: UInt8 = 3
        static let compaction: UInt8 = 4
        static let reset: UInt8 = 5
    }

    /// Reads the next part, or `end` after the last one; returns nil if the bytes are invalid.
    static func decode(_ cursor: inout ByteReader) -> Self? {
        guard cursor.remaining > 0 else { return .end }
        switch cursor.integer(UInt8.self) {
        case Code.hardState:
            return cursor.hardState().map { .hardState($0) }
        case Code.truncation:
            return cursor.counter().map { .truncation(LogIndex($0)) }
        case Code.entry:
            return EntryRecord.decode(&cursor).map { .entry($0) }
        case Code.compaction:
            guard let base = cursor.position(), let oldest = cursor.counter() else {
                return nil
            }
            return .compaction(base: base, oldestSegment: oldest)
        case Code.reset:
            guard let base = cursor.position(), let oldest = cursor.counter() else {
                return nil
            }
            return .reset(base: base, oldestSegment: oldest)
        case Code.padding:
            let remainder = cursor.offset..<cursor.end
            guard cursor.bytes.isZero(remainder), cursor.skip(remainder.count) else { return nil }
            return .end
        default:
            return nil
        }
    }

    /// Appends a part that records the term and vote.
    static func encode(_ hardState: HardState, into bytes: inout [UInt8]) {
        bytes.append(Code.hardState)
        bytes.append(hardState: hardState)
    }

    /// Appends a part that drops all entries from `index` on.
    static func encode(truncation index: LogIndex, into bytes: inout [UInt8]) {
        bytes.append(Code.truncation)
        bytes.append(integer: index.rawValue)
    }

    /// Appends a part that carries an entry, and returns the range of the entry's record in `bytes`.
    static func encode(_ entry: Entry, into bytes: inout [UInt8], salt: LogSalt) -> Range<Int> {
        bytes.append(Code.entry)
        let start = bytes.count
        EntryRecord.encode(entry, into: &bytes, salt: salt)
        return start..<bytes.count
    }

    /// Appends a part that drops all entries through `base`.
    static func encode(
        compaction base: LogPosition,
        oldestSegment: UInt64,
        into bytes: inout [UInt8]
    ) {
        bytes.append(Code.compaction)
        bytes.append(position: base)
        bytes.append(integer: oldestSegment)
    }

    /// Appends a part that discards the whole log and restarts it after `base`.
    static func encode(
        reset base: LogPosition,
        oldestSegment: UInt64,
        into bytes: inout [UInt8]
    ) {
        bytes.append(Code.reset)
        bytes.append(position: base)
        bytes.append(integer: oldestSegment)
    }
}
