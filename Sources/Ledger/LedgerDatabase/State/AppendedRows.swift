package import Ledger
package import SQLiteSupport

/// Consecutive encoded journal rows, which subscribers can read before the rows are committed to SQLite.
package struct AppendedRows: Sendable {
    /// The sequence number of the first row.
    package let firstSequence: UInt64
    /// The log position of each row.
    package let positions: [Position]
    /// The offset in ``bytes`` at which each row ends.
    let ends: [Int]
    let bytes: [UInt8]
}

extension AppendedRows {
    /// Encodes one or more consecutive journal rows.
    package init(_ rows: [JournalRow]) {
        precondition(!rows.isEmpty, "there must be at least one row")
        var bytes: [UInt8] = []
        var ends: [Int] = []
        for row in rows {
            row.encode(into: &bytes)
            ends.append(bytes.count)
        }
        self.init(
            firstSequence: rows[0].sequence,
            positions: rows.map(\.position),
            ends: ends,
            bytes: bytes
        )
    }

    /// The sequence numbers of the rows.
    package var sequences: ClosedRange<UInt64> {
        firstSequence...firstSequence + UInt64(positions.count) - 1
    }

    /// The approximate size of the rows in memory.
    package var byteCount: Int { bytes.count + positions.count * 16 }

    /// Decodes the row with this sequence number, which must be in ``sequences``.
    package func row(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        try bytes.span.bytes.extracting(extent(sequence)).journalRow(sequence)
    }

    /// Returns the row's ``JournalRow/soleLocation(of:)``; decoding errors give nil here, and surface in `row(_:)`.
    package func soleLocation(_ sequence: UInt64) -> LocationKey? {
        try? JournalRow.soleLocation(of: bytes.span.bytes.extracting(extent(sequence)))
    }

    private func extent(_ sequence: UInt64) -> Range<Int> {
        let index = Int(sequence - firstSequence)
        return (index == 0 ? 0 : ends[index - 1])..<ends[index]
    }
}

extension SQLiteLedgerState {
    /// Returns copies of the journal rows after `sequence` that may not be committed to SQLite yet, in order.
    package func appendedRows(after sequence: UInt64) -> [AppendedRows] {
        guard header.journalSequence > sequence else { return [] }
        var copies: [AppendedRows] = []
        let first = sealed.lastIndex { $0.batch.header.ledger.journalSequence <= sequence }
        for sealed in sealed[(first.map { $0 + 1 } ?? 0)...] {
            sealed.batch.journal.append(to: &copies, after: sequence)
        }
        open.journal.append(to: &copies, after: sequence)
        return copies
    }
}

extension JournalArena {
    fileprivate func append(to copies: inout [AppendedRows], after sequence: UInt64) {
        guard !rows.isEmpty, sequences.upperBound > sequence + 1 else { return }
        copies.append(copy(from: max(firstSequence, sequence + 1)))
    }
}
