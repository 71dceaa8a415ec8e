import Foundation
import Glibc
import Ledger
import SQLiteSupport
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase

/// Tests the database's threads on a small file system that is really full.
@Suite(.enabled(if: SmallDisk.isAvailable, "only root can mount a file system"))
struct FullDiskTests {
    private static let limitMilliseconds = 20_000

    private static var limits: DatabaseLimits {
        var limits = DatabaseLimits()
        limits.pageBytes = 1_024
        limits.retryMilliseconds = 5
        limits.checkpointMilliseconds = 5
        limits.checkpointPauseMilliseconds = 5
        limits.walPagesDue = 8
        limits.transactionEntriesMax = 1
        return limits
    }

    /// A running writer and checkpointer, with everything that they report.
    private struct Running {
        let events = Monitor<[DatabaseWriter.Event]>([])
        let ends = Monitor<[DatabaseError]>([])
        let progress: DatabaseProgress
        let writer: DatabaseWriter
        let checkpointer: Checkpointer

        init(_ file: DatabaseFile) throws {
            progress = DatabaseProgress(try file.prepare())
            let events = events
            let ends = ends
            writer = try DatabaseWriter(file, progress: progress) { event in
                events.update { $0.append(event) }
            }
            checkpointer = try Checkpointer(file, progress: progress) { result in
                if case .failure(let error) = result { ends.update { $0.append(error) } }
            }
        }

        var isStalled: Bool {
            if case .stalled = events.current.last { true } else { false }
        }

        func wait(_ isSo: (DatabaseProgress.State) -> Bool) -> Bool {
            progress.monitor.wait(timeout: .milliseconds(limitMilliseconds)) {
                isSo($0) ? true : nil
            } == true
        }
    }

    private func batches(_ twin: inout Twin, _ history: inout RandomHistory) throws {
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<60 {
            for _ in 0..<20 { try twin.apply(history.next()) }
            twin.seal()
        }
    }

    @Test
    func `the writer and the checkpointer wait on a full disk, and continue when space is freed`()
        throws
    {
        let disk = try SmallDisk(bytes: 4 << 20)
        let file = DatabaseFile(
            path: disk.path + "/ledger.db",
            cluster: "test",
            limits: Self.limits
        )
        var twin = try Twin(file)
        var history = RandomHistory(seed: 31)
        try batches(&twin, &history)
        let running = try Running(file)
        try disk.fill()
        for batch in twin.sealed { running.writer.enqueue(batch) }
        let stalled = running.events.wait(timeout: .milliseconds(Self.limitMilliseconds)) {
            events in
            events.lazy.compactMap { event -> DatabaseError? in
                if case .stalled(let error) = event { error } else { nil }
            }.first
        }
        #expect(stalled?.code == .full)
        // Reads still work while the disk is full.
        #expect(throws: Never.self) { try file.openReader().digest() }
        try disk.free()
        let end = twin.memory.header.position
        #expect(running.wait { $0.committed == end && $0.durable == end })
        running.writer.stop()
        running.checkpointer.stop()
        #expect(running.ends.current == [])
        #expect(try file.openReader().digest() == twin.memory.digest())
    }

    @Test func `a checkpoint that finds the disk full is retried without failing the database`()
        throws
    {
        let disk = try SmallDisk(bytes: 4 << 20)
        let file = DatabaseFile(
            path: disk.path + "/ledger.db",
            cluster: "test",
            limits: Self.limits
        )
        var twin = try Twin(file)
        var history = RandomHistory(seed: 32)
        try batches(&twin, &history)
        // All data is in the write-ahead log, and the disk has no space to copy it into the database file.
        while !twin.sealed.isEmpty { try twin.writeNext() }
        twin.report()
        try disk.fill()
        let checkpoint = try Checkpoint(file)
        let full = #expect(throws: DatabaseError.self) { try checkpoint.copy(holding: .log) }
        try #require(full?.code == .full)
        let running = try Running(file)
        running.progress.monitor.update { $0.walPages = Self.limits.walPagesDue }
        #expect(running.wait { $0.blockedCheckpoints > 1 })
        try disk.free()
        let end = twin.memory.header.position
        #expect(running.wait { $0.durable == end })
        running.writer.stop()
        running.checkpointer.stop()
        #expect(running.ends.current == [])
    }

    @Test func `a lack of space for the write-ahead log's index is reported as a full disk`() throws
    {
        let directory = try TemporaryDirectory()
        let unlimited = directory.database(limits: Self.limits)
        var twin = try Twin(unlimited)
        var history = RandomHistory(seed: 34)
        for entry in history.opening() { try twin.apply(entry) }
        // The first block of the log's index covers 4,062 pages, so write more than that.
        while twin.writer.walPages < 4_200 {
            for _ in 0..<50 { try twin.apply(history.next()) }
            try twin.settle()
        }
        let disk = try SmallDisk(bytes: 8 << 20)
        let file = DatabaseFile(
            path: disk.path + "/ledger.db",
            cluster: "test",
            limits: Self.limits
        )
        for name in ["", "-wal"] {
            try FileManager.default.copyItem(
                atPath: unlimited.path + name,
                toPath: file.path + name
            )
        }
        try disk.fill(leaving: 40 << 10)
        let error = #expect(throws: DatabaseError.self) { try file.prepare() }
        #expect(error?.code == .full, "\(String(describing: error))")
        try disk.free()
        #expect(try file.prepare() == twin.writer.header)
    }

    @Test func `a snapshot that does not fit on the disk leaves no file behind`() throws {
        let disk = try SmallDisk(bytes: 4 << 20)
        var limits = Self.limits
        limits.snapshotCopyReserveBytes = 0
        let file = DatabaseFile(path: disk.path + "/ledger.db", cluster: "test", limits: limits)
        var twin = try Twin(file)
        var history = RandomHistory(seed: 33)
        try batches(&twin, &history)
        try twin.settle()
        try disk.fill(leaving: 64 << 10)
        let path = disk.path + "/copy"
        let result = Monitor<Result<DatabaseHeader, DatabaseError>?>(nil)
        let copy = SnapshotBuilder(
            of: file,
            to: path,
            progress: DatabaseProgress(try file.prepare())
        ) {
            end in
            result.update { $0 = end }
        }
        let end = result.wait(timeout: .milliseconds(Self.limitMilliseconds)) { $0 }
        copy.cancel()
        let error = #expect(throws: DatabaseError.self) { try end?.get() }
        #expect(error?.code == .full)
        #expect(!FileManager.default.fileExists(atPath: path))
    }
}
