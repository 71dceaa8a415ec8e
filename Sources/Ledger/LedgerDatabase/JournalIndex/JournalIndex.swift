import SQLiteSupport

/// Finds the journal rows that concern a term.
///
/// Use it within a read transaction, because the pending entries and the segments must be of the same state.
final class JournalIndex {
    private let pending: PendingJournalIndex
    private let segments: Statement
    private let segmentsBackwards: Statement
    private let leaf: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        pending = try PendingJournalIndex(connection)
        segments = try connection.prepare(
            """
            SELECT first, last, number FROM trace_segment
            WHERE first >= coalesce((SELECT s.first FROM trace_segment s
                WHERE s.first <= ?1 ORDER BY s.first DESC LIMIT 1), 0)
            ORDER BY first
            """
        )
        segmentsBackwards = try connection.prepare(
            """
            SELECT first, last, number FROM trace_segment WHERE first <= ?1 ORDER BY first DESC
            """
        )
        leaf = try connection.prepare(
            "SELECT key, entries FROM trace WHERE key <= ?1 ORDER BY key DESC LIMIT 1"
        )
    }

    /// Returns the sequence numbers of the first `limit` matching rows within `bounds`, in the requested order.
    func find(
        _ range: IndexTermRange,
        in bounds: ClosedRange<UInt64>,
        newestFirst: Bool,
        limit: Int
    ) throws(DatabaseError) -> [UInt64] {
        var found: [UInt64] = []
        /// Sorts one block of matches, adds them without duplicates, and returns whether more are needed.
        func take(_ block: inout [UInt64]) -> Bool {
            if newestFirst { block.sort(by: >) } else { block.sort() }
            for sequence in block where found.last != sequence && found.count < limit {
                found.append(sequence)
            }
            return found.count < limit
        }
        if newestFirst, found.count < limit {
            try pending.find(range, in: bounds, newestFirst: true, wantsMore: take)
        }
        if found.count < limit {
            try findInSegments(range, in: bounds, newestFirst: newestFirst, wantsMore: take)
        }
        if !newestFirst, found.count < limit {
            try pending.find(range, in: bounds, newestFirst: false, wantsMore: take)
        }
        return found
    }

    /// Passes each segment's unsorted matches within `bounds` to `wantsMore`, until that returns false.
    private func findInSegments(
        _ range: IndexTermRange,
        in bounds: ClosedRange<UInt64>,
        newestFirst: Bool,
        wantsMore: (inout [UInt64]) -> Bool
    ) throws(DatabaseError) {
        let rows = newestFirst ? segmentsBackwards : segments
        let start = newestFirst ? bounds.upperBound : bounds.lowerBound
        rows.bind(1, min(start, UInt64(Int64.max)))
        defer { rows.reset() }
        while try rows.step() {
            let first = rows.unsigned(0)
            let last = rows.unsigned(1)
            if newestFirst, last < bounds.lowerBound { return }
            if !newestFirst, first > bounds.upperBound { return }
            var block = try find(range, segment: rows.unsigned(2), base: first, bounds)
            guard wantsMore(&block) else { return }
        }
    }

    /// Returns the matches in one segment, which takes one read because all terms of a range share a leaf.
    private func find(
        _ range: IndexTermRange,
        segment: UInt64,
        base: UInt64,
        _ bounds: ClosedRange<UInt64>
    ) throws(DatabaseError) -> [UInt64] {
        let key = segment << IndexTerm.prefixBits | range.terms.lowerBound.prefix
        leaf.bind(1, key)
        defer { leaf.reset() }
        guard try leaf.step(), leaf.unsigned(0) >> IndexTerm.prefixBits == segment else {
            return []
        }
        return try leaf.withBytes(1) { bytes throws(DatabaseError) in
            try JournalIndexLeaf.find(range, in: bytes, base: base, bounds: bounds)
        }
    }
}
