import Bytes
import Raft

/// An entry on disk, with its own checksum so that it can be read without its frame.
///
///     checksum  payload bytes  term  index  kind  payload
///     u32       u32            u64   u64    u8    …
struct EntryRecord {
    var term: Term
    var index: LogIndex
    var kind: EntryKind
    /// The byte range of the whole record, header included.
    var range: Range<Int>

    /// The size of everything before the payload.
    static let headerBytes = 25

    /// Reads a record's header and skips its payload, without verifying, since the frame's checksum covers both.
    static func decode(_ cursor: inout ByteReader) -> Self? {
        let start = cursor.offset
        guard cursor.skip(4), let payloadBytes: UInt32 = cursor.integer(),
            let term = cursor.counter(), let index = cursor.counter(),
            let kind: UInt8 = cursor.integer(), cursor.skip(Int(payloadBytes))
        else { return nil }
        return Self(
            term: Term(term),
            index: LogIndex(index),
            kind: EntryKind(rawValue: kind),
            range: start..<cursor.offset
        )
    }

    /// Reads a whole entry and checks it against its checksum; `nil` if it is not valid.
    static func decodeEntry(_ bytes: [UInt8], _ range: Range<Int>, salt: LogSalt) -> Entry? {
        var cursor = ByteReader(bytes, from: range.lowerBound, to: range.upperBound)
        guard let checksum: UInt32 = cursor.integer(), cursor.remaining > 0 else { return nil }
        let covered = cursor.offset..<cursor.end
        guard checksum == Checksum.of(bytes, covered, seed: salt.directory) else { return nil }
        cursor = ByteReader(bytes, from: range.lowerBound, to: range.upperBound)
        guard let record = decode(&cursor), record.range == range else { return nil }
        let payload = bytes[range.lowerBound + headerBytes..<range.upperBound]
        return Entry(
            term: record.term,
            index: record.index,
            kind: record.kind,
            payload: Array(payload)
        )
    }

    /// Appends an entry's record.
    static func encode(_ entry: Entry, into bytes: inout [UInt8], salt: LogSalt) {
        let start = bytes.count
        bytes.append(addingCapacity: headerBytes + entry.payload.count) { record in
            record.append(littleEndian: UInt32(0))
            record.append(littleEndian: UInt32(entry.payload.count))
            record.append(littleEndian: entry.term.rawValue)
            record.append(littleEndian: entry.index.rawValue)
            record.append(entry.kind.rawValue)
            entry.payload.withUnsafeBytes { record.append(copying: $0) }
        }
        let checksum = Checksum.of(bytes, start + 4..<bytes.count, seed: salt.directory)
        bytes.overwrite(integer: checksum, at: start)
    }
}
