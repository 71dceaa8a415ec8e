import Foundation
import Glibc
import Ledger
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase
@testable import SQLiteSupport

/// Tests the database on a full btrfs, where even overwriting a file or a mapped page needs free space.
@Suite(.enabled(if: CopyOnWriteDisk.isAvailable, "mounting btrfs takes root and btrfs-progs"))
struct CopyOnWriteTests {
    /// Covers both uses of the mapped index: SQLite changes it to write after a checkpoint, and to read before one.
    @Test(arguments: [false, true])
    func `on a full btrfs reads still work, and writes report a full disk until space is freed`(
        isCheckpointed: Bool
    ) throws {
        let disk = try CopyOnWriteDisk()
        let file = DatabaseFile(
            path: disk.path + "/ledger.db",
            cluster: "test",
            checksumVFS: ChecksumVFS()
        )
        try file.reopenChecksums()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 35)
        let checkpoint = try Checkpoint(file)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        let connection = try file.openForWriting()
        try connection.execute("CREATE TABLE test (value)")
        if isCheckpointed { try #require(try checkpoint.copy(holding: .writer).isComplete) }
        try disk.fill()

        #expect(try file.openReader().digest() == twin.memory.digest())
        let insertion = "INSERT INTO test VALUES (1)"
        #expect(
            #expect(throws: DatabaseError.self) { try connection.execute(insertion) }?.code == .full
        )
        if !isCheckpointed {
            #expect(
                #expect(throws: DatabaseError.self) { try checkpoint.copy(holding: .writer) }?.code
                    == .full
            )
        }

        try disk.free()
        try connection.execute(insertion)
        #expect(try checkpoint.copy(holding: .writer).isComplete)
        #expect(try connection.integer("SELECT count(*) FROM test") == 1)
        #expect(file.damage == nil)
    }

    @Test func `a write to a mapped file waits for disk space instead of crashing the process`()
        throws
    {
        let disk = try CopyOnWriteDisk()
        let path = disk.path + "/mapped"
        try Data(count: 64 << 10).write(to: URL(filePath: path))
        let descriptor = open(path, O_RDWR | O_CLOEXEC)
        defer { close(descriptor) }
        let address = Int(
            bitPattern: mmap(nil, 4_096, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0)
        )
        try disk.fill()
        SQLiteLibrary.configure()

        let writer = PlatformThread(name: "mapped-write") {
            UnsafeMutablePointer<UInt8>(bitPattern: address)?.pointee = 7
        }
        #expect(!writer.join(within: .milliseconds(300)))
        try disk.free()
        try #require(writer.join(within: .seconds(20)))
        #expect(try Data(contentsOf: URL(filePath: path)).first == 7)
        munmap(UnsafeMutableRawPointer(bitPattern: address), 4_096)
    }
}
