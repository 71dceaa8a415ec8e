import CSQLite
import Glibc
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase
@testable import SQLiteSupport

/// Checkpoints against commits at the worst moment, and disks that say more than SQLite understands.
@Suite(.serialized) struct CheckpointTests {
    /// A store with a table of pages that are easily told apart, and a log that is copied whole: by another
    /// one's checkpoint, or this one would know that there is nothing to do.
    private struct Pages {
        static let count = 60
        let file: DatabaseFile
        let checkpoint: Checkpoint
        let connection: Connection

        init(_ directory: TemporaryDirectory) throws {
            var limits = DatabaseLimits()
            // A commit that finds the writer held gives up: here it can't wait for another thread.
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

        /// Writes one page in a transaction of its own.
        static func write(
            _ file: DatabaseFile,
            _ number: Int,
            _ text: String = "before"
        ) throws(DatabaseError) {
            let bytes = "CAST('\(text)' || zeroblob(\(file.limits.pageBytes)) AS BLOB)"
            try file.openForWriting()
                .execute("UPDATE page SET bytes = \(bytes) WHERE number = \(number)")
        }

        /// Pages that aren't what was written last.
        func lostPages() throws -> Int64 {
            try file.openForWriting().integer(
                "SELECT count(*) FROM page WHERE number <= 20 AND substr(bytes, 1, 4) <> x'6C617374'"
            )
        }

        /// Commits while a checkpoint is between its look at the log and its use of it, and then goes on writing.
        func commitAtWorstMoment(of body: () throws -> Void) throws {
            // Refused when the writer is held.
            try WorstMoment.run(
                { [file] in try? Self.write(file, 1, "meanwhile") },
                in: checkpoint.copier,
                during: body
            )
            for number in 1...20 { try Self.write(file, number, "last") }
        }
    }

    @Test(arguments: [Checkpoint.Hold.log, .writer])
    func `no commit at the worst moment of a checkpoint is lost`(hold: Checkpoint.Hold) throws {
        let directory = try TemporaryDirectory()
        let pages = try Pages(directory)
        try pages.commitAtWorstMoment { _ = try pages.checkpoint.copy(holding: hold) }
        #expect(try pages.lostPages() == 0)
        #expect(try pages.checkpoint.copy(holding: .writer).isComplete)
        #expect(try pages.lostPages() == 0)
        let check = try pages.connection.prepare("PRAGMA integrity_check(1)")
        #expect(try check.step() && check.text(0) == "ok")
    }

    /// What the order of ``Checkpoint`` is for.
    @Test func `SQLite alone loses commits at that moment, up to a version`() throws {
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

    @Test func `a quota that is used up is a full disk`() throws {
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

/// Runs something between a checkpoint's look at the log's header and its use of it: the only call that
/// SQLite makes there is the one that lets go of mapped pages.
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
        #expect(self.action.current == nil, "the moment came")
    }
}

/// The functions by which SQLite uses one open file, some of them replaced for a while.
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
