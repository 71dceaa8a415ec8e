import CSQLite
import Foundation
import TestSupport
import Testing

@testable import LedgerDatabase
@testable import SQLiteSupport

/// Tests the buffering of write-ahead log frames and of page checksums.
struct FrameBufferTests {
    /// A checksummed database with one table, in which each row fills a page.
    private struct Table {
        let file: DatabaseFile
        let connection: Connection

        init(at path: String, pageBytes: Int = 4_096) throws {
            var limits = DatabaseLimits()
            limits.pageBytes = pageBytes
            file = DatabaseFile(
                path: path,
                cluster: "test",
                limits: limits,
                checksumVFS: ChecksumVFS()
            )
            try file.reopenChecksums()
            try file.prepare()
            // The log must grow with each commit, and not reuse the space from the creation of the tables.
            try file.settle()
            connection = try file.openForWriting()
            try connection.execute("CREATE TABLE test (value, filling)")
        }

        func insertion(_ count: Int) -> String {
            """
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < \(count))
            INSERT INTO test SELECT 1, zeroblob(\(file.limits.pageBytes * 3 / 4)) FROM n;
            """
        }

        func commit(_ sql: String) throws(DatabaseError) {
            defer { if connection.isInTransaction { try? connection.execute("ROLLBACK") } }
            try connection.execute("BEGIN IMMEDIATE; \(sql)")
            try connection.bufferingFrames(connection.prepare("COMMIT").run)
        }

        /// Returns the sum of the table's values as plain SQLite recovers it from the current files, as after a crash.
        func recoveredSum() throws -> Int64 {
            let directory = try TemporaryDirectory()
            defer { extendLifetime(directory) }
            let copy = directory.database().path
            for name in ["", "-wal"] {
                try FileManager.default.copyItem(atPath: file.path + name, toPath: copy + name)
            }
            return try Connection(path: copy, mode: .read, busyMilliseconds: 0)
                .integer("SELECT total(value) FROM test")
        }
    }

    private static let counters = "/proc/thread-self/io"

    private func writeCalls(of work: () throws -> Void) throws -> Int {
        func count() throws -> Int {
            let text = try String(contentsOfFile: Self.counters, encoding: .utf8)
            return try #require(text.firstMatch(of: /syscw: (\d+)/).flatMap { Int($0.1) })
        }
        let before = try count()
        try work()
        return try count() - before
    }

    @Test(.enabled(if: FileManager.default.fileExists(atPath: counters)))
    func
        `committing a write batch takes few system calls, and checkpointing it takes one per page`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = try Table(at: directory.database().path).file
        var twin = try Twin(file)
        var history = RandomHistory(seed: 2)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<4_000 { try twin.apply(history.next()) }
        let committing = try writeCalls { try twin.settle() }
        let pages = twin.writer.walPages
        try #require(pages > 100)
        #expect(committing < pages / 8)
        let checkpoint = try Checkpoint(file)
        // Each run of neighbouring pages takes one more call, for its checksums.
        #expect(try writeCalls { _ = try checkpoint.copy(holding: .writer) } < pages + pages / 4)
    }

    /// With a small cache, SQLite spills pages before the commit, overwrites them, and then rewrites the frame headers.
    @Test(arguments: [512, 4_096, 65_536], [10, 2_000])
    func `a transaction with buffered frames is completely in the file when its commit returns`(
        pageBytes: Int,
        cachedPages: Int
    ) throws {
        let directory = try TemporaryDirectory()
        let table = try Table(at: directory.database().path, pageBytes: pageBytes)
        try table.connection.execute("PRAGMA cache_size = \(cachedPages)")
        var (rows, sum) = (0, 0)
        for count in [1, 13, 2, 130, 7] {
            try table.commit(table.insertion(count) + "UPDATE test SET value = value + 1")
            rows += count
            sum += count + rows
            try #require(table.recoveredSum() == sum)
            if count == 2 { _ = try Checkpoint(table.file).copy(holding: .writer) }
        }
        #expect(try Checkpoint(table.file).copy(holding: .writer).isComplete)
    }

    @Test(.enabled(if: SmallDisk.isAvailable), arguments: [0, 1, 14, 15, 16, 31, 39])
    func
        `a commit on a full disk fails, and its buffered frames never overwrite a later transaction`(
            freePages: Int
        ) throws
    {
        let disk = try SmallDisk(bytes: 2 << 20)
        let table = try Table(at: disk.path + "/ledger.db")
        try disk.fill(leaving: freePages * 4_096)
        let error = #expect(throws: DatabaseError.self) { try table.commit(table.insertion(40)) }
        #expect(error?.code == .full)
        #expect(try table.recoveredSum() == 0)
        try disk.free()
        try table.file.openForWriting().execute(table.insertion(50))
        try table.commit(table.insertion(3))
        #expect(try table.recoveredSum() == 53)
    }

    @Test(.enabled(if: SmallDisk.isAvailable))
    func `a checkpoint that repeatedly runs out of space leaves correct page checksums`() throws {
        let disk = try SmallDisk(bytes: 4 << 20)
        let table = try Table(at: disk.path + "/ledger.db", pageBytes: 512)
        try table.commit(table.insertion(1_200))
        let checkpoint = try Checkpoint(table.file)
        let attempts = try (1...1_000).first { _ in
            try disk.fill(leaving: 8_192)
            let extent = try? checkpoint.copy(holding: .writer)
            try disk.free()
            return extent?.isComplete == true
        }
        #expect(try #require(attempts) > 50)
        let pages = try table.connection.integer("PRAGMA page_count")
        let stored = try ChecksumFile(DatabaseFile.checksumsPath(of: table.file.path))
        #expect((1...Int(pages)).allSatisfy { stored[$0] != nil })
        #expect(try table.file.openForWriting().integer("SELECT total(value) FROM test") == 1_200)
    }

    @Test func `a commit frame is refused while earlier buffered frames can't be written`() {
        var frames = FrameBuffer(pageBytes: 512)
        var written: [Range<Int>] = []
        func take(_ count: Int, of byte: UInt8, at offset: Int, disk code: Int32) -> Int32 {
            [UInt8](repeating: byte, count: count).withUnsafeBytes {
                frames.take($0, at: offset) { bytes, offset in
                    if code == SQLITE_OK { written.append(offset..<offset + bytes.count) }
                    return code
                }
            }
        }
        #expect(take(24, of: 0, at: 32, disk: SQLITE_FULL) == SQLITE_OK)
        #expect(take(512, of: 7, at: 56, disk: SQLITE_FULL) == SQLITE_OK)
        #expect(take(24, of: 1, at: 568, disk: SQLITE_FULL) == SQLITE_FULL)
        #expect(take(24, of: 1, at: 568, disk: SQLITE_OK) == SQLITE_OK)
        #expect(take(512, of: 0, at: 592, disk: SQLITE_OK) == SQLITE_OK)
        #expect(written == [32..<568, 568..<592, 592..<1_104])
    }

    @Test
    func
        `a buffered checksum is readable at once, and is flushed when another is written directly`()
        throws
    {
        let directory = try TemporaryDirectory()
        let path = directory.database().path
        let (sums, stored) = (try ChecksumFile(path), try ChecksumFile(path))
        var expected = [UInt32?](repeating: nil, count: 1_500)
        var random = SplitMix(seed: 4)
        func number() -> UInt32? { random.next() % 9 == 0 ? nil : UInt32(random.next() >> 32) }
        for round in 1...60 {
            let first = Int.random(in: 0..<800, using: &random)
            for place in first...first + Int.random(in: 0..<700, using: &random) {
                expected[place] = number()
                try sums.buffer(place, as: expected[place])
            }
            try #require(expected.indices.map { sums[$0] } == expected)
            guard round.isMultiple(of: 3) else { continue }
            expected[first] = number()
            try sums.set(first, to: expected[first])
            try #require(expected.indices.map { stored[$0] } == expected)
        }
    }
}
