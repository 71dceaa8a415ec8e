import CSQLite
import Glibc

/// A connection to one SQLite database, which only one thread may use at a time.
///
/// It is opened without SQLite's own mutexes. It closes when the last reference is released, including those that its
/// statements hold; ``DatabaseUsers`` lets a caller wait for that.
package final class Connection {
    /// The version of the linked SQLite library.
    package static var libraryVersion: String { String(cString: sqlite3_libversion()) }

    /// Whether a connection may change the database.
    package enum Mode {
        /// Reads and writes, and creates the file if it is missing.
        case write
        /// Only reads.
        ///
        /// The file is still opened for writing, because readers record their read marks in the write-ahead log's
        /// index.
        case read
    }

    let handle: OpaquePointer
    private let path: String
    private let user: String
    /// Retained because the VFS must outlive the SQLite handle.
    private let checksumVFS: ChecksumVFS?
    private let walPagesSeen: UnsafeMutablePointer<Int32>
    /// Retained here because SQLite's progress handler points at it.
    private var workCounter: WorkCounter?

    /// Opens a database; `user` is the name under which ``DatabaseUsers`` lists the connection.
    package convenience init(
        path: String,
        mode: Mode,
        busyMilliseconds: Int32,
        user: String = #fileID,
        checksumVFS: ChecksumVFS? = nil
    ) throws(DatabaseError) {
        if mode == .write, path != ":memory:" { Self.createPrivately(path) }
        try self.init(
            path == ":memory:" ? path : Self.uri(of: path),
            of: path,
            SQLITE_OPEN_READWRITE | (mode == .write ? SQLITE_OPEN_CREATE : 0),
            busyMilliseconds: busyMilliseconds,
            user: user,
            checksumVFS: checksumVFS
        )
        if mode == .read { try execute("PRAGMA query_only = ON") }
    }

    /// Opens a database that nothing will change, without taking locks or creating `-wal` and `-shm` files.
    package convenience init(immutable path: String) throws(DatabaseError) {
        try self.init(
            Self.uri(of: path, query: "immutable=1"),
            of: path,
            SQLITE_OPEN_READONLY,
            busyMilliseconds: 0,
            user: "a read of the immutable file"
        )
    }

    private init(
        _ name: String,
        of path: String,
        _ mode: Int32,
        busyMilliseconds: Int32,
        user: String,
        checksumVFS: ChecksumVFS? = nil
    ) throws(DatabaseError) {
        SQLiteLibrary.configure()
        DatabaseUsers.add(user, of: path)
        var handle: OpaquePointer?
        let flags = mode | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE
        let code = sqlite3_open_v2(name, &handle, flags, checksumVFS?.name)
        guard code == SQLITE_OK, let handle else {
            defer {
                sqlite3_close(handle)
                DatabaseUsers.remove(user, of: path)
            }
            throw DatabaseError(sqlite: code, on: handle, doing: "open \(path)")
        }
        self.handle = handle
        self.path = path
        self.user = user
        self.checksumVFS = checksumVFS
        walPagesSeen = .allocate(capacity: 1)
        walPagesSeen.initialize(to: 0)
        sqlite3_busy_timeout(handle, busyMilliseconds)
    }

    /// Creates a missing database file, because SQLite would make it readable by every user.
    ///
    /// SQLite gives the `-wal` and `-shm` files the same mode. It also reports a path that can't be created.
    static func createPrivately(_ path: String) {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o640)
        if descriptor >= 0 { close(descriptor) }
    }

    /// Returns the URI under which SQLite opens a file.
    static func uri(of path: String, query: String = "") -> String {
        // No other character has a meaning in the path of SQLite's URIs.
        let escaped = path.unicodeScalars.map {
            "%?#".unicodeScalars.contains($0) ? "%" + String($0.value, radix: 16) : String($0)
        }
        // Without an empty authority, a path that starts with two slashes would name a host.
        return "file:\(path.hasPrefix("/") ? "//" : "")\(escaped.joined())?\(query)"
    }

    deinit {
        let code = sqlite3_close(handle)
        precondition(
            code == SQLITE_OK,
            "all statements and backups must be finalized before their connection closes"
        )
        walPagesSeen.deallocate()
        DatabaseUsers.remove(user, of: path)
    }

    /// Runs one or more statements that return no rows.
    package func execute(_ sql: String) throws(DatabaseError) {
        let code = sqlite3_exec(handle, sql, nil, nil, nil)
        guard code == SQLITE_OK else { throw DatabaseError(sqlite: code, on: handle, doing: sql) }
    }

    /// Prepares a statement for repeated use.
    package func prepare(_ sql: String) throws(DatabaseError) -> Statement {
        try Statement(sql, on: self)
    }

    /// Runs a query, and returns the first column of its first row as an integer.
    package func integer(_ sql: String) throws(DatabaseError) -> Int64 {
        let statement = try prepare(sql)
        guard try statement.step() else {
            throw DatabaseError(.corrupt, "no row from \(sql)")
        }
        return statement.integer(0)
    }

    /// Returns the size of the database, including its free pages.
    package func databaseBytes() throws(DatabaseError) -> Int {
        Int(try integer("PRAGMA page_size") * integer("PRAGMA page_count"))
    }

    /// The number of pages in the write-ahead log after this connection's last commit; it needs `countWalPages`.
    package var walPages: Int { Int(walPagesSeen.pointee) }

    /// Disables this connection's automatic checkpoints, both after a commit and on close.
    ///
    /// Use it for a database that several connections share; `Checkpoint` explains why. A connection that has a
    /// database to itself may checkpoint at any time.
    package func leaveLogAlone() {
        sqlite3_wal_autocheckpoint(handle, 0)
        estoque_sqlite3_set_checkpoint_on_close(handle, 0)
    }

    /// Syncs the write-ahead log, which this connection must have read from.
    ///
    /// It uses the connection's own descriptor. A new one would not report a failure that another sync has already seen.
    package func syncLog() throws(DatabaseError) {
        var log: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(handle, "main", SQLITE_FCNTL_JOURNAL_POINTER, &log)
        guard log?.pointee.pMethods?.pointee.xSync(log, SQLITE_SYNC_NORMAL) == SQLITE_OK else {
            throw FileOperations.failure("fsync", path + "-wal")
        }
    }

    /// Returns the number of committed frames in the write-ahead log; the caller must be in a write transaction.
    ///
    /// It is the field `mxFrame` of the log's index, which https://www.sqlite.org/walformat.html describes.
    package func logFrames() throws(DatabaseError) -> Int {
        let (regionBytes, fieldOffset): (Int32, Int) = (32_768, 16)
        var file: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(handle, "main", SQLITE_FCNTL_FILE_POINTER, &file)
        var index: UnsafeMutableRawPointer?
        _ = file?.pointee.pMethods?.pointee.xShmMap(file, 0, regionBytes, 0, &index)
        guard let index else { throw DatabaseError(.io, "\(path)-shm can't be read") }
        return Int(index.load(fromByteOffset: fieldOffset, as: UInt32.self))
    }

    /// Makes SQLite delete the write-ahead log when this connection closes, if it is the database's last connection.
    /// - Precondition: the whole write-ahead log has been checkpointed.
    package func removeLogOnClose() { estoque_sqlite3_set_checkpoint_on_close(handle, 1) }

    /// Runs a passive checkpoint, and returns whether the whole write-ahead log is now in the database file.
    package func checkpoint() throws(DatabaseError) -> Bool {
        var (frames, copied): (Int32, Int32) = (0, 0)
        let code = sqlite3_wal_checkpoint_v2(
            handle,
            nil,
            SQLITE_CHECKPOINT_PASSIVE,
            &frames,
            &copied
        )
        guard code == SQLITE_OK else {
            throw DatabaseError(sqlite: code, on: handle, doing: "checkpoint")
        }
        return frames == copied
    }

    /// Sets how long a statement waits for a lock that another connection holds.
    package func setBusyTimeout(milliseconds: Int32) { sqlite3_busy_timeout(handle, milliseconds) }

    /// Starts tracking `walPages` with SQLite's WAL hook, which replaces the hook for automatic checkpoints.
    package func countWalPages() {
        sqlite3_wal_hook(
            handle,
            { context, _, _, pages in
                context?.assumingMemoryBound(to: Int32.self).pointee = pages
                return SQLITE_OK
            },
            walPagesSeen
        )
    }

    /// Counts the work of all later statements in `counter`.
    package func countWork(in counter: WorkCounter) {
        workCounter = counter
        sqlite3_progress_handler(
            handle,
            WorkCounter.instructionsPerStep,
            { counter in
                if let counter {
                    Unmanaged<WorkCounter>.fromOpaque(counter).takeUnretainedValue().increment()
                }
                return 0
            },
            Unmanaged.passUnretained(counter).toOpaque()
        )
    }

    /// Whether a transaction is open; after some errors SQLite rolls back by itself.
    package var isInTransaction: Bool { sqlite3_get_autocommit(handle) == 0 }
}

extension Connection {
    /// Runs `body` in a transaction, which is committed on success and rolled back on an error.
    package func transaction<R>(
        _ begin: String = "BEGIN IMMEDIATE",
        _ body: () throws(DatabaseError) -> R
    ) throws(DatabaseError) -> R {
        try execute(begin)
        let result: R
        do throws(DatabaseError) {
            result = try body()
            try execute("COMMIT")
        } catch {
            // After some errors SQLite has already rolled back. A failed rollback must not hide the original error.
            if isInTransaction { try? execute("ROLLBACK") }
            throw error
        }
        return result
    }
}

extension Connection {
    /// Runs `body` on one consistent view of the database, in the open transaction or else in a new one.
    package func snapshot<R>(_ body: () throws(DatabaseError) -> R) throws(DatabaseError) -> R {
        if isInTransaction { return try body() }
        return try transaction("BEGIN", body)
    }
}

extension DatabaseError {
    /// Creates an error from a SQLite result code.
    init(sqlite code: Int32, on handle: OpaquePointer?, doing what: String) {
        // Read this thread's errno now, because SQLite doesn't record it for a failed COMMIT.
        let number = errno
        let said = Code(errno: number)
        var text = handle.map { String(cString: sqlite3_errmsg($0)) } ?? "out of memory"
        if number != 0, [SQLITE_IOERR, SQLITE_CANTOPEN].contains(code & 0xFF) {
            text += "; last system error: \(String(cString: strerror(number)))"
        }
        let kind: Code =
            switch code & 0xFF {
            case SQLITE_FULL: .full
            // SQLite reports SQLITE_FULL only for ordinary writes, not for exceeded quotas or failures to create a
            // file.
            case SQLITE_IOERR where said == .full:
                Self.syncCodes.contains(code) ? .fullAtSync : .full
            case SQLITE_CANTOPEN: said
            // The write-ahead log's index, the `-shm` file, had no space to grow.
            case SQLITE_IOERR where code == Self.indexSizeCode: .full
            case SQLITE_BUSY, SQLITE_LOCKED: .busy
            case SQLITE_IOERR, SQLITE_READONLY: .io
            case SQLITE_CORRUPT: .corrupt
            case SQLITE_NOTADB: .unrecognizedFile
            default: .sqlite
            }
        // Keep the message on one line, for logs and for the halt record.
        let doing = what.split(whereSeparator: \.isNewline).joined(separator: " ")
        self.init(kind, sqliteCode: code, "\(text) (\(doing))")
    }

    /// Whether the database file is corrupt, so that replacing it with an intact snapshot would help.
    package var isDamage: Bool { code == .corrupt || sqliteCode == SQLITE_NOTADB }

    /// SQLITE_IOERR_SHMSIZE, a macro that Swift does not import.
    private static let indexSizeCode = SQLITE_IOERR | 19 << 8
    /// SQLITE_IOERR_FSYNC and SQLITE_IOERR_DIR_FSYNC, after which written data may be lost, so a retry doesn't help.
    static let syncCodes = [SQLITE_IOERR | 4 << 8, SQLITE_IOERR | 5 << 8]
}
