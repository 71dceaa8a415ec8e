package import Ledger
package import LedgerDatabase
package import SQLiteSupport

/// Reads the journal in order, for the change feed.
package struct ChangeReader {
    let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    private static let cutOff = DatabaseError(
        .notKept,
        "changes that old have left the database: read the current state again, or query the history"
    )

    /// Returns the next page of about `limit` journal rows after `sequence`, or nothing at the journal's end.
    ///
    /// A page is limited by a ``JournalPageBudget``, but never ends in the middle of a log entry. `recipients`
    /// supplies the changes of recipients that SQLite may lack.
    package func changes(
        after sequence: UInt64,
        limit: Int,
        recipients: (ReservationID) -> RecipientStatus = { _ in .unknown }
    ) throws(DatabaseError) -> [HistoryEntry] {
        try reader.snapshot { (reader) throws(DatabaseError) in
            guard sequence >= (try reader.rows.cut().sequence) else { throw Self.cutOff }
            var budget = JournalPageBudget(rows: limit)
            var rows = try reader.journal(sequence + 1...UInt64.max, limit: limit) { row in
                budget.take(row)
                return budget.isFull
            }
            if budget.isFull, let last = rows.last {
                // Add the remaining rows of the last log entry, whose number is bounded.
                let end = try reader.firstRow(
                    after: last.position,
                    through: try reader.header().ledger.journalSequence
                )
                if end > last.sequence + 1 {
                    rows += try reader.journal(last.sequence + 1...end - 1, limit: Int.max)
                }
            }
            var entries: [HistoryEntry] = []
            entries.reserveCapacity(rows.count)
            for row in rows { entries.append(try reader.entry(row, recipients: recipients)) }
            return entries
        }
    }

    /// Returns the sequence number of the last journal row at or before `position`.
    package func sequence(at position: Position) throws(DatabaseError) -> UInt64 {
        try reader.snapshot { (reader) throws(DatabaseError) in
            guard position >= (try reader.rows.cut().position) else { throw Self.cutOff }
            let last = try reader.header().ledger.journalSequence
            return try reader.firstRow(after: position, through: last) - 1
        }
    }

}
