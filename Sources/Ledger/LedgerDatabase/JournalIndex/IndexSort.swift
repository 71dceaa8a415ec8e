/// An entry of the identity index or the journal index, which maps a numeric key to a journal row.
package protocol IndexEntry: BitwiseCopyable, Sendable {
    var key: UInt64 { get }
    var sequence: UInt64 { get }
}

/// Sorts index entries by key and then by sequence number.
///
/// It is a most-significant-digit radix sort, which is several times faster than comparisons for hundreds of thousands
/// of hashes. After the first pass, each partition fits into the CPU cache.
package enum IndexSort<Entry: IndexEntry> {
    private typealias Part = UnsafeMutableBufferPointer<Entry>

    /// The partition size up to which insertion sort is used.
    private static var fewMax: Int { 24 }

    package static func sort(_ entries: inout [Entry]) {
        let spare = Part.allocate(capacity: entries.count)
        defer { spare.deallocate() }
        entries.withUnsafeMutableBufferPointer { sort($0, spare: spare) }
    }

    private static func sort(_ part: Part, spare: Part) {
        guard part.count > fewMax else { return insert(part) }
        let first = part[0].key
        var differing: UInt64 = 0
        for entry in part { differing |= entry.key ^ first }
        guard differing != 0 else { return compare(part) }
        // Partition by the eight bits that start at the highest bit in which the keys differ.
        let shift = max(56 - differing.leadingZeroBitCount, 0)
        func digit(_ entry: Entry) -> Int { Int(entry.key &>> shift & 0xFF) }
        withUnsafeTemporaryAllocation(of: Int.self, capacity: 257) { next in
            next.initialize(repeating: 0)
            for entry in part { next[digit(entry) + 1] += 1 }
            for digit in 1..<next.count { next[digit] += next[digit - 1] }
            for entry in part {
                spare.initializeElement(at: next[digit(entry)], to: entry)
                next[digit(entry)] += 1
            }
            _ = part.update(fromContentsOf: Part(rebasing: spare[..<part.count]))
            var start = 0
            for end in next where end > start {
                if end - start > 1 { sort(Part(rebasing: part[start..<end]), spare: spare) }
                start = end
            }
        }
    }

    private static func precedes(_ left: Entry, _ right: Entry) -> Bool {
        (left.key, left.sequence) < (right.key, right.sequence)
    }

    private static func insert(_ part: Part) {
        for index in part.indices.dropFirst() {
            let entry = part[index]
            var slot = index
            while slot > 0, precedes(entry, part[slot - 1]) {
                part[slot] = part[slot - 1]
                slot -= 1
            }
            part[slot] = entry
        }
    }

    /// Sorts entries with equal keys by sequence number; the radix passes are stable, so they usually are already.
    private static func compare(_ part: Part) {
        var part = part
        guard (1..<part.count).contains(where: { precedes(part[$0], part[$0 - 1]) }) else { return }
        part.sort(by: precedes)
    }
}
