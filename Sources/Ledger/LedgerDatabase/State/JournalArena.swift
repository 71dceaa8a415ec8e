package import Ledger
package import SQLiteSupport

/// The journal rows of one write batch, encoded back to back in sequence order.
struct JournalArena: Sendable {
    struct Row: Sendable {
        var position: Position
        var logTime: LogTime
        var kind: JournalRow.Kind
        /// The offset at which the row's bytes end; they begin at the previous row's `end`.
        var end: Int
    }

    /// The sequence number of the first row.
    private(set) var firstSequence: UInt64 = 0
    private(set) var rows: [Row] = []
    private(set) var bytes: [UInt8] = []

    /// The sequence numbers of the rows.
    var sequences: Range<UInt64> { firstSequence..<firstSequence + UInt64(rows.count) }

    /// Reserves 25% more capacity than `other` uses, so that this arena rarely reallocates while it fills.
    mutating func reserve(like other: JournalArena) {
        rows.reserveCapacity(other.rows.count * 5 / 4)
        bytes.reserveCapacity(other.bytes.count * 5 / 4)
    }

    mutating func append(_ row: JournalRow) {
        if rows.isEmpty { firstSequence = row.sequence }
        precondition(
            row.sequence == sequences.upperBound,
            "journal rows are appended without a gap"
        )
        row.encode(into: &bytes)
        rows.append(
            Row(
                position: row.position,
                logTime: row.logTime,
                kind: row.kind,
                end: bytes.count
            )
        )
    }

    /// Copies the rows from `sequence` to the end; that row must be in the arena.
    func copy(from sequence: UInt64) -> AppendedRows {
        let first = Int(sequence - firstSequence)
        let start = extent(first).lowerBound
        return AppendedRows(
            firstSequence: sequence,
            positions: rows[first...].map(\.position),
            ends: rows[first...].map { $0.end - start },
            bytes: Array(bytes[start...])
        )
    }

    /// Returns the range in `bytes` of the row at `index`.
    @inline(__always)
    func extent(_ index: Int) -> Range<Int> {
        (index == 0 ? 0 : rows[index - 1].end)..<rows[index].end
    }

    /// Decodes the row with this sequence number, which must be in the arena.
    func row(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        let extent = extent(Int(sequence - firstSequence))
        return try bytes.span.bytes.extracting(extent).journalRow(sequence)
    }
}

extension RawSpan {
    /// Decodes these bytes as a journal row, and checks that it has the expected sequence number.
    package func journalRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        let row: JournalRow
        do throws(LedgerCodecError) {
            row = try JournalRow.decode(self)
        } catch {
            throw DatabaseError(.corrupt, "journal row \(sequence): \(error)")
        }
        guard row.sequence == sequence else {
            throw DatabaseError(
                .corrupt,
                "journal row \(sequence) contains the sequence number \(row.sequence)"
            )
        }
        return row
    }
}
