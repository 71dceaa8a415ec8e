import Ledger
import SQLiteSupport

/// Writes the tables about ``OldRows``, within the caller's transaction.
struct OldRowWriter {
    private let reader: DatabaseReader
    private let orders: OrderWriter
    private let receiptInsert: Statement
    private var connection: Connection { reader.connection }

    init(_ reader: DatabaseReader, _ orders: OrderWriter) throws(DatabaseError) {
        self.reader = reader
        self.orders = orders
        receiptInsert = try reader.connection.prepare(
            "INSERT OR IGNORE INTO old_receipt VALUES (?1, ?2)"
        )
    }

    /// Copies an old row's recipients and receipt number into their tables; repeating it changes nothing.
    func list(_ row: JournalRow) throws(DatabaseError) {
        if row.hasRecipientText { try orders.adopt(row) }
        guard let receipt = row.receipt else { return }
        try receiptInsert.bind(values: reader.hasher.hash(receipt), row.sequence).run()
    }

    /// Lists the rows of old log entries that are applied after the migration, and records where those end.
    func note(_ batch: WriteBatch) throws(DatabaseError) {
        guard try reader.rows.oldRows() == nil else { return }
        for sequence in batch.journal.sequences where sequence <= batch.lastOldRow ?? .max {
            try list(try batch.journal.row(sequence))
        }
        guard let last = batch.lastOldRow else { return }
        // If rows were ever archived, their bytes may be in any page that SQLite has freed or reused since.
        try connection.execute(
            """
            INSERT INTO old_rows VALUES (1, \(last), 0, EXISTS (SELECT * FROM volume));
            INSERT INTO old_volume SELECT last, 0 FROM volume;
            """
        )
    }

    /// Adds a newly sealed volume to the old ones, if its rows may not have been redacted when it was written.
    func note(_ sealed: SealedVolume) throws(DatabaseError) {
        guard let old = try reader.rows.oldRows(), !old.isJournalRead,
            sealed.volume.rows.lowerBound <= old.last
        else { return }
        try connection.execute(
            """
            INSERT INTO old_volume VALUES (\(sealed.end.sequence), 0);
            UPDATE old_rows SET needs_compaction = 1;
            """
        )
    }

    /// Redacts the next batch of old rows in the `journal` table.
    func redactNextRows() throws(DatabaseError) {
        guard let old = try reader.rows.oldRows(), !old.isJournalRead else { return }
        let rows = try reader.journal(
            old.lastRead + 1...old.last,
            limit: Int(reader.limits.cutRows)
        )
        let update = try connection.prepare("UPDATE journal SET body = ?2 WHERE sequence = ?1")
        let named = rows.filter(\.hasRecipientText)
        for row in named { try update.bind(values: row.sequence, row.redacted.storedBytes).run() }
        try connection.execute(
            """
            UPDATE old_rows SET last_read = \(rows.last?.sequence ?? old.last),
                needs_compaction = needs_compaction OR \(!named.isEmpty)
            """
        )
    }

    /// Records that the volume with these rows has no text of recipients, and has this checksum from now on.
    func finish(_ volume: Volume) throws(DatabaseError) {
        try connection.execute(
            """
            UPDATE volume SET checksum = \(volume.checksum) WHERE last = \(volume.rows.upperBound);
            DELETE FROM old_volume WHERE last = \(volume.rows.upperBound);
            """
        )
    }

    /// Rebuilds every page from the rows alone, which is SQLite's only way to clear the unused parts of pages.
    ///
    /// No transaction may be open. A plain VACUUM would put its copy into memory or into the system's temporary
    /// directory, which may both be too small.
    func compact(_ file: DatabaseFile) throws(DatabaseError) {
        let needed = 2 * (try connection.databaseBytes()) + file.limits.snapshotCopyReserveBytes
        guard case let free = try file.freeBytes(), free < needed else {
            defer { file.removeCompactedCopy() }
            try connection.compact(through: file.compactedPath)
            return try connection.execute("UPDATE old_rows SET needs_compaction = 0")
        }
        throw DatabaseError(
            .full,
            """
            clearing old recipients from the unused parts of \(file.path) needs \(needed) free bytes once, but only \
            \(free) are free: make space on that disk
            """
        )
    }
}

extension JournalRow {
    /// Whether the row contains a recipient's name, contact or address.
    var hasRecipientText: Bool {
        ordersWithRecipient.contains { $0.recipient?.isRedacted == false }
    }
}
