import CSQLite
import Glibc
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase
@testable import SQLiteSupport

/// Tests commits that race with a checkpoint, and disk errors that SQLite doesn't classify.
@Suite(.serialized) struct CheckpointTests {
    /// A database with one distinguishable row per page, whose write-ahead log is completely checkpointed.
    ///
    /// A second `Checkpoint` does that, because the one under test would otherwise know that it has nothing to do.
    private struct Pages {
        static let count = 60
        let file: DatabaseFile
        let checkpoint: Checkpoint
        let connection: Connection

        init(_ directory: TemporaryDirectory) throws {
            var limits = DatabaseLimits()
            // A commit must fail at once if the writer is locked, because no other thread will release the lock.
            limits.busyMilliseconds = 0
            file = directory.database(limits: limits)
            try file.prepare()
            connection = try file.openForWriting()
            try connection.execute("CREATE TABLE page (number INTEGER PRIMARY KEY, bytes BLOB)")
            for number in 1...Self.count {
                try connection.execute(
                    "INSERT INTO page VALUES (\(number), zeroblob(\(limits.pageBytes)))"
                )
            }
            checkpoint = try Checkpoint(file)
            #expect(try checkpoint.copy(holding: .writer).isComplete)
            for number in 1...Self.count { try Self.write(file, number) }
            #expect(try Checkpoint(file).copy(holding: .writer).isComplete)
        }

        /// Updates one page in its own transaction.
        static func write(
            _ file: DatabaseFile,
            _ number: Int,
            _ text: String = "before"
        ) throws(DatabaseError) {
            let bytes = "CAST('\(text)' || zeroblob(\(file.limits.pageBytes)) AS BLOB)"
            try file.openForWriting()
                .execute("UPDATE page SET bytes = \(bytes) WHERE number = \(number)")
        }

        /// Counts the first 20 pages that don't contain the last value written to them.
        func lostPages() throws -> Int64 {
            try file.openForWriting().integer(
                "SELECT count(*) FROM page WHERE number <= 20 AND substr(bytes, 1, 4) <> x'6C617374'"
            )
        }

        /// Commits just after the checkpoint in `body` has read the log's header, and then writes 20 more pages.
        func commitAtWorstMoment(of body: () throws -> Void) throws {
            // This write fails if the checkpoint has locked out the writer.
            try WorstMoment.run(
                { [file] in try? Self.write(file, 1, "meanwhile") },
                in: checkpoint.copier,
                during: body
            )
            for number in 1...20 { try Self.write(file, number, "last") }
        }
    }

    @Test(arguments: [Checkpoint.Hold.log, .writer])
    func `a commit that races with the start of a checkpoint loses no data`(
        hold: Checkpoint.Hold
    ) throws {
        let directory = try TemporaryDirectory()
        let pages = try Pages(directory)
        try pages.commitAtWorstMoment { _ = try pages.checkpoint.copy(holding: hold) }
        #expect(try pages.lostPages() == 0)
        #expect(try pages.checkpoint.copy(holding: .writer).isComplete)
        #expect(try pages.lostPages() == 0)
        let check = try pages.connection.prepare("PRAGMA integrity_check(1)")
        #expect(try check.step() && check.text(0) == "ok")
    }

    /// Demonstrates the SQLite bug that ``Checkpoint`` works around.
    @Test func `SQLite before 3.51.3 loses commits that race with an unprotected checkpoint`()
        throws
    {
        let directory = try TemporaryDirectory()
        let pages = try Pages(directory)
        try pages.commitAtWorstMoment {
            sqlite3_wal_checkpoint_v2(
                pages.checkpoint.copier.handle,
                nil,
                SQLITE_CHECKPOINT_PASSIVE,
                nil,
                nil
            )
        }
        let isFixed = sqlite3_libversion_number() >= 3_051_003
        #expect(try (pages.lostPages() == 0) == isFixed)
    }

    @Test func `an exceeded disk quota is reported as a full disk`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        try file.prepare()
        let connection = try file.openForWriting()
        let error = try FileMethods.change(in: connection, SQLITE_FCNTL_JOURNAL_POINTER) {
            $0.xWrite = { _, _, _, _ in
                errno = EDQUOT
                return SQLITE_IOERR | 3 << 8
            }
        } during: {
            #expect(throws: DatabaseError.self) {
                try connection.execute("PRAGMA user_version = 9")
            }
        }
        #expect(error?.code == .full)
    }
}

/// Runs an action after a checkpoint has read the log's header, but before it relies on that header.
///
/// It hooks `xUnfetch`, the only file operation that SQLite calls at that point.
private enum WorstMoment {
    private static let action = Monitor<(@Sendable () -> Void)?>(nil)

    static func run(
        _ action: @escaping @Sendable () -> Void,
        in connection: Connection,
        during body: () throws -> Void
    ) throws {
        self.action.update { $0 = action }
        try FileMethods.change(in: connection, SQLITE_FCNTL_FILE_POINTER) {
            $0.xUnfetch = { _, _, _ in
                let action = WorstMoment.action.update { action in
                    defer { action = nil }
                    return action
                }
                action?()
                return SQLITE_OK
            }
        } during: {
            try body()
        }
        #expect(self.action.current == nil, "the checkpoint must call xUnfetch")
    }
}

/// Temporarily replaces some of the I/O methods of a file that SQLite has open.
private enum FileMethods {
    static func change<R>(
        in connection: Connection,
        _ which: Int32,
        _ change: (inout sqlite3_io_methods) -> Void,
        during body: () throws -> R
    ) throws -> R {
        var found: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(connection.handle, "main", which, &found)
        let file = try #require(found)
        let old = try #require(file.pointee.pMethods)
        let new = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
        new.initialize(to: old.pointee)
        change(&new.pointee)
        file.pointee.pMethods = UnsafePointer(new)
        defer {
            file.pointee.pMethods = old
            new.deallocate()
        }
        return try body()
    }
}
