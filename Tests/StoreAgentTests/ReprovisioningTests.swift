import AgentCore
import Foundation
import Ledger
import RaftLog
import SQLiteSupport
import Synchronization
import TestSupport
import Testing

@testable import StoreAgent

@Suite("Reprovisioning a store")
struct ReprovisioningTests {
    private static let store = LocationID(unchecked: "shop")

    /// A stand-in for the ledger, in which each new instance id starts the next epoch.
    private final class Registry {
        private(set) var instances: [Reference] = []

        func takeOver(_ instance: Reference) -> StoreAgent {
            if instances.last != instance { instances.append(instance) }
            return StoreAgent(
                location: store,
                epoch: UInt32(instances.count + 1),
                instance: instance,
                settings: StoreSettings(),
                lastSeen: LogTime(microseconds: 0)
            )
        }
    }

    /// The real file system, which stops like a killed process after a number of changes.
    private final class InterruptedFiles: FileSystem {
        private let real = PosixFileSystem()
        private let remaining: Mutex<Int>

        init(after changes: Int) { remaining = Mutex(changes) }

        private func change(_ path: String) throws(FileSystemError) {
            let isAlive = remaining.withLock { remaining in
                remaining -= 1
                return remaining >= 0
            }
            guard isAlive else { throw FileSystemError(.write, path, .other("interrupted")) }
        }

        func createDirectory(_ path: String) throws(FileSystemError) {
            try real.createDirectory(path)
        }
        func exists(_ path: String) throws(FileSystemError) -> Bool { try real.exists(path) }
        func list(_ path: String) throws(FileSystemError) -> [String] { try real.list(path) }
        func lock(_ path: String) throws(FileSystemError) -> (any FileLock)? { try real.lock(path) }
        func syncDirectory(_ path: String) throws(FileSystemError) { try change(path) }

        func open(_ path: String, create: Bool) throws(FileSystemError) -> any LogFile {
            try real.open(path, create: create)
        }

        func rename(_ old: String, to new: String) throws(FileSystemError) {
            try change(old)
            try real.rename(old, to: new)
        }

        func remove(_ path: String) throws(FileSystemError) {
            try change(path)
            try real.remove(path)
        }
    }

    private let registry = Registry()

    /// Opens or creates the database as a starting agent does, and returns its instance id.
    private func instance(in path: String) throws -> Reference {
        let held = try AgentDirectory(path).take()
        defer { held.release() }
        return try held.open(Self.store).head().instance
    }

    @discardableResult
    private func reprovision(_ path: String) async throws -> Reprovisioning.Report {
        try await Reprovisioning(AgentDirectory(path), of: Self.store).run { registry.takeOver($0) }
    }

    private func names(in path: String) throws -> [String] { try PosixFileSystem().list(path) }

    @Test(
        "Reprovisioning works on a mount point with a lost+found, and keeps each old database",
        .enabled(if: SmallDisk.isAvailable)
    )
    func mountPoint() async throws {
        let disk = try SmallDisk(bytes: 4 << 20)
        try PosixFileSystem().createDirectory(disk.path + "/lost+found")
        #expect(try await reprovision(disk.path).oldDirectory == nil)
        for number in 1...2 {
            let old = try instance(in: disk.path)
            let report = try await reprovision(disk.path)
            #expect(report.oldDirectory == "\(disk.path)/old-\(number)")
            #expect(try instance(in: "\(disk.path)/old-\(number)") == old)
            #expect(try instance(in: disk.path) == report.agent.instance)
        }
        #expect(registry.instances.count == 3)
        #expect(
            try names(in: disk.path) == [
                "agent.sqlite", "agent.sqlite-facts", "lock", "lost+found", "old-1", "old-2",
            ]
        )
    }

    @Test(
        "Reprovisioning detects a full disk before it takes the store over",
        .enabled(if: SmallDisk.isAvailable)
    )
    func fullDisk() async throws {
        let disk = try SmallDisk(bytes: 1 << 20)
        let old = try instance(in: disk.path)
        try disk.fill()
        await #expect(throws: DatabaseError.self) { try await reprovision(disk.path) }
        #expect(registry.instances.isEmpty)
        #expect(try instance(in: disk.path) == old)
        try disk.free()
        #expect(try await reprovision(disk.path).agent.epoch == 2)
    }

    @Test(
        "A database swap interrupted at any step is completed by the next reprovisioning or the next agent start",
        arguments: [false, true]
    )
    func interruptedSwap(byAgent: Bool) async throws {
        var interruptions = 0
        while true {
            let folder = try TemporaryDirectory()
            let path = folder.path("store")
            let old = try instance(in: path)
            // The old database's write-ahead log must never end up beside the new database.
            try Data("old log".utf8).write(to: URL(filePath: path + "/agent.sqlite-wal"))
            let swap = DatabaseSwap(
                in: AgentDirectory(path),
                files: InterruptedFiles(after: interruptions)
            )
            let new = try instance(in: swap.next.path)
            let epoch = registry.takeOver(new).epoch
            try swap.begin()
            _ = try? swap.finish()
            guard try swap.hasBegun() else { break }
            interruptions += 1

            #expect(throws: DatabaseError.self) { try AgentDirectory(path).takeExisting() }
            if !byAgent {
                let report = try await reprovision(path)
                #expect(report.agent.epoch == epoch && report.oldDirectory == path + "/old-1")
            }
            #expect(try instance(in: path) == new)
            #expect(try names(in: path) == ["agent.sqlite", "agent.sqlite-facts", "lock", "old-1"])
            #expect(try names(in: path + "/old-1").contains("agent.sqlite-wal"))
            #expect(try instance(in: path + "/old-1") == old)
        }
        #expect(interruptions > 10)
    }

    @Test("A takeover whose reply was lost is repeated with the same database")
    func lostReply() async throws {
        let folder = try TemporaryDirectory()
        let path = folder.path("store")
        let old = try instance(in: path)
        await #expect(throws: CancellationError.self) {
            try await Reprovisioning(AgentDirectory(path), of: Self.store).run {
                _ = registry.takeOver($0)
                throw CancellationError()
            }
        }
        #expect(try instance(in: path) == old)
        #expect(try await reprovision(path).agent.epoch == 2)
    }
}
