package import Ledger
package import SQLiteSupport

/// The tables that describe the journal rows that were archived into volumes.
///
/// ```
/// volume         the sealed volumes, which cover the journal from its first row without a gap
/// journal_cut    the cut: `journal` is complete after this row. It advances to the last volume's end in steps
/// kept           rows up to the cut that remain in `journal` because their document is open or changed later
/// opening_level  each stock level as of the cut
/// opening_edit   the number of edits of each item, location or offer up to the cut
/// reopened       retired reservations that were reopened, so that lists omit their archived versions
/// ```
package final class VolumeTables {
    static let schema = """
        CREATE TABLE IF NOT EXISTS volume (
            last INTEGER PRIMARY KEY,
            position INTEGER NOT NULL,
            log_time INTEGER NOT NULL,
            first INTEGER NOT NULL,
            checksum INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE IF NOT EXISTS journal_cut (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            sequence INTEGER NOT NULL,
            position INTEGER NOT NULL,
            log_time INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE IF NOT EXISTS kept (
            document TEXT NOT NULL,
            sequence INTEGER NOT NULL,
            PRIMARY KEY (document, sequence)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS opening_level (
            key INTEGER PRIMARY KEY,
            \(Schema.levelColumns)
        ) STRICT;
        CREATE TABLE IF NOT EXISTS opening_edit (
            sku TEXT NOT NULL,
            location TEXT NOT NULL,
            count INTEGER NOT NULL,
            PRIMARY KEY (sku, location)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS reopened (
            reservation TEXT NOT NULL,
            taken_at INTEGER NOT NULL,
            sequence INTEGER NOT NULL,
            PRIMARY KEY (reservation, taken_at)
        ) STRICT, WITHOUT ROWID;
        """

    private let connection: Connection
    private let cutRow: Statement
    private let next: Statement
    private let previous: Statement
    private let opening: Statement
    private let reopening: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        cutRow = try connection.prepare("SELECT sequence, position, log_time FROM journal_cut")
        next = try connection.prepare("SELECT * FROM volume WHERE last >= ?1 ORDER BY last LIMIT 1")
        previous = try connection.prepare("SELECT * FROM volume ORDER BY last DESC LIMIT 1")
        opening = try connection.prepare(
            "SELECT \(LevelColumns.names) FROM opening_level WHERE key = ?1"
        )
        reopening = try connection.prepare(
            "SELECT sequence FROM reopened WHERE reservation = ?1 AND taken_at = ?2"
        )
    }

    func cut() throws(DatabaseError) -> JournalPoint {
        try cutRow.first(Self.point) ?? JournalPoint()
    }

    /// Returns the volume that contains a journal row, or nil if the row is newer than all volumes.
    func volume(with sequence: UInt64) throws(DatabaseError) -> SealedVolume? {
        try next.bind(values: sequence).first(Self.volume)
    }

    package func last() throws(DatabaseError) -> SealedVolume? {
        try previous.first(Self.volume)
    }

    func all() throws(DatabaseError) -> [SealedVolume] {
        try connection.prepare("SELECT * FROM volume ORDER BY last").all(Self.volume)
    }

    package func openingLevel(_ key: LevelKey) throws(DatabaseError) -> StockLevel? {
        try opening.bind(values: key.rawValue).first { LevelColumns.level($0) }
    }

    /// Whether the reservation was reopened by a journal row after `sequence`.
    package func isReopened(
        _ reservation: Reservation,
        after sequence: UInt64
    ) throws(DatabaseError) -> Bool {
        reopening.bind(values: reservation.id.text, reservation.takenAt.microseconds)
        return try reopening.first { $0.unsigned(0) > sequence } ?? false
    }

    private static func point(_ row: Statement) -> JournalPoint {
        JournalPoint(
            sequence: row.unsigned(0),
            position: Position(row.unsigned(1)),
            logTime: LogTime(microseconds: row.unsigned(2))
        )
    }

    static func volume(_ row: Statement) -> SealedVolume {
        let end = point(row)
        let rows = min(row.unsigned(3), end.sequence)...end.sequence
        return SealedVolume(
            volume: Volume(rows: rows, checksum: UInt32(truncatingIfNeeded: row.integer(4))),
            end: end
        )
    }
}

extension RowReader {
    /// Returns the cut, which is the last journal row that was archived, or all zeros if none was.
    ///
    /// Rows up to the cut remain in the database only if their document still needs them.
    package func cut() throws(DatabaseError) -> JournalPoint {
        try volumes.cut()
    }

    /// Whether a journal row is still in the database, given the current cut.
    package func has(_ sequence: UInt64, cut: UInt64) throws(DatabaseError) -> Bool {
        if sequence > cut { return true }
        return try journalKind(sequence) != nil
    }

    package func retention() throws(DatabaseError) -> Retention {
        guard case .retention(let found)? = try storeRecord(.retention) else { return Retention() }
        return found
    }
}
