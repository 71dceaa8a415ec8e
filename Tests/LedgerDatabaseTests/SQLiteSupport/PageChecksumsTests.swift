import CSQLite
import Foundation
import Ledger
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase
@testable import SQLiteSupport

@Suite struct `Rule 28: a page that is not what was written is never read` {
    private let directory: TemporaryDirectory
    private let file: DatabaseFile
    /// The same file, as a program without sums opens it.
    private let unguarded: DatabaseFile

    init() throws {
        directory = try TemporaryDirectory()
        unguarded = directory.database()
        file = DatabaseFile(path: unguarded.path, cluster: "test", checksumVFS: ChecksumVFS())
        try file.reopenChecksums()
    }

    /// Leaves what it has written in the write-ahead log.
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

    /// What one round finds.
    private func scrubber() throws -> DatabaseError? {
        let found = Monitor<[DatabaseError?]>([])
        let scrubber = PageScrubber(file) { damage in found.update { $0.append(damage) } }
        defer { scrubber?.stop() }
        let reports = found.wait(timeout: .seconds(60)) { $0.isEmpty ? nil : $0 }
        return try #require(reports)[0]
    }

    @Test func `rule 28: a flipped bit is found in each page, and changes no answer`() throws {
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
    func `a flipped bit at the end of a long row is never read`(length: Int) throws {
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

    @Test func `pages are verified where SQLite is set to map the database`() throws {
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

    @Test func `checksums that were deleted are reported, and those of a new database are not`()
        throws
    {
        #expect(try file.reopenChecksums() == [])
        try file.prepare()
        try file.settle()
        try FileManager.default.removeItem(atPath: DatabaseFile.checksumsPath(of: file.path))
        #expect(try file.reopenChecksums() == [.missing])
    }

    @Test func `writes that the disk has dropped are found after a start`() throws {
        try file.prepare()
        let before = try bytes(file.path)
        try fill(file)
        try file.settle()
        try write(before[8_192...], to: file.path, at: 8_192)
        try file.reopenChecksums()
        #expect(try scrubber()?.isDamage == true)
    }

    @Test func `a damaged page of the write-ahead log isn't copied`() throws {
        try file.prepare()
        let checkpoint = try Checkpoint(file)
        try fill(file)
        try flip(file.logPath, at: try bytes(file.logPath).count - 9)
        let error = #expect(throws: DatabaseError.self) { try checkpoint.copy(holding: .writer) }
        #expect(error?.isDamage == true)
        #expect(file.damage?.message.contains("-wal") == true)
    }

    @Test func `what a program without checksums has written is summed anew`() throws {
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
    func `a checkpoint that was cut off is no damage`(isFinishedByAnother: Bool) throws {
        let digest = try fill(file)
        // The sum of the items' page has come to the disk, and the page hasn't.
        try [UInt8](repeating: 7, count: 4_096).withUnsafeBytes {
            try file.checksumVFS?.checksums?.writing($0, at: 8_192) { true }
            // One that is no neighbour sends it there.
            try file.checksumVFS?.checksums?.writing($0, at: 20_480) { true }
        }
        if isFinishedByAnother { try unguarded.settle() }
        try file.reopenChecksums()
        #expect(try scrubber() == nil)
        #expect(try file.openReader().digest() == digest)
    }

    @Test(arguments: [false, true])
    func `pages that were copied before their checksums were written are no damage`(
        isFinishedByAnother: Bool
    ) throws {
        try file.prepare()
        try file.settle()
        let digest = try fill(file)
        do {
            // A reader behind the last commit keeps the checkpoint from its end.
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

    @Test func `a damaged sum accuses no page`() throws {
        try fill(file)
        try file.settle()
        for offset in stride(from: 0, to: 64, by: 5) {
            try flip(DatabaseFile.checksumsPath(of: file.path), at: offset)
            try file.reopenChecksums()
            #expect(try scrubber() == nil)
        }
    }
}
