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
        if newestFirst {
            try findPending(range, bounds, newestFirst, limit, &found)
            try findInSegments(range, bounds, newestFirst, limit, &found)
        } else {
            try findInSegments(range, bounds, newestFirst, limit, &found)
            try findPending(range, bounds, newestFirst, limit, &found)
        }
        return found
    }

    private func findPending(
        _ range: IndexTermRange,
        _ bounds: ClosedRange<UInt64>,
        _ newestFirst: Bool,
        _ limit: Int,
        _ found: inout [UInt64]
    ) throws(DatabaseError) {
        guard found.count < limit else { return }
        try pending.find(range, in: bounds, newestFirst: newestFirst) { block in
            Self.take(&block, newestFirst, limit, &found)
            return found.count < limit
        }
    }

    private func findInSegments(
        _ range: IndexTermRange,
        _ bounds: ClosedRange<UInt64>,
        _ newestFirst: Bool,
        _ limit: Int,
        _ found: inout [UInt64]
    ) throws(DatabaseError) {
        guard found.count < limit else { return }
        let rows = newestFirst ? segmentsBackwards : segments
        let start = newestFirst ? bounds.upperBound : bounds.lowerBound
        rows.bind(1, min(start, UInt64(Int64.max)))
        defer { rows.reset() }
        while found.count < limit, try rows.step() {
            let first = rows.unsigned(0)
            let last = rows.unsigned(1)
            if newestFirst, last < bounds.lowerBound { return }
            if !newestFirst, first > bounds.upperBound { return }
            var block: [UInt64] = []
            try find(range, segment: rows.unsigned(2), base: first, bounds, &block)
            Self.take(&block, newestFirst, limit, &found)
        }
    }

    /// Appends the matches in one segment, which takes one read because all terms of a range share a leaf.
    private func find(
        _ range: IndexTermRange,
        segment: UInt64,
        base: UInt64,
        _ bounds: ClosedRange<UInt64>,
        _ block: inout [UInt64]
    ) throws(DatabaseError) {
        let key = segment << IndexTerm.prefixBits | range.terms.lowerBound.prefix
        leaf.bind(1, key)
        defer { leaf.reset() }
        guard try leaf.step(), leaf.unsigned(0) >> IndexTerm.prefixBits == segment else { return }
        // A closure with typed throws can't capture the inout argument, so collect into a local.
        var sequences: [UInt64] = []
        try leaf.withBytes(1) { bytes throws(DatabaseError) in
            try JournalIndexLeaf.find(
                range,
                in: bytes,
                base: base,
                bounds: bounds,
                into: &sequences
            )
        }
        block += sequences
    }

    /// Sorts the matches in `block` and appends them to `found` without duplicates, up to `limit`.
    private static func take(
        _ block: inout [UInt64],
        _ newestFirst: Bool,
        _ limit: Int,
        _ found: inout [UInt64]
    ) {
        if newestFirst { block.sort(by: >) } else { block.sort() }
        for sequence in block where found.last != sequence {
            guard found.count < limit else { return }
            found.append(sequence)
        }
    }
}
