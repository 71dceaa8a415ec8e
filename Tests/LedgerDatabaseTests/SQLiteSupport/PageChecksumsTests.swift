import CSQLite
import Foundation
import Ledger
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase
@testable import SQLiteSupport

@Suite struct `Rule 28: a damaged page is never returned to a reader` {
    private let directory: TemporaryDirectory
    private let file: DatabaseFile
    /// The same database, opened as a release without page checksums would open it.
    private let unguarded: DatabaseFile

    init() throws {
        directory = try TemporaryDirectory()
        unguarded = directory.database()
        file = DatabaseFile(path: unguarded.path, cluster: "test", checksumVFS: ChecksumVFS())
        try file.reopenChecksums()
    }

    /// Writes a random history, which stays in the write-ahead log, and returns its digest.
    @discardableResult
    private func fill(_ file: DatabaseFile) throws -> LedgerDigest {
        var twin = try Twin(file)
        var history = RandomHistory(seed: 2)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<200 { try twin.apply(history.next()) }
        try twin.settle()
        return twin.memory.digest()
    }

    private func bytes(_ path: String) throws -> Data { try Data(contentsOf: URL(filePath: path)) }

    private func write(_ bytes: Data, to path: String, at offset: Int = 0) throws {
        let handle = try FileHandle(forWritingTo: URL(filePath: path))
        try handle.seek(toOffset: UInt64(offset))
        try handle.write(contentsOf: bytes)
        try handle.close()
    }

    private func flip(_ path: String, at offset: Int) throws {
        try write(Data([try bytes(path)[offset] ^ 4]), to: path, at: offset)
    }

    /// Runs one pass of the scrubber, and returns the damage that it found, if any.
    private func scrubber() throws -> DatabaseError? {
        let found = Monitor<[DatabaseError?]>([])
        let scrubber = PageScrubber(file) { damage in found.update { $0.append(damage) } }
        defer { scrubber?.stop() }
        let reports = found.wait(timeout: .seconds(60)) { $0.isEmpty ? nil : $0 }
        return try #require(reports)[0]
    }

    @Test func `rule 28: a flipped bit in any page is detected, and never changes an answer`()
        throws
    {
        let digest = try fill(file)
        try file.settle()
        for page in 1...(try bytes(file.path).count / 4_096) {
            try file.reopenChecksums()
            let offset = page * 4_096 - 1 - page * 37 % 600
            try flip(file.path, at: offset)
            let read = try? file.openReader().digest()
            #expect(read == nil || read == digest)
            #expect(try scrubber()?.message.hasPrefix("page \(page) of") == true)
            try flip(file.path, at: offset)
        }
        try file.reopenChecksums()
        #expect(try scrubber() == nil)
    }

    /// SQLite 3.45 and later read only the used part of a row's last overflow page.
    @Test(arguments: [5_000, 12_000])
    func `reading a long row fails if a bit at its end is flipped`(length: Int) throws {
        try file.prepare()
        try file.openForWriting().execute(
            """
            CREATE TABLE long (key TEXT PRIMARY KEY, body) WITHOUT ROWID;
            INSERT INTO long VALUES ('a', hex(zeroblob(\(length / 2))) || 'the end of the row')
            """
        )
        try file.settle()
        let query = "SELECT instr(body, 'the end of the row') FROM long"
        #expect(try file.openForReading(cacheBytes: 1 << 20).integer(query) == length + 1)
        let end = try #require(try bytes(file.path).firstRange(of: Data("of the row".utf8)))
        try flip(file.path, at: end.lowerBound)
        let error = #expect(throws: DatabaseError.self) {
            try file.openForReading(cacheBytes: 1 << 20).integer(query)
        }
        #expect(error?.isDamage == true)
    }

    @Test func `a read of part of a page verifies the whole page`() throws {
        try fill(file)
        try file.settle()
        let stored = try bytes(file.path)
        try flip(file.path, at: 5 * 4_096 - 1)
        let connection = try file.openForReading(cacheBytes: 1 << 20)
        defer { extendLifetime(connection) }
        var handle: ChecksummedFile.Handle?
        sqlite3_file_control(connection.handle, "main", SQLITE_FCNTL_FILE_POINTER, &handle)
        func read(_ range: Range<Int>) -> Data? {
            var part = Data(count: range.count)
            let code = part.withUnsafeMutableBytes {
                ChecksummedFile.of(handle).pointee.read($0, at: range.lowerBound)
            }
            return code == SQLITE_OK ? part : nil
        }
        for range in [4_096..<4_200, 8_000..<8_192, 8_000..<13_000] {
            #expect(read(range) == stored[range])
        }
        #expect(read(4 * 4_096..<4 * 4_096 + 10) == nil)
        #expect(file.damage?.message.hasPrefix("page 5 of") == true)
    }

    @Test func `pages are verified even if SQLite is configured to memory-map the database`() throws
    {
        try fill(file)
        try file.settle()
        let connection = try file.openForReading(cacheBytes: 1 << 20)
        try connection.execute("PRAGMA mmap_size = 100000000")
        let page = try connection.integer("SELECT rootpage FROM sqlite_schema WHERE name = 'item'")
        try flip(file.path, at: Int(page) * 4_096 - 1)
        #expect(throws: DatabaseError.self) {
            try connection.integer("SELECT max(title) FROM item NOT INDEXED")
        }
    }

    @Test func `a deleted checksum file is reported as missing, but a new database is not`()
        throws
    {
        #expect(try file.reopenChecksums() == [])
        try file.prepare()
        try file.settle()
        try FileManager.default.removeItem(atPath: DatabaseFile.checksumsPath(of: file.path))
        #expect(try file.reopenChecksums() == [.missing])
    }

    @Test func `the scrubber detects page writes that the disk lost, after a restart`() throws {
        try file.prepare()
        let before = try bytes(file.path)
        try fill(file)
        try file.settle()
        try write(before[8_192...], to: file.path, at: 8_192)
        try file.reopenChecksums()
        #expect(try scrubber()?.isDamage == true)
    }

    @Test(arguments: [false, true])
    func `a checkpoint refuses to copy a damaged page from the write-ahead log`(
        isFirstTransaction: Bool
    ) throws {
        try file.prepare()
        // Starts a new log, so that its last bytes belong to a frame that is in use.
        try file.settle()
        if !isFirstTransaction { try file.openForWriting().execute("CREATE TABLE earlier (value)") }
        let checkpoint = try Checkpoint(file)
        try fill(file)
        try flip(file.logPath, at: try bytes(file.logPath).count - 9)
        let error = #expect(throws: DatabaseError.self) { try checkpoint.copy(holding: .writer) }
        #expect(error?.isDamage == true)
        #expect(file.damage?.message.contains("-wal") == true)
    }

    @Test
    func `checksums are recomputed after a release without checksums has written to the database`()
        throws
    {
        try file.prepare()
        try fill(unguarded)
        try unguarded.settle()
        #expect(try file.reopenChecksums() == [.dropped])
        #expect(try scrubber() == nil)
        #expect(try file.reopenChecksums() == [])
        try flip(file.path, at: 20_000)
        #expect(try scrubber()?.isDamage == true)
    }

    @Test(arguments: [false, true])
    func `an interrupted checkpoint is not reported as damage`(isFinishedByAnother: Bool) throws {
        let digest = try fill(file)
        // Simulate a page whose new checksum reached the disk although the page itself did not.
        try [UInt8](repeating: 7, count: 4_096).withUnsafeBytes {
            try file.checksumVFS?.checksums?.writing($0, at: 8_192) { true }
            // Writing a page that is not adjacent flushes the buffered checksum.
            try file.checksumVFS?.checksums?.writing($0, at: 20_480) { true }
        }
        if isFinishedByAnother { try unguarded.settle() }
        try file.reopenChecksums()
        #expect(try scrubber() == nil)
        #expect(try file.openReader().digest() == digest)
    }

    @Test(arguments: [false, true])
    func
        `pages that were checkpointed before their checksums were written are not reported as damage`(
            isFinishedByAnother: Bool
        ) throws
    {
        try file.prepare()
        try file.settle()
        let digest = try fill(file)
        do {
            // A reader that is behind the last commit keeps the checkpoint from completing.
            let reader = try file.openReader()
            _ = try reader.pin()
            try file.openForWriting().execute("CREATE TABLE later (value)")
            #expect(try !Checkpoint(file).copy(holding: .writer).isComplete)
            try reader.unpin()
        }
        let stored = try ChecksumFile(DatabaseFile.checksumsPath(of: file.path))
        let length = try bytes(file.path).count
        try #require(stored[length / 4_096] == nil)
        if isFinishedByAnother { try unguarded.settle() }
        try file.reopenChecksums()
        #expect(try scrubber() == nil)
        #expect(try file.openReader().digest() == digest)
        try flip(file.path, at: length - 1)
        #expect(try scrubber()?.isDamage == true)
    }

    @Test func `a damaged checksum file does not cause intact pages to be reported as damaged`()
        throws
    {
        try fill(file)
        try file.settle()
        for offset in stride(from: 0, to: 64, by: 5) {
            try flip(DatabaseFile.checksumsPath(of: file.path), at: offset)
            try file.reopenChecksums()
            #expect(try scrubber() == nil)
        }
    }
}
