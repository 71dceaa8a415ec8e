import Bytes
package import SQLiteSupport

/// The stored form of the unsorted index entries of consecutive journal rows.
///
/// Each entry is an 8-byte term and a 4-byte distance from the block's first row, both little-endian.
package enum JournalIndexBlock {
    static let entryBytes = 12
    /// The maximum number of journal rows per block, kept small because a query reads each candidate block whole.
    ///
    /// Blocks that older releases wrote may be longer.
    static let rowsMax: UInt64 = 256

    /// Packs the identity and index entries of `rows` into blocks that each cover up to ``rowsMax`` rows.
    static func pack(
        _ identities: [IdentityEntry],
        _ indexEntries: [JournalIndexEntry],
        of rows: Range<UInt64>
    ) -> [(first: UInt64, bytes: [UInt8])] {
        var blocks = stride(from: rows.lowerBound, to: rows.upperBound, by: Int(rowsMax)).map {
            (first: $0, bytes: [UInt8]())
        }
        let usualBytes = ((identities.count + indexEntries.count) / rows.count + 1) * entryBytes
        for index in blocks.indices {
            blocks[index].bytes.reserveCapacity(usualBytes * min(rows.count, Int(rowsMax)))
        }
        func put(_ term: IndexTerm, _ sequence: UInt64) {
            let index = min(Int((sequence - rows.lowerBound) / rowsMax), blocks.count - 1)
            let distance = UInt32(sequence - blocks[index].first)
            blocks[index].bytes.append(addingCapacity: entryBytes) {
                $0.append(littleEndian: term.rawValue)
                $0.append(littleEndian: distance)
            }
        }
        for identity in identities { put(IndexTerm(hash: identity.hash), identity.sequence) }
        for entry in indexEntries { put(entry.term, entry.sequence) }
        return blocks
    }

    /// Calls `body` with the term and the sequence number of each entry in a packed block.
    @inline(__always)
    package static func forEach(
        _ bytes: UnsafeRawBufferPointer,
        first: UInt64,
        _ body: (IndexTerm, UInt64) -> Void
    ) throws(DatabaseError) {
        guard bytes.count.isMultiple(of: entryBytes) else {
            throw DatabaseError(
                .corrupt,
                "a block of the journal index has the invalid size of \(bytes.count) bytes"
            )
        }
        for offset in stride(from: 0, to: bytes.count, by: entryBytes) {
            let term = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
            let distance = bytes.loadUnaligned(fromByteOffset: offset + 8, as: UInt32.self)
            body(
                IndexTerm(rawValue: UInt64(littleEndian: term)),
                first + UInt64(UInt32(littleEndian: distance))
            )
        }
    }
}
