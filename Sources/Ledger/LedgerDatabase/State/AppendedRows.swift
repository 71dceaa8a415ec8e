package import Ledger
package import SQLiteSupport

/// Neighbouring rows of the journal as bytes, for whoever follows the ledger before SQLite has them.
package struct AppendedRows: Sendable {
    /// The sequence of the first row.
    package let firstSequence: UInt64
    /// The position of each row.
    package let positions: [Position]
    /// Where each row ends in ``bytes``.
    let ends: [Int]
    let bytes: [UInt8]
}

extension AppendedRows {
    /// Neighbouring rows, at least one, as their bytes.
    package init(_ rows: [JournalRow]) {
        precondition(!rows.isEmpty, "there are rows")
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

    /// The sequences of the rows; never empty.
    package var sequences: ClosedRange<UInt64> {
        firstSequence...firstSequence + UInt64(positions.count) - 1
    }

    /// What they take in memory, roughly.
    package var byteCount: Int { bytes.count + positions.count * 16 }

    /// The row with a sequence that is here.
    package func row(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        try bytes.span.bytes.extracting(extent(sequence)).journalRow(sequence)
    }

    /// See ``JournalRow/soleLocation(of:)``; what is wrong with a row shows when it is read whole.
    package func soleLocation(_ sequence: UInt64) -> LocationKey? {
        try? JournalRow.soleLocation(of: bytes.span.bytes.extracting(extent(sequence)))
    }

    private func extent(_ sequence: UInt64) -> Range<Int> {
        let index = Int(sequence - firstSequence)
        return (index == 0 ? 0 : ends[index - 1])..<ends[index]
    }
}

extension SQLiteLedgerState {
    /// Copies of the rows behind a sequence that are not in SQLite for certain, in order.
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
