import Ledger
package import SQLiteSupport

/// The progress of the ``OldRowUpgrade``.
///
/// *Old rows* are the journal rows from before feature version 9. They may contain the text of recipients, and the
/// journal index lacks their receipt numbers.
/// ```
/// old_rows      one row with the values below, from the first entry of version 9 on
/// old_volume    the volumes with old rows that must still be read or rewritten, by their last row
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
    /// The last row of the `journal` table that the upgrade has read and redacted.
    var lastRead: UInt64
    /// Whether free pages, or the unused parts of other pages, may still hold the text of recipients.
    var needsCompaction: Bool

    var isJournalRead: Bool { lastRead >= last }
}

extension RowReader {
    /// Returns the progress of the upgrade, or nil if the ledger is below feature version 9 and all rows are old.
    package func oldRows() throws(DatabaseError) -> OldRows? {
        guard try connection.hasTable("old_receipt") else { return nil }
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

    /// Returns the volumes that the upgrade hasn't finished and the node hasn't dropped, newest first.
    func oldVolumes() throws(DatabaseError) -> [(sealed: SealedVolume, isRead: Bool)] {
        var volumes: [(sealed: SealedVolume, isRead: Bool)] = []
        if try rows.oldRows() == nil {
            volumes = try rows.volumes?.all().map { ($0, false) } ?? []
        } else {
            let pending = try connection.prepare(
                "SELECT volume.*, is_read FROM old_volume CROSS JOIN volume USING (last) ORDER BY last"
            )
            while try pending.step() {
                volumes.append((VolumeTables.volume(pending), pending.integer(5) != 0))
            }
        }
        guard !volumes.isEmpty else { return [] }
        let dropped = try archive.dropped()
        return volumes.reversed().filter { $0.sealed.end.sequence > dropped }
    }

    /// Returns the volumes whose recipients and receipts are not in the database's tables yet, newest first.
    func unreadVolumes() throws(DatabaseError) -> [Volume] {
        try oldVolumes().filter { !$0.isRead }.map(\.sealed.volume)
    }

    /// Calls `body` with the old rows of the `journal` table that the upgrade hasn't read, if `isWanted` selects them.
    func forEachUnreadRow(
        where isWanted: (RawSpan) -> Bool,
        _ body: (JournalRow) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        let old = try rows.oldRows()
        let statement = try connection.prepare(
            "SELECT sequence, body FROM journal WHERE sequence > ?1 AND sequence <= ?2"
        )
        statement.bind(1, old?.lastRead ?? 0)
        statement.bind(2, old?.last ?? UInt64(Int64.max))
        while try statement.step() {
            guard try statement.withBytes(1, { isWanted($0.bytes) }) else { continue }
            try body(try statement.journalRow(statement.unsigned(0), in: 1))
        }
    }

    /// Calls `body` with each row of a volume; call it within a read transaction.
    func forEachRow(
        in volume: Volume,
        _ body: (JournalRow) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        let file = try self.volume(with: volume.rows.lowerBound)
        for sequence in volume.rows { try body(try file.row(sequence)) }
    }

    /// Returns the old rows that the upgrade has listed under the hash of a receipt number.
    func oldReceipts(_ hash: UInt64) throws(DatabaseError) -> [UInt64] {
        guard try rows.oldRows() != nil else { return [] }
        let statement = try connection.prepare("SELECT sequence FROM old_receipt WHERE hash = ?1")
        statement.bind(1, hash)
        var sequences: [UInt64] = []
        while try statement.step() { sequences.append(statement.unsigned(0)) }
        return sequences
    }
}
