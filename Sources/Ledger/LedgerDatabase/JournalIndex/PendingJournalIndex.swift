import SQLiteSupport

/// Searches the index entries that are not yet sorted into a segment, which can amount to megabytes.
///
/// It reads them by *stretches*, the blocks that begin within the same 256 rows, and caches a Bloom filter for each
/// stretch. Blocks never change, so later queries read only the stretches that may match.
final class PendingJournalIndex {
    private struct Stretch {
        /// The range of rows at which the stretch's blocks may begin, which still grows for the newest stretch.
        var firsts: ClosedRange<UInt64>
        var filter: TermBloomFilter
    }

    private static let stretchRows = JournalIndexBlock.rowsMax

    private let ends: Statement
    private let blocks: Statement
    /// The first row of the first pending block, which advances whenever a segment is written.
    private var origin: UInt64 = 0
    private var stretches: [Stretch?] = []

    init(_ connection: Connection) throws(DatabaseError) {
        ends = try connection.prepare(
            """
            SELECT (SELECT min(first) FROM trace_pending), (SELECT max(first) FROM trace_pending),
                (SELECT max(first) FROM trace_pending WHERE first <= ?1)
            """
        )
        blocks = try connection.prepare(
            "SELECT first, entries FROM trace_pending WHERE first BETWEEN ?1 AND ?2"
        )
    }

    /// Passes each stretch's unsorted matches within `bounds` to `wantsMore`, until that returns false.
    func find(
        _ range: IndexTermRange,
        in bounds: ClosedRange<UInt64>,
        newestFirst: Bool,
        wantsMore: (inout [UInt64]) -> Bool
    ) throws(DatabaseError) {
        guard let waiting = try firsts(from: bounds.lowerBound),
            waiting.lowerBound <= bounds.upperBound
        else { return }
        let oldest = stretch(of: waiting.lowerBound)
        let newest = stretch(of: min(waiting.upperBound, bounds.upperBound))
        while stretches.count <= newest { stretches.append(nil) }
        for step in 0...newest - oldest {
            let number = newestFirst ? newest - step : oldest + step
            let start = origin + UInt64(number) * Self.stretchRows
            let firsts = start...min(start + Self.stretchRows - 1, waiting.upperBound)
            if stretches[number]?.firsts != firsts {
                var terms: [IndexTerm] = []
                try forEach(in: firsts) { term, _ in terms.append(term) }
                stretches[number] = Stretch(firsts: firsts, filter: TermBloomFilter(terms))
            }
            guard stretches[number]?.filter.mayHave(range) == true else { continue }
            var found: [UInt64] = []
            try forEach(in: firsts) { term, sequence in
                if range.isConcerned(by: term), bounds.contains(sequence) { found.append(sequence) }
            }
            guard wantsMore(&found) else { return }
        }
    }

    private func stretch(of first: UInt64) -> Int { Int((first - origin) / Self.stretchRows) }

    /// Returns the range of first rows of the blocks that may cover `sequence` or later, or nil if none is pending.
    private func firsts(from sequence: UInt64) throws(DatabaseError) -> ClosedRange<UInt64>? {
        ends.bind(1, sequence)
        defer { ends.reset() }
        guard try ends.step(), !ends.isNull(0) else { return nil }
        guard ends.integer(0) > 0 else {
            throw DatabaseError(
                .corrupt,
                "a block of the journal index begins at the invalid row \(ends.integer(0))"
            )
        }
        if ends.unsigned(0) != origin { (origin, stretches) = (ends.unsigned(0), []) }
        return (ends.isNull(2) ? origin : ends.unsigned(2))...ends.unsigned(1)
    }

    @inline(__always)
    private func forEach(
        in firsts: ClosedRange<UInt64>,
        _ body: (IndexTerm, UInt64) -> Void
    ) throws(DatabaseError) {
        blocks.bind(values: firsts.lowerBound, firsts.upperBound)
        defer { blocks.reset() }
        while try blocks.step() {
            let first = blocks.unsigned(0)
            try blocks.withBytes(1) { bytes throws(DatabaseError) in
                try JournalIndexBlock.forEach(bytes, first: first, body)
            }
        }
    }
}
