import Bytes
package import SQLiteSupport

/// The stored form of identity index entries, sorted by hash and then by sequence number.
///
/// Each entry is an 8-byte hash and a 6-byte sequence number, both little-endian. A row of `identity` is one leaf, and
/// holds all hashes from its key up to the next row's key.
package enum IdentityLeaf {
    static let entryBytes = 14
    /// The exclusive upper bound on journal sequence numbers, which are stored in 48 bits.
    static let sequenceEnd: UInt64 = 1 << 48

    static func pack(_ entries: some Collection<IdentityEntry>, into bytes: inout [UInt8]) {
        bytes.append(addingCapacity: entries.count * entryBytes) { bytes in
            for entry in entries {
                precondition(entry.sequence < sequenceEnd, "journal sequences fit into 48 bits")
                bytes.append(littleEndian: entry.hash)
                bytes.append(littleEndian: UInt32(truncatingIfNeeded: entry.sequence))
                bytes.append(littleEndian: UInt16(entry.sequence >> 32))
            }
        }
    }

    package static func count(_ bytes: UnsafeRawBufferPointer) throws(DatabaseError) -> Int {
        guard bytes.count.isMultiple(of: entryBytes) else {
            throw DatabaseError(
                .corrupt,
                "a leaf of the identity index has the invalid size of \(bytes.count) bytes"
            )
        }
        return bytes.count / entryBytes
    }

    @inline(__always)
    static func hash(_ bytes: UnsafeRawBufferPointer, at index: Int) -> UInt64 {
        UInt64(
            littleEndian: bytes.loadUnaligned(
                fromByteOffset: index * entryBytes,
                as: UInt64.self
            )
        )
    }

    @inline(__always)
    package static func entry(_ bytes: UnsafeRawBufferPointer, at index: Int) -> IdentityEntry {
        let offset = index * entryBytes
        let low = bytes.loadUnaligned(fromByteOffset: offset + 8, as: UInt32.self)
        let high = bytes.loadUnaligned(fromByteOffset: offset + 12, as: UInt16.self)
        return IdentityEntry(
            hash: hash(bytes, at: index),
            sequence: UInt64(UInt32(littleEndian: low))
                | UInt64(UInt16(littleEndian: high)) << 32
        )
    }

    /// Returns the sequence numbers that a packed leaf stores under `hash`.
    static func find(
        _ hash: UInt64,
        in bytes: UnsafeRawBufferPointer
    ) throws(DatabaseError) -> [UInt64] {
        let count = try count(bytes)
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if self.hash(bytes, at: middle) < hash { low = middle + 1 } else { high = middle }
        }
        var sequences: [UInt64] = []
        while low < count, self.hash(bytes, at: low) == hash {
            sequences.append(entry(bytes, at: low).sequence)
            low += 1
        }
        return sequences
    }

    /// Merges new entries into a leaf's entries, and returns them sorted and without duplicates.
    ///
    /// Duplicates occur because some entries are merged again after a crash. The entries of requests in rows up to
    /// `forgotten` are dropped.
    /// - Precondition: `added` is sorted.
    static func merge(
        _ bytes: UnsafeRawBufferPointer,
        _ added: ArraySlice<IdentityEntry>,
        forgotten: UInt64
    ) throws(DatabaseError) -> [IdentityEntry] {
        let count = try count(bytes)
        var merged: [IdentityEntry] = []
        merged.reserveCapacity(count + added.count)
        var next = added.startIndex
        func add(_ entry: IdentityEntry) {
            guard merged.last != entry, !entry.isForgotten(through: forgotten) else { return }
            merged.append(entry)
        }
        for index in 0..<count {
            let entry = entry(bytes, at: index)
            while next < added.endIndex, added[next] < entry {
                add(added[next])
                next += 1
            }
            add(entry)
        }
        while next < added.endIndex {
            add(added[next])
            next += 1
        }
        return merged
    }

    /// Returns the ranges into which to split a leaf that exceeds `entriesMax`, each about half that size.
    ///
    /// Entries with the same hash stay together, because a leaf's key is its first hash.
    static func cuts(_ entries: [IdentityEntry], entriesMax: Int) -> [Range<Int>] {
        guard entries.count > entriesMax else { return [entries.indices] }
        let parts = (entries.count + entriesMax / 2 - 1) / max(entriesMax / 2, 1)
        var ranges: [Range<Int>] = []
        var start = 0
        for part in 1...parts {
            var end = max(entries.count * part / parts, start)
            while end > 0, end < entries.count, entries[end].hash == entries[end - 1].hash {
                end += 1
            }
            if end > start { ranges.append(start..<end) }
            start = end
        }
        return ranges
    }
}
