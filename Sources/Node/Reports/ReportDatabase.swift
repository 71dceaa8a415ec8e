import Ledger
import SQLiteSupport

/// The SQLite file of sums from which a node answers reports.
///
/// It is derived from the journal alone, holds no personal data, and can be deleted and rebuilt at any time. Items and
/// locations appear as the ledger's keys, and times as seconds since 1970. Each page is verified when it is read.
///
/// ```
/// cursor      the last journal row that was read, and the start of the history if older rows were dropped
/// zone        the time zone in which each location's days were counted
/// sale        the takings by day, location, item and currency
/// store_sale  the same for all items together, as item 0, so that most reports read few rows
/// refusal     the refused requests by day, location (0 for none) and item (0 for all)
/// level       each stock level's units, when it first moved, and when it was last stocked, sold, changed and sold out
/// stockout    the periods without stock that have ended
/// ```
/// ``CostWriter``, ``ReturnWriter``, ``EvidenceWriter`` and ``LostSalesWriter`` describe their own tables.
final class ReportDatabase {
    /// The last journal row that was read, whose position and time distinguish it from the rows of another history.
    struct Cursor {
        let sequence: UInt64
        let position: Position
        let logTime: LogTime
        /// The time of the first row that was read, if older rows had been dropped.
        let historyStart: LogTime?
    }

    /// The version of the tables and of the way of counting; a file of any other version is rebuilt.
    private static let version: Int64 = 8
    private static let pageBytes = 4_096
    private static let checksumsSuffix = "-sums"

    // The tables aren't STRICT, so that a sum which overflows becomes a float and is read as the largest integer.
    private static let saleColumns = """
        (day INTEGER, location INTEGER, item INTEGER, currency TEXT, sales INTEGER, units INTEGER,
        returned INTEGER, gross INTEGER, discounts INTEGER, refunds INTEGER,
        quantity INTEGER, returned_quantity INTEGER,
        PRIMARY KEY (day, location, item, currency)) WITHOUT ROWID
        """
    // `cursor` comes first, because the checksums recognize their file by its first table.
    private static let tables = """
        CREATE TABLE cursor (sequence INTEGER, position INTEGER, log_time INTEGER, history_start INTEGER);
        INSERT INTO cursor VALUES (0, 0, 0, NULL);
        CREATE TABLE zone (location INTEGER PRIMARY KEY, name TEXT);
        CREATE TABLE sale \(saleColumns);
        CREATE TABLE store_sale \(saleColumns);
        CREATE TABLE refusal (day INTEGER, location INTEGER, item INTEGER, requests INTEGER, units INTEGER,
            quantity INTEGER, PRIMARY KEY (day, location, item)) WITHOUT ROWID;
        CREATE TABLE level (key INTEGER PRIMARY KEY, on_hand INTEGER, stocked INTEGER, sold INTEGER,
            changed INTEGER, out_since INTEGER, first INTEGER, usable INTEGER, reserved INTEGER);
        CREATE INDEX level_out ON level (out_since) WHERE out_since IS NOT NULL;
        CREATE TABLE stockout (key INTEGER, since INTEGER, until INTEGER);
        CREATE INDEX stockout_until ON stockout (until);
        CREATE INDEX stockout_level ON stockout (key, until);
        \(CostWriter.tables)
        \(ReturnWriter.table)
        \(EvidenceWriter.tables)
        \(LostSalesWriter.tables)
        PRAGMA user_version = \(version);
        """

    let connection: Connection
    private let path: String

    /// Opens or creates the file, and throws `.corrupt` if it has another version or its pages can't be verified.
    init(path: String, _ checksums: ChecksumVFS) throws(DatabaseError) {
        var gap: ChecksumGap?
        try checksums.beginChecking(
            path,
            checksumsPath: path + Self.checksumsSuffix,
            newFilePageBytes: Self.pageBytes
        ) { gap = $0 }
        if let gap {
            throw DatabaseError(
                gap == .noSpace ? .full : .corrupt,
                "the reports' file has no checksums"
            )
        }
        let connection = try Connection(
            path: path,
            mode: .write,
            busyMilliseconds: 1_000,
            checksumVFS: checksums
        )
        self.connection = connection
        self.path = path
        // A crash may lose the last transactions, which are then read from the journal again.
        try connection.execute(
            """
            PRAGMA page_size = \(Self.pageBytes); PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;
            PRAGMA cache_size = -32768; PRAGMA wal_autocheckpoint = 0
            """
        )
        if try connection.integer("SELECT count(*) FROM sqlite_schema") == 0 {
            try connection.transaction { () throws(DatabaseError) in
                try connection.execute(Self.tables)
            }
        }
        guard try connection.integer("PRAGMA user_version") == Self.version else {
            throw DatabaseError(.corrupt, "the reports' file has another version")
        }
        try emptyLog(ifLongerThan: 0)
    }

    /// Moves the write-ahead log's pages into the file, and truncates the log.
    ///
    /// SQLite's own checkpoints leave the log in place. If it were then damaged, the next start would lay its intact
    /// beginning over newer pages, and no checksum would object.
    func emptyLog(ifLongerThan bytes: Int = 4 << 20) throws(DatabaseError) {
        guard try FileOperations.read(path + "-wal", at: bytes, count: 1)?.count == 1 else {
            return
        }
        try connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    }

    /// Deletes the file, which must be closed.
    static func remove(path: String) {
        for suffix in ["-wal", "-shm", checksumsSuffix, ""] {
            FileOperations.removeIfThere(path + suffix)
        }
    }

    func cursor() throws(DatabaseError) -> Cursor {
        let row = try connection.prepare("SELECT * FROM cursor")
        guard try row.step() else {
            throw DatabaseError(.corrupt, "the reports' file has no cursor")
        }
        return Cursor(
            sequence: row.unsigned(0),
            position: Position(row.unsigned(1)),
            logTime: LogTime(microseconds: row.unsigned(2)),
            historyStart: row.isNull(3) ? nil : LogTime(microseconds: row.unsigned(3))
        )
    }

    /// Calls `body` for each row of a query.
    func forEachRow(_ sql: String, _ body: (Statement) -> Void) throws(DatabaseError) {
        let row = try connection.prepare(sql)
        while try row.step() { body(row) }
    }
}
