import AgentCore
package import Ledger
package import SQLiteSupport

/// Creates, opens and verifies the database file of a store's agent.
package enum AgentFile {
    /// The SQLite application id ("Esto" in ASCII), which tells this file apart from other programs' databases.
    static let applicationID: Int64 = 0x4573_746F
    static let schemaVersion: Int64 = 2

    private static let schema = """
        CREATE TABLE outbox (
            sequence INTEGER PRIMARY KEY,
            epoch INTEGER NOT NULL,
            previous_hash BLOB NOT NULL,
            hash BLOB NOT NULL,
            kind INTEGER NOT NULL,
            version INTEGER NOT NULL,
            payload BLOB NOT NULL,
            claimed_us INTEGER NOT NULL,
            request TEXT,
            sale TEXT,
            till BLOB
        ) STRICT;
        CREATE UNIQUE INDEX outbox_request ON outbox (request) WHERE request IS NOT NULL;
        CREATE INDEX outbox_sale ON outbox (sale) WHERE sale IS NOT NULL;
        CREATE TABLE record (
            kind INTEGER NOT NULL,
            name TEXT NOT NULL,
            label TEXT NOT NULL,
            value BLOB NOT NULL,
            PRIMARY KEY (kind, name)
        ) STRICT, WITHOUT ROWID;
        """

    /// Generates a random instance id of 32 hex digits for a new database.
    package static func mintInstance(
        using random: inout some RandomNumberGenerator
    ) -> Reference {
        let digits = (0..<2).map { _ in
            let digits = String(random.next() as UInt64, radix: 16)
            return String(repeating: "0", count: 16 - digits.utf8.count) + digits
        }
        return Reference(unchecked: digits.joined())
    }

    /// Opens a store's database, and creates it if it doesn't exist.
    ///
    /// - Parameters:
    ///   - path: The database file.
    ///   - location: The store.
    ///   - instance: The id to give a new database, which is random and has at most 32 bytes.
    ///   - busyMilliseconds: How long to wait for another process that has the file locked.
    ///   - checksIntegrity: Whether to refuse a damaged database, whose allotments can't be trusted. Without it,
    ///     an older schema isn't migrated, and only the head and the facts may be read.
    /// - Returns: The agent's rows.
    /// - Throws: An error if the file is not an agent's, has another schema version, belongs to another store or is damaged.
    package static func open(
        _ path: String,
        location: LocationID,
        instance: Reference,
        busyMilliseconds: Int32 = 5_000,
        checksIntegrity: Bool = true
    ) throws(DatabaseError) -> SQLiteAgentRows {
        guard instance.text.utf8.count <= 32 else {
            throw DatabaseError(.sqlite, "an agent's instance id must have at most 32 bytes")
        }
        // Check before SQLite opens the file, because SQLite would replace a damaged write-ahead log with a new one.
        if checksIntegrity, try WriteAheadLog.hasLostTransactions(of: path) {
            throw DatabaseError(.corrupt, "the write-ahead log of \(path) is damaged; \(remedy)")
        }
        let connection = try Connection(
            path: path,
            mode: .write,
            busyMilliseconds: busyMilliseconds
        )
        // Lock the file exclusively before the first read and until it is closed, so that no other connection's
        // checkpoint can collide with a commit. Sorting uses memory, so it needs no temporary file.
        try connection.execute("PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = MEMORY")
        let application = try connection.integer("PRAGMA application_id")
        let version = try connection.integer("PRAGMA user_version")
        let tables = try connection.integer("SELECT count(*) FROM sqlite_schema")
        let isNew = application == 0 && version == 0 && tables == 0
        guard isNew || application == applicationID else {
            throw DatabaseError(.unrecognizedFile, "\(path) is not a store agent's database")
        }
        guard isNew || (1...schemaVersion).contains(version) else {
            throw DatabaseError(
                .unrecognizedFile,
                """
                \(path) has schema version \(version), but this release supports only versions up to \(schemaVersion); run \
                the release that wrote it
                """
            )
        }
        // Full syncs ensure that a sale is on the disk before it is confirmed to the till.
        try connection.execute(
            "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = OFF"
        )
        if isNew {
            try make(location, instance, on: connection, path)
        } else if checksIntegrity {
            try check(connection, path)
        }
        let rows = try SQLiteAgentRows(connection, path)
        let head = try rows.head()
        guard head.location == location else {
            throw DatabaseError(
                .unrecognizedFile,
                "\(path) belongs to store \(head.location), not to \(location)"
            )
        }
        if checksIntegrity {
            try check(head, rows: rows, path)
            try rows.readCodes()
            if version == 1 { try migrate(rows, path) }
            try rows.recipients.countErased()
            // Remove what a crash left after the end of the write-ahead log. If the next transaction were torn too,
            // those frames would look like a later transaction. On a full disk this fails, and they stay.
            try? connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        }
        return rows
    }

    private static func make(
        _ location: LocationID,
        _ instance: Reference,
        on connection: Connection,
        _ path: String
    ) throws(DatabaseError) {
        try connection.transaction { () throws(DatabaseError) in
            try connection.execute(schema + RecipientTable.schema)
            try connection.execute("PRAGMA application_id = \(applicationID)")
            try connection.execute("PRAGMA user_version = \(schemaVersion)")
            let rows = try SQLiteAgentRows(connection, path)
            try rows.put(
                .head(AgentHead(location: location, instance: instance)),
                .head
            )
        }
    }

    /// Migrates schema 1, whose records and free space may hold recipients, which schema 2 has only in their table.
    ///
    /// Each step can be repeated, and the version rises last.
    private static func migrate(_ rows: SQLiteAgentRows, _ path: String) throws(DatabaseError) {
        let (connection, copy) = (rows.connection, path + "-compacted")
        defer { for suffix in ["", "-journal"] { FileOperations.removeIfThere(copy + suffix) } }
        do throws(DatabaseError) {
            try connection.transaction { () throws(DatabaseError) in
                try connection.execute(RecipientTable.schema)
                try rows.rewriteOrders()
            }
            try connection.compact(through: copy)
            try connection.execute("PRAGMA user_version = \(schemaVersion)")
        } catch {
            guard error.code == .full else { throw error }
            // With the table, the agent can work, so it starts on a full disk too. The next start tries again.
            let tables = "SELECT count(*) FROM sqlite_schema WHERE name = 'recipient'"
            guard try connection.integer(tables) == 0 else { return }
            throw DatabaseError(
                .full,
                "\(path) can't be upgraded, because its disk is full; make space, and start again"
            )
        }
    }

    /// Runs SQLite's integrity check, because the agent must not sell from a damaged file.
    private static func check(_ connection: Connection, _ path: String) throws(DatabaseError) {
        let check = try connection.prepare("PRAGMA integrity_check(1)")
        guard try check.step(), check.text(0) == "ok" else {
            throw DatabaseError(
                .corrupt,
                "\(path) is damaged (\(check.text(0))); \(remedy)"
            )
        }
    }

    private static let remedy =
        """
        do not restore a backup over it. Run 'estoque store reprovision' to give the store a new database (this one \
        is kept), then 'estoque store salvage' to send the facts that are still readable to the ledger
        """

    /// Checks that the outbox has no gaps, ends at the head's last fact, and hasn't lost facts that the watermark
    /// records.
    private static func check(
        _ head: AgentHead,
        rows: SQLiteAgentRows,
        _ path: String
    ) throws(DatabaseError) {
        let span = try rows.span()
        let isWhole =
            head.sequence < head.firstRetained
            ? span.count == 0
            : span.first == head.firstRetained && span.last == head.sequence
                && span.count == head.sequence - head.firstRetained + 1
        let last = try rows.fact(head.sequence)
        guard isWhole, last == nil || last?.hash == head.hash else {
            throw DatabaseError(.corrupt, "the outbox in \(path) does not match its head record")
        }
        let written = rows.writtenThrough(head)
        guard written <= head.sequence else {
            throw DatabaseError(
                .corrupt,
                """
                \(path) ends at fact \(head.sequence), but tills have receipts up to fact \(written): its write-ahead \
                log is damaged, or it is an old copy; \(remedy)
                """
            )
        }
    }
}
