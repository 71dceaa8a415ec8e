import Ledger
package import SQLiteSupport

/// The journal rows from before feature version 9, and the progress of the ``OldRowRedaction``.
///
/// Such rows may contain the text of recipients, and the journal index lacks their receipt numbers. The ``Migration``
/// lists both in tables, which are all that readers use.
/// ```
/// old_rows      one row with the values below, from the first entry of version 9 on
/// old_volume    the volumes with old rows that must still be redacted, by their last row
/// old_receipt   hash of a receipt number → old row
/// ```
package struct OldRows: Equatable, Sendable {
    static let schema = """
        CREATE TABLE IF NOT EXISTS old_rows (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            last INTEGER NOT NULL,
            last_read INTEGER NOT NULL,
            needs_compaction INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE IF NOT EXISTS old_volume (
            last INTEGER PRIMARY KEY,
            is_read INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE IF NOT EXISTS old_receipt (
            hash INTEGER NOT NULL,
            sequence INTEGER NOT NULL,
            PRIMARY KEY (hash, sequence)
        ) STRICT, WITHOUT ROWID;
        """

    /// The last old row, which is the same on every node.
    package var last: UInt64
    /// The last row of the `journal` table that is redacted.
    var lastRead: UInt64
    /// Whether free pages, or the unused parts of other pages, may still hold the text of recipients.
    var needsCompaction: Bool

    var isJournalRead: Bool { lastRead >= last }
}

extension RowReader {
    /// Returns nil if the ledger is below feature version 9 and all rows are old.
    package func oldRows() throws(DatabaseError) -> OldRows? {
        let row = try connection.prepare("SELECT last, last_read, needs_compaction FROM old_rows")
        guard try row.step() else { return nil }
        return OldRows(
            last: row.unsigned(0),
            lastRead: row.unsigned(1),
            needsCompaction: row.integer(2) != 0
        )
    }
}

extension DatabaseReader {
    /// Whether the ledger is at feature version 9, and its pages or volumes may still hold recipients of old rows.
    package func isMovingRecipients() throws(DatabaseError) -> Bool {
        try snapshot { (reader) throws(DatabaseError) in
            guard let old = try rows.oldRows() else { return false }
            if !old.isJournalRead || old.needsCompaction { return true }
            return try !oldVolumes().isEmpty
        }
    }

    /// Returns the volumes that may hold recipients and that the node hasn't dropped, oldest first.
    func oldVolumes() throws(DatabaseError) -> [SealedVolume] {
        let pending = try connection.prepare(
            """
            SELECT * FROM volume
            WHERE last IN (SELECT last FROM old_volume) OR NOT EXISTS (SELECT * FROM old_rows) ORDER BY last
            """
        )
        let volumes = try pending.all(VolumeTables.volume)
        guard !volumes.isEmpty else { return [] }
        let dropped = try archive.dropped()
        return volumes.filter { $0.end.sequence > dropped }
    }

    /// Returns the newest old volume that the ``Migration`` couldn't read; it has read none before that one.
    func unlistedVolume() throws(DatabaseError) -> Volume? {
        let unread = try IndexedRequests(connection).forgottenRows()
        return try oldVolumes().last { $0.volume.rows.lowerBound <= unread }?.volume
    }

    /// Throws if the tables may lack recipients or receipts of old rows.
    func requireOldRowsListed() throws(DatabaseError) {
        guard let volume = try unlistedVolume() else { return }
        throw DatabaseError(
            .volumeMissing,
            """
            the volume \(volume.name) was missing when this node opened its database, so its recipients and receipts \
            can't be searched: restart the node once the volume is back
            """
        )
    }

    /// Returns the old rows that are listed under the hash of a receipt number.
    func oldReceipts(_ hash: UInt64) throws(DatabaseError) -> [UInt64] {
        let statement = try connection.prepare("SELECT sequence FROM old_receipt WHERE hash = ?1")
        return try statement.bind(values: hash).all { $0.unsigned(0) }
    }
}
