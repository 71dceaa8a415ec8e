import Bytes
package import SQLiteSupport

/// The stored form of a segment's index entries, as one group per term in sorted order.
///
/// ```
/// term       the difference from the previous group's term, or the whole term in the first group
/// bytes      the length of the rest of the group, so that it can be skipped
/// rows       each row's distance from the previous row, or from the segment's start for the first
/// ```
/// All numbers are varints. An identifier that occurs once in a segment takes about 11 bytes, and each further row of a
/// busy level takes one or two.
package enum JournalIndexLeaf {
    /// Packs one segment's sorted entries into leaves of about `bytesMax` bytes.
    ///
    /// Entries whose terms have the same prefix stay in one leaf, and duplicates are dropped.
    static func pack(
        _ entries: [JournalIndexEntry],
        base: UInt64,
        bytesMax: Int,
        _ emit: (_ prefix: UInt64, _ leaf: [UInt8]) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        var leaf: [UInt8] = []
        var first = IndexTerm(rawValue: 0)
        var last = first
        var next = 0
        while next < entries.count {
            let term = entries[next].term
            if leaf.count >= bytesMax, term.prefix != last.prefix {
                try emit(first.prefix, leaf)
                leaf.removeAll(keepingCapacity: true)
            }
            let isFirst = leaf.isEmpty
            if isFirst { first = term }
            var end = next + 1
            while end < entries.count, entries[end].term == term { end += 1 }
            let distance = isFirst ? term.rawValue : term.rawValue - last.rawValue
            let rows = entries.span.extracting(next..<end)
            var length = 0
            forEachDistance(rows, base: base) { length += $0.varintBytes }
            leaf.append(addingCapacity: 2 * UInt64.max.varintBytes + length) { leaf in
                leaf.append(varint: distance)
                leaf.append(varint: UInt64(length))
                forEachDistance(rows, base: base) { leaf.append(varint: $0) }
            }
            next = end
            last = term
        }
        if !leaf.isEmpty { try emit(first.prefix, leaf) }
    }

    /// Returns the sequence numbers within `bounds` that a leaf stores for `range`, sorted only within each term.
    static func find(
        _ range: IndexTermRange,
        in bytes: UnsafeRawBufferPointer,
        base: UInt64,
        bounds: ClosedRange<UInt64>
    ) throws(DatabaseError) -> [UInt64] {
        var sequences: [UInt64] = []
        var offset = 0
        var term: UInt64 = 0
        while offset < bytes.count {
            let distance = try number(bytes, &offset)
            term = term &+ distance
            let length = try number(bytes, &offset)
            guard length <= bytes.count - offset else { throw damaged(bytes) }
            let end = offset + Int(length)
            if term > range.terms.upperBound.rawValue { break }
            if term >= range.terms.lowerBound.rawValue {
                var sequence = base
                while offset < end {
                    sequence = sequence &+ (try number(bytes, &offset))
                    if bounds.contains(sequence) { sequences.append(sequence) }
                }
            }
            offset = end
        }
        return sequences
    }

    /// Calls `body` with every entry of a packed leaf, in order.
    package static func forEach(
        _ bytes: UnsafeRawBufferPointer,
        base: UInt64,
        _ body: (JournalIndexEntry) -> Void
    ) throws(DatabaseError) {
        var offset = 0
        var term: UInt64 = 0
        while offset < bytes.count {
            let distance = try number(bytes, &offset)
            term = term &+ distance
            let length = try number(bytes, &offset)
            guard length <= bytes.count - offset else { throw damaged(bytes) }
            let end = offset + Int(length)
            var sequence = base
            while offset < end {
                sequence = sequence &+ (try number(bytes, &offset))
                body(JournalIndexEntry(term: IndexTerm(rawValue: term), sequence: sequence))
            }
        }
    }

    @inline(__always)
    private static func forEachDistance(
        _ rows: Span<JournalIndexEntry>,
        base: UInt64,
        _ body: (UInt64) -> Void
    ) {
        var previous = base
        for index in rows.indices where index == 0 || rows[index].sequence != previous {
            body(rows[index].sequence - previous)
            previous = rows[index].sequence
        }
    }

    @inline(__always)
    private static func number(
        _ bytes: UnsafeRawBufferPointer,
        _ offset: inout Int
    ) throws(DatabaseError) -> UInt64 {
        var value: UInt64 = 0
        var shift: UInt64 = 0
        while offset < bytes.count, shift < 64 {
            let byte = bytes[offset]
            offset += 1
            value |= UInt64(byte & 0x7F) << shift
            if byte & 0x80 == 0 { return value }
            shift += 7
        }
        throw damaged(bytes)
    }

    private static func damaged(_ bytes: UnsafeRawBufferPointer) -> DatabaseError {
        DatabaseError(.corrupt, "a leaf of the journal index of \(bytes.count) bytes is damaged")
    }
}
