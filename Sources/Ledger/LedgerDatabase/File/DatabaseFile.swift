import Ledger
package import SQLiteSupport

/// The ledger's database file: its path, the cluster that owns it, and the ways to open it.
package struct DatabaseFile: Sendable {
    /// The path of the database file; ``companions(of:)`` lists its auxiliary files.
    package let path: String
    /// The name of the cluster that the database belongs to.
    package let cluster: String
    package let limits: DatabaseLimits
    /// Verifies page checksums after ``beginChecking(report:)``; it is nil for snapshots, which have a file checksum.
    let checksumVFS: ChecksumVFS?
    /// The directory of volumes, which holds the journal rows that have left the database.
    package let archive: VolumeArchive
    /// The record of recent item edits, shared by the writer and all readers that this value or its copies open.
    let itemEdits = ItemEdits()

    package init(
        path: String,
        cluster: String,
        limits: DatabaseLimits = DatabaseLimits(),
        checksumVFS: ChecksumVFS? = nil,
        archive: VolumeArchive? = nil
    ) {
        self.archive = archive?.opened(limits) ?? VolumeArchive(beside: path)
        self.path = path
        self.cluster = cluster
        self.limits = limits
        self.checksumVFS = checksumVFS
    }

    /// Creates the file if necessary, checks that it is this cluster's database, migrates it and returns its header.
    ///
    /// With `verifying`, SQLite first checks the whole file for corruption. Without `migrating`, an older release's
    /// file stays as it is, and may only be copied. The node replays the Raft log from after the header's position.
    @discardableResult
    package func prepare(
        verifying: Bool = false,
        migrating: Bool = true
    ) throws(DatabaseError) -> DatabaseHeader {
        let connection = try openForWriting(user: "preparation")
        try check(connection)
        if verifying { try quickCheck(connection) }
        if migrating { try Migration.run(on: connection, of: self) }
        return try DatabaseHeader.read(connection)
    }

    /// Opens the ledger's state as of the last committed write batch, for use on the replica's thread.
    package func openState() throws(DatabaseError) -> SQLiteLedgerState {
        try prepare()
        let connection = try openForReading(cacheBytes: limits.readCacheBytes, user: "state")
        return try SQLiteLedgerState(connection, limits: limits)
    }

    /// Opens the database's only writer, which must run on its own thread.
    package func openWriter() throws(DatabaseError) -> TransactionWriter {
        let connection = try openForWriting(user: "writer")
        try check(connection)
        removeCompactedCopy()
        return try TransactionWriter(connection, to: self)
    }

    /// Opens a read-only connection for queries on another thread.
    package func openReader() throws(DatabaseError) -> DatabaseReader {
        let connection = try openForReading(cacheBytes: limits.readCacheBytes)
        try check(connection)
        return try DatabaseReader(connection, to: self)
    }

    // MARK: Connections

    func openForWriting(user: String = "writing") throws(DatabaseError) -> Connection {
        let connection = try Connection(
            path: path,
            mode: .write,
            busyMilliseconds: limits.busyMilliseconds,
            user: user,
            checksumVFS: checksumVFS
        )
        // The page size takes effect only in a new file, and the journal mode is persistent. `secure_delete` clears a
        // table's first page when its rows move to a second one, which ``RecipientTables`` relies on.
        try connection.execute(
            """
            PRAGMA page_size = \(limits.pageBytes);
            PRAGMA journal_mode = WAL;
            PRAGMA synchronous = NORMAL;
            PRAGMA journal_size_limit = \(limits.walPagesRetained * limits.pageBytes);
            PRAGMA secure_delete = FAST;
            PRAGMA temp_store = MEMORY;
            PRAGMA cache_size = -\(limits.writeCacheBytes / 1_024);
            """
        )
        connection.leaveLogAlone()
        if limits.pagesMax > 0 {
            try connection.execute("PRAGMA max_page_count = \(limits.pagesMax)")
        }
        return connection
    }

    func openForReading(
        cacheBytes: Int,
        user: String = "reading"
    ) throws(DatabaseError) -> Connection {
        let connection = try Connection(
            path: path,
            mode: .read,
            busyMilliseconds: limits.busyMilliseconds,
            user: user,
            checksumVFS: checksumVFS
        )
        connection.leaveLogAlone()
        try connection.execute("PRAGMA cache_size = -\(cacheBytes / 1_024)")
        return connection
    }

    /// Creates the tables in an empty file, and rejects a file that isn't this cluster's.
    func check(_ connection: Connection) throws(DatabaseError) {
        try requireSearch(connection)
        let application = try connection.integer("PRAGMA application_id")
        let version = try connection.integer("PRAGMA user_version")
        if application == 0, version == 0,
            try connection.integer("SELECT count(*) FROM sqlite_schema") == 0
        {
            return try create(connection)
        }
        try requireLedgerDatabase(connection)
        try requireOwner(try DatabaseHeader.readWithOwner(connection).cluster)
    }

    /// Throws if the SQLite library lacks FTS5, which item search needs.
    private func requireSearch(_ connection: Connection) throws(DatabaseError) {
        let count = try connection.integer(
            "SELECT count(*) FROM pragma_module_list WHERE name = 'fts5'"
        )
        guard count == 0 else { return }
        throw DatabaseError(
            .sqlite,
            """
            this SQLite was built without FTS5, which item search needs: install a build that has it, such as \
            Debian's libsqlite3
            """
        )
    }

    /// Throws unless the file is a ledger database with a supported schema version.
    func requireLedgerDatabase(_ connection: Connection) throws(DatabaseError) {
        let application = try connection.integer("PRAGMA application_id")
        guard application == Schema.applicationID else {
            throw DatabaseError(.unrecognizedFile, "\(path) is another program's database")
        }
        let version = try connection.integer("PRAGMA user_version")
        guard (Schema.oldestVersion...Schema.version).contains(version) else {
            throw DatabaseError(
                .unknownSchema,
                "\(path) has schema \(version), which this release can't use; its newest schema is \(Schema.version)"
            )
        }
    }

    /// Throws if the database belongs to another cluster.
    func requireOwner(_ owner: String) throws(DatabaseError) {
        guard owner == cluster else {
            throw DatabaseError(
                .foreignCluster,
                "\(path) belongs to the cluster '\(owner)', not to '\(cluster)'"
            )
        }
    }

    /// Runs SQLite's `quick_check` on the whole file, and throws if it finds corruption.
    func quickCheck(_ connection: Connection) throws(DatabaseError) {
        // SQLite 3.44.0 to 3.45.0 try to write while they check the search index, and list the refusal as a finding.
        // That can happen once, so a second finding is always damage.
        let statement = try connection.prepare("PRAGMA quick_check(2)")
        while try statement.step() {
            let finding = statement.text(0)
            guard finding == "ok" || finding.hasSuffix("attempt to write a readonly database")
            else { throw DatabaseError(.corrupt, "\(path): \(finding)") }
        }
    }

    private func create(_ connection: Connection) throws(DatabaseError) {
        try createTables(connection)
        // Checkpoint now, so that the file is a valid empty database even if its write-ahead log is lost.
        _ = try Checkpoint(self).copy(holding: .writer)
        try FileOperations.sync(containing: path)
    }

    fileprivate func createTables(_ connection: Connection) throws(DatabaseError) {
        try connection.transaction { () throws(DatabaseError) in
            try connection.execute(Schema.tables)
            try connection.execute(Schema.additions)
            try connection.execute(SearchIndex.schema)
            try connection.execute(Schema.views)
            let statement = try connection.prepare(DatabaseHeader.insertion)
            DatabaseHeader().bind(to: statement, cluster: cluster)
            try statement.run()
            // These pragmas are part of the transaction, so a crash leaves either an empty file or a complete database.
            try connection.execute(
                """
                PRAGMA application_id = \(Schema.applicationID);
                PRAGMA user_version = \(Schema.version);
                """
            )
        }
    }
}

extension SQLiteLedgerState {
    /// Returns an empty in-memory state, which stands in for the real one while a snapshot replaces the database file.
    package static func placeholder() throws(DatabaseError) -> SQLiteLedgerState {
        let file = DatabaseFile(path: ":memory:", cluster: "")
        let connection = try file.openForWriting()
        try file.createTables(connection)
        return try SQLiteLedgerState(connection, limits: file.limits)
    }
}
