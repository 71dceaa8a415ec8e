/// Sorts traces by term, those of one term by sequence.
///
/// A radix sort from the top: a segment has some hundred thousand traces, most of them hashes, for which
/// comparisons cost several times as much. After one pass each part fits into the processor's cache.
enum TraceSort {
    /// So few are compared.
    private static let fewMax = 20

    static func sort(_ entries: inout [TraceEntry]) {
        var spare = entries
        entries.withUnsafeMutableBufferPointer { entries in
            spare.withUnsafeMutableBufferPointer { sort(entries, spare: $0) }
        }
    }

    private typealias Part = UnsafeMutableBufferPointer<TraceEntry>

    private static func sort(_ part: Part, spare: Part) {
        guard part.count > 1 else { return }
        let first = part[0].term.rawValue
        let differing = part.reduce(0) { $0 | ($1.term.rawValue ^ first) }
        guard differing != 0, part.count > fewMax else { return compare(part) }
        // The topmost eight bits from where the terms differ.
        let shift = max(56 - differing.leadingZeroBitCount, 0)
        func digit(_ entry: TraceEntry) -> Int { Int(entry.term.rawValue &>> shift & 0xFF) }
        var next = [Int](repeating: 0, count: 257)
        for entry in part { next[digit(entry) + 1] += 1 }
        for digit in 1..<next.count { next[digit] += next[digit - 1] }
        for entry in part {
            spare[next[digit(entry)]] = entry
            next[digit(entry)] += 1
        }
        _ = part.update(fromContentsOf: Part(rebasing: spare[..<part.count]))
        var start = 0
        for end in next where end > start {
            sort(Part(rebasing: part[start..<end]), spare: spare)
            start = end
        }
    }

    /// The passes keep the order in which traces came, which is nearly that of their sequences.
    private static func compare(_ part: Part) {
        var part = part
        func precedes(_ left: TraceEntry, _ right: TraceEntry) -> Bool {
            (left.term.rawValue, left.sequence) < (right.term.rawValue, right.sequence)
        }
        guard (1..<part.count).contains(where: { precedes(part[$0], part[$0 - 1]) }) else { return }
        part.sort(by: precedes)
    }
}
