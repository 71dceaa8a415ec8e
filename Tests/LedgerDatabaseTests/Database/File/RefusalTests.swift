import Foundation
import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests the errors for a foreign, unrecognized or damaged database file, and for a full disk.
struct RefusalTests {
    private func code(_ file: DatabaseFile, verifying: Bool = false) -> DatabaseError.Code? {
        do throws(DatabaseError) {
            try file.prepare(verifying: verifying)
            return nil
        } catch {
            return error.code
        }
    }

    @Test func `another cluster's database is rejected with an error that names that cluster`()
        throws
    {
        let directory = try TemporaryDirectory()
        try directory.database(cluster: "north").prepare()
        let error = #expect(throws: DatabaseError.self) {
            try directory.database(cluster: "south").openState()
        }
        #expect(error?.code == .foreignCluster)
        #expect(error?.message.contains("'north'") == true)
        #expect(throws: DatabaseError.self) {
            try directory.database(cluster: "south").openWriter()
        }
        #expect(throws: DatabaseError.self) {
            try directory.database(cluster: "south").openReader()
        }
        #expect(code(directory.database(cluster: "north"), verifying: true) == nil)
    }

    @Test func `a file that can't be opened is reported with the operating system's error text`()
        throws
    {
        let directory = try TemporaryDirectory()
        try FileManager.default.createDirectory(
            atPath: directory.path("folder"),
            withIntermediateDirectories: false
        )
        let error = #expect(throws: DatabaseError.self) {
            try Connection(path: directory.path("folder"), mode: .write, busyMilliseconds: 0)
        }
        #expect(error?.message.contains("Is a directory") == true)
    }

    @Test func `a text file or another program's SQLite database is rejected`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        try Data("a text, and a long enough one to be looked at as a header: ".utf8)
            .write(to: URL(filePath: file.path))
        #expect(code(file) == .unrecognizedFile)

        let other = DatabaseFile(path: directory.path("other.db"), cluster: "test")
        let connection = try Connection(path: other.path, mode: .write, busyMilliseconds: 0)
        try connection.execute("CREATE TABLE recipe (name TEXT)")
        #expect(code(other) == .unrecognizedFile)
    }

    @Test func `a database with an unknown schema version is rejected`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        try file.prepare()
        try file.openForWriting().execute("PRAGMA user_version = 99")
        #expect(code(file) == .unknownSchema)
    }

    @Test func `damaged page headers are reported as corruption by the startup check and by reads`()
        throws
    {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        var history = RandomHistory(seed: 2)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<300 { try twin.apply(history.next()) }
        try twin.settle()
        let checkpoint = try Checkpoint(twin.file)
        #expect(try checkpoint.copy(holding: .writer).isComplete)
        #expect(code(twin.file, verifying: true) == nil)

        // Damage the header of every page but the first: its type, cell count and offsets.
        let url = URL(filePath: twin.file.path)
        var bytes = try Data(contentsOf: url)
        for page in stride(from: 4_096, to: bytes.count, by: 4_096) {
            for offset in 0..<12 { bytes[page + offset] ^= 0xFF }
        }
        let damaged = DatabaseFile(path: directory.path("damaged.db"), cluster: "test")
        try bytes.write(to: URL(filePath: damaged.path))
        #expect(code(damaged, verifying: true) == .corrupt)
        let error = #expect(throws: DatabaseError.self) {
            try damaged.openReader().digest()
        }
        #expect(error?.code == .corrupt)
    }

    @Test func `a journal row that does not decode is reported as corruption`() throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        var history = RandomHistory(seed: 2)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        try twin.file.openForWriting().execute(
            "UPDATE journal SET body = x'01ff' WHERE sequence = 3"
        )
        var state = try twin.file.openState()
        let error = #expect(throws: DatabaseError.self) {
            try state.rememberedAnswer(history.requestIDs[2])
        }
        #expect(error?.code == .corrupt)
    }

    @Test func `rule 20: a full disk loses nothing, and the same write batch can be written later`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.pagesMax = 90
        var twin = try Twin(directory.database(limits: limits))
        var history = RandomHistory(seed: 3)
        for entry in history.opening() { try twin.apply(entry) }
        var failure: DatabaseError?
        var committed = twin.memory
        while failure == nil {
            for _ in 0..<50 { try twin.apply(history.next()) }
            twin.seal()
            do {
                try twin.writer.write(twin.sealed)
                twin.written = twin.sealed.last?.number ?? 0
                twin.sealed = []
                twin.report()
                committed = twin.memory
            } catch {
                failure = error
            }
        }
        #expect(failure?.code == .full)
        #expect(twin.writer.header.ledger == committed.header)
        let reader = try twin.file.openReader()
        #expect(try reader.digest() == committed.digest())
        try twin.compareAll(history)

        // Lift the size limit, as if disk space had been freed.
        limits.pagesMax = 0
        let unlimited = DatabaseFile(path: twin.file.path, cluster: "test", limits: limits)
        twin.writer = try unlimited.openWriter()
        try twin.settle()
        #expect(try reader.digest() == twin.memory.digest())
    }
}
