import AgentCore
package import Ledger
package import SQLiteSupport

/// The database file of a store's agent: made, opened and checked here.
package enum AgentFile {
    /// "Esto", so that no other program's file is taken for it, nor it for another's.
    static let applicationID: Int64 = 0x4573_746F
    /// The form of its tables.
    static let schemaVersion: Int64 = 1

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

    /// A name for a database that is to be made: random, 32 bytes.
    package static func mintInstance(
        using random: inout some RandomNumberGenerator
    ) -> Reference {
        let digits = (0..<2).map { _ in
            let digits = String(random.next() as UInt64, radix: 16)
            return String(repeating: "0", count: 16 - digits.utf8.count) + digits
        }
        return Reference(unchecked: digits.joined())
    }

    /// Opens the file of a store, or makes it.
    ///
    /// - Parameters:
    ///   - path: Where it is, or is to be.
    ///   - location: The store.
    ///   - instance: Names the database, if it is to be made: random, at most 32 bytes.
    ///   - busyMilliseconds: How long another process that has it is waited for.
    ///   - checksIntegrity: Whether a damaged one is refused, since what it says of rights can't be trusted.
    /// - Returns: Its rows.
    /// - Throws: What is wrong with it: not an agent's file, of a later version, another store's, damaged.
    package static func open(
        _ path: String,
        location: LocationID,
        instance: Reference,
        busyMilliseconds: Int32 = 5_000,
        checksIntegrity: Bool = true
    ) throws(DatabaseError) -> SQLiteAgentRows {
        guard instance.text.utf8.count <= 32 else {
            throw DatabaseError(.sqlite, "the name of an agent's database has at most 32 bytes")
        }
        // Before SQLite has it open, which would put a new log in the place of the damaged one.
        if checksIntegrity, try WriteAheadLog.hasLostTransactions(of: path) {
            throw DatabaseError(.corrupt, "the write-ahead log of \(path) is damaged; \(remedy)")
        }
        let connection = try Connection(
            path: path,
            mode: .write,
            busyMilliseconds: busyMilliseconds
        )
        // Before anything is read: nobody else has the file then, from now until it is closed, so that no
        // other connection's checkpoint meets a commit. Sorting needs no file either.
        try connection.execute("PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = MEMORY")
        let application = try connection.integer("PRAGMA application_id")
        let version = try connection.integer("PRAGMA user_version")
        let tables = try connection.integer("SELECT count(*) FROM sqlite_schema")
        let isNew = application == 0 && version == 0 && tables == 0
        guard isNew || application == applicationID else {
            throw DatabaseError(.unrecognizedFile, "\(path) is not a store agent's database")
        }
        guard isNew || version == schemaVersion else {
            throw DatabaseError(
                .unrecognizedFile,
                "\(path) has schema \(version); this program knows \(schemaVersion)"
            )
        }
        // No sale is told before it is on the disk.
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
                "\(path) is of \(head.location), not of \(location)"
            )
        }
        if checksIntegrity {
            try check(head, rows: rows, path)
            try rows.readCodes()
            // What a death left behind the end of the log would look like a later transaction, were the next one torn
            // too. On a full disk it stays.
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
            try connection.execute(schema)
            try connection.execute("PRAGMA application_id = \(applicationID)")
            try connection.execute("PRAGMA user_version = \(schemaVersion)")
            let rows = try SQLiteAgentRows(connection, path)
            try rows.put(
                .head(AgentHead(location: location, instance: instance)),
                .head
            )
        }
    }

    /// A damaged file is not sold from.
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
        "restore nothing over it: 'estoque store reprovision' makes the store a new database and keeps "
        + "this one, and 'estoque store salvage' tells the ledger what can still be read of it"

    /// The outbox ends where the head says, and what isn't acknowledged is there.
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
            throw DatabaseError(.corrupt, "the outbox in \(path) is not what its head says")
        }
        let written = rows.writtenThrough(head)
        guard written <= head.sequence else {
            throw DatabaseError(
                .corrupt,
                "\(path) ends at fact \(head.sequence), and tills were told of \(written): its "
                    + "write-ahead log is damaged, or it is an old copy; \(remedy)"
            )
        }
    }
}
