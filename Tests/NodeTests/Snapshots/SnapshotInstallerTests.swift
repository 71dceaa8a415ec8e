import Doubles
import Foundation
import Ledger
import LedgerDatabase
import Logging
import Raft
import RaftLog
import TestSupport
import Testing

@testable import Node

/// Tests of installing a snapshot in the database and the log, with a power cut at every file operation.
@Suite struct `Installing a snapshot` {
    private static let logger = {
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        return logger
    }()

    /// A node's files just before the install, which are copied for each attempt.
    private struct Before {
        let directory = try? TemporaryDirectory()
        var log: [String: [UInt8]] = [:]
        var old: LedgerDigest
        var new: LedgerDigest
        var batch: PersistBatch
        /// The log's entries before the install; `newEntries` are those after it.
        var oldEntries: [Entry]
        var newEntries: [Entry]
    }

    /// Prepares a database at position 40, and a log with entries up to 60 in term 2.
    ///
    /// The snapshot is at position 50, which the log contains, if `keepsSuffix` is set, and far beyond the log
    /// otherwise.
    private static func prepare(keepsSuffix: Bool) throws -> Before {
        let last = keepsSuffix ? LogPosition(index: 50, term: 2) : LogPosition(index: 90, term: 3)
        let entries = (1...60).map { Stores.logEntry($0, term: 2) }
        let next = Stores.logEntry(keepsSuffix ? 61 : 91, term: 3)
        let kept = keepsSuffix ? Array(entries.dropFirst(50)) : []
        let batch = PersistBatch(
            ticket: 100,
            install: SnapshotInstall(
                last: last,
                configuration: try Stores.configuration(),
                keepsSuffix: keepsSuffix
            ),
            hardState: HardState(term: 3, vote: "n2"),
            entries: [next]
        )
        var before = Before(
            old: LedgerDigest(),
            new: LedgerDigest(),
            batch: batch,
            oldEntries: entries,
            newEntries: kept + [next]
        )
        let files = DataDirectory(path: try #require(before.directory).path)
        let disk = FaultyFileSystem()
        let log = try Stores.openLog(Stores.node(files.path, log: disk))
        try log.append([PersistBatch(ticket: 1, hardState: HardState(term: 2, vote: "n1"))])
        for entry in entries {
            try log.append([PersistBatch(ticket: log.writtenTicket.next, entries: [entry])])
            try log.sync()
        }
        try log.close()
        before.log = disk.image()

        let arriving = try Stores.file(files.path + "/arriving")
        before.new = try Stores.fill(arriving, through: last, of: "b").digest
        try arriving.settle()
        let (old, writer) = try Stores.fill(
            try Stores.file(files.database),
            through: LogPosition(index: 40, term: 2)
        )
        before.old = old
        try bring(arriving.path, at: last, to: files)
        // Copy the database while it is open, so that some of its data is only in the WAL.
        try withExtendedLifetime(writer) {
            try FileManager.default.copyItem(atPath: files.path, toPath: files.path + "-live")
            try FileManager.default.removeItem(atPath: files.path)
            try FileManager.default.moveItem(atPath: files.path + "-live", toPath: files.path)
        }
        #expect(FileManager.default.fileExists(atPath: files.database + "-wal"))
        return before
    }

    /// Puts a file in place as if it had been received as a snapshot.
    private static func bring(
        _ path: String,
        at position: LogPosition,
        to files: DataDirectory
    ) throws {
        let fileSystem = PosixFileSystem()
        try fileSystem.rename(path, to: files.incoming)
        let file = try fileSystem.open(files.incoming, create: false)
        let byteCount = UInt64(try file.size())
        var progress = IncomingProgress(
            description: SnapshotDescription(
                last: position,
                byteCount: byteCount,
                checksum: try SnapshotDescription.checksum(of: file, byteCount: byteCount)
            ),
            durableBytes: byteCount
        )
        try progress.write(to: try fileSystem.open(files.progress, create: true))
    }

    /// One install attempt, on a copy of the files and with its own simulated disks.
    private final class Attempt {
        let directory: TemporaryDirectory
        let disk: FaultyFileSystem
        let fileSystem = PowerCutFileSystem()
        let settings: NodeSettings
        let files: DataDirectory

        init(_ before: Before) throws {
            let home = try #require(before.directory).path
            let directory = try TemporaryDirectory()
            let path = directory.path + "/data"
            try FileManager.default.copyItem(atPath: home, toPath: path)
            // The log image's paths contain the original directory, so rewrite them.
            let image = before.log.map { (path + $0.key.dropFirst(home.count), $0.value) }
            self.directory = directory
            files = DataDirectory(path: path)
            disk = FaultyFileSystem(image: Dictionary(uniqueKeysWithValues: image))
            settings = Stores.node(files.path, log: disk)
        }

        /// Performs the steps that the log writer performs for a batch with a snapshot install.
        func replaceFiles(_ batch: PersistBatch) throws {
            let log = try Stores.openLog(settings)
            let exchange = SnapshotInstaller(
                fileSystem: fileSystem,
                directory: files,
                close: {},
                reopen: { _ in }
            )
            let install = try #require(batch.install)
            try exchange.replaceFiles(install)
            try log.append([batch])
            try log.sync()
            try exchange.settle(install)
        }

        func crash(keepingNames kept: Int, _ loss: FaultyFileSystem.Loss) {
            fileSystem.restore(keepingNames: kept)
            disk.crash(loss)
            disk.cancelFaults()
        }

        /// Recovers the files, expects them to be entirely old or entirely new, and returns true if they are new.
        func expectOldOrNew(_ before: Before, _ comment: Comment) throws -> Bool {
            let (log, found) = try RecoveredFiles.recover(
                settings,
                fileSystem: fileSystem,
                logger: `Installing a snapshot`.logger
            )
            let install = try #require(before.batch.install)
            let isNew = found.header.ledger.position.rawValue == install.last.index.rawValue
            #expect(
                try found.databaseFile.openReader().digest() == (isNew ? before.new : before.old),
                comment
            )
            #expect(
                found.restored.appliedIndex.rawValue == (isNew ? install.last.index.rawValue : 40)
            )
            let contents = try log.contents()
            if isNew {
                // The batch's own entries may be lost, because they were never reported as durable.
                let isWhole = contents.last == before.newEntries.last
                let kept = isWhole ? before.newEntries : Array(before.newEntries.dropLast())
                #expect(contents.suffix(kept.count) == kept[...], comment)
                #expect(log.base.index <= install.last.index, comment)
                #expect(log.hardState.term >= install.last.term, comment)
                if isWhole { #expect(log.hardState == before.batch.hardState, comment) }
                if !install.keepsSuffix { #expect(log.base == install.last, comment) }
            } else {
                #expect(contents == before.oldEntries, comment)
                #expect(log.hardState == HardState(term: 2, vote: "n1"), comment)
            }
            let left = try FileManager.default.contentsOfDirectory(atPath: files.path)
            #expect(!left.contains { $0.hasPrefix("install") }, comment)
            try log.close()
            return isNew
        }
    }

    @Test(arguments: [true, false])
    func `an uninterrupted snapshot install yields the new state and leaves no temporary files`(
        keepsSuffix: Bool
    ) throws {
        let before = try Self.prepare(keepsSuffix: keepsSuffix)
        let attempt = try Attempt(before)
        try attempt.replaceFiles(before.batch)
        attempt.crash(keepingNames: 0, .everything)
        #expect(try attempt.expectOldOrNew(before, "no crash"))
        let left = try FileManager.default.contentsOfDirectory(atPath: attempt.files.path)
        #expect(left.filter { $0.hasPrefix("incoming") }.isEmpty)
    }

    @Test(arguments: [true, false])
    func
        `a snapshot install interrupted at any file operation is completed or undone at the next start`(
            keepsSuffix: Bool
        ) throws
    {
        let before = try Self.prepare(keepsSuffix: keepsSuffix)
        var outcomes: [Bool] = []
        for call in 0..<100 {
            var kept = 0
            var pending = 0
            repeat {
                let attempt = try Attempt(before)
                attempt.fileSystem.cut(after: call)
                #expect(throws: (any Error).self) { try attempt.replaceFiles(before.batch) }
                pending = attempt.fileSystem.pendingNames
                attempt.crash(keepingNames: kept, kept % 2 == 0 ? .everything : .nothing)
                let isNew = try attempt.expectOldOrNew(before, "call \(call), \(kept) names kept")
                outcomes.append(isNew)
                // A second start changes nothing more.
                #expect(try attempt.expectOldOrNew(before, "again: call \(call)") == isNew)
                kept += 1
            } while kept <= pending
            let whole = try Attempt(before)
            try whole.replaceFiles(before.batch)
            if call + 1 == whole.fileSystem.calls { break }
        }
        #expect(outcomes.contains(true) && outcomes.contains(false))
        // Once the marker is durable, the install is never undone.
        let firstNew = try #require(outcomes.firstIndex(of: true))
        #expect(firstNew < outcomes.count / 2)
        #expect(outcomes.last == true)
    }

    @Test(arguments: [true, false])
    func `a snapshot install interrupted while the log is reset is completed at the next start`(
        keepsSuffix: Bool
    ) throws {
        let before = try Self.prepare(keepsSuffix: keepsSuffix)
        var calls = 0
        for call in 0..<100 {
            for loss in [FaultyFileSystem.Loss.everything, .nothing, .arbitrary(seed: 3)] {
                let attempt = try Attempt(before)
                attempt.disk.failPower(after: call)
                try? attempt.replaceFiles(before.batch)
                guard attempt.disk.hasLostPower else { continue }
                calls = call
                attempt.crash(keepingNames: .max, loss)
                _ = try attempt.expectOldOrNew(before, "call \(call), \(loss)")
            }
            guard calls == call else { break }
        }
        #expect(calls > 5)
    }

    @Test(arguments: [true, false])
    func `the recovery of an interrupted snapshot install may itself be interrupted`(
        keepsSuffix: Bool
    ) throws {
        let before = try Self.prepare(keepsSuffix: keepsSuffix)
        // After this many calls the marker exists, and nothing else has been done.
        let markerCalls = 6
        var interrupted = 0
        for call in 0..<20 {
            let attempt = try Attempt(before)
            attempt.fileSystem.cut(after: markerCalls)
            try? attempt.replaceFiles(before.batch)
            attempt.crash(keepingNames: .max, .nothing)
            #expect(FileManager.default.fileExists(atPath: attempt.files.marker))

            attempt.fileSystem.cut(after: call)
            attempt.disk.failPower(after: 3 * call)
            _ = try? RecoveredFiles.recover(
                attempt.settings,
                fileSystem: attempt.fileSystem,
                logger: Self.logger
            )
            if attempt.fileSystem.isCut || attempt.disk.hasLostPower { interrupted += 1 }
            attempt.crash(keepingNames: call % 3, .arbitrary(seed: UInt64(call)))
            #expect(try attempt.expectOldOrNew(before, "completing, call \(call)"))
        }
        #expect(interrupted > 5)
    }

    @Test func `a snapshot that is damaged before it replaces the database is discarded`() throws {
        let before = try Self.prepare(keepsSuffix: false)
        let attempt = try Attempt(before)
        attempt.fileSystem.cut(after: 6)
        try? attempt.replaceFiles(before.batch)
        attempt.crash(keepingNames: .max, .nothing)
        var bytes = try Data(contentsOf: URL(filePath: attempt.files.incoming))
        bytes[bytes.count / 2] ^= 1
        try bytes.write(to: URL(filePath: attempt.files.incoming))
        #expect(try !attempt.expectOldOrNew(before, "damaged"))
        let left = try FileManager.default.contentsOfDirectory(atPath: attempt.files.path)
        #expect(left.filter { $0.hasPrefix("incoming") }.isEmpty)
    }

    @Test func `a node refuses to start if its database doesn't match the install marker`() throws {
        let before = try Self.prepare(keepsSuffix: false)
        let attempt = try Attempt(before)
        attempt.fileSystem.cut(after: 6)
        try? attempt.replaceFiles(before.batch)
        attempt.crash(keepingNames: .max, .nothing)
        try FileManager.default.removeItem(atPath: attempt.files.incoming)
        let error = #expect(throws: NodeStartError.self) {
            try RecoveredFiles.recover(attempt.settings, logger: Self.logger)
        }
        #expect(error?.description.contains("ledger.sqlite is damaged") == true)
    }

    @Test func `a snapshot install can be repeated after the log's disk was full`() throws {
        let before = try Self.prepare(keepsSuffix: false)
        let attempt = try Attempt(before)
        let install = try #require(before.batch.install)
        let exchange = SnapshotInstaller(
            fileSystem: attempt.fileSystem,
            directory: attempt.files,
            close: {},
            reopen: { _ in }
        )
        // The log writer repeats the file swap if the log then hits a full disk.
        try exchange.replaceFiles(install)
        try exchange.replaceFiles(install)
        attempt.crash(keepingNames: .max, .nothing)
        #expect(try attempt.expectOldOrNew(before, "exchanged twice"))
    }

    @Test func `installing a snapshot that hasn't been received fails and changes nothing`() throws
    {
        let before = try Self.prepare(keepsSuffix: false)
        let attempt = try Attempt(before)
        let other = SnapshotInstall(
            last: LogPosition(index: 91, term: 3),
            configuration: try Stores.configuration(),
            keepsSuffix: false
        )
        let exchange = SnapshotInstaller(
            fileSystem: attempt.fileSystem,
            directory: attempt.files,
            close: { Issue.record("closed the database") },
            reopen: { _ in }
        )
        #expect(throws: LogError.self) { try exchange.replaceFiles(other) }
        try FileManager.default.removeItem(atPath: attempt.files.incoming)
        #expect(throws: LogError.self) { try exchange.replaceFiles(other) }
        #expect(try !attempt.expectOldOrNew(before, "nothing done"))
    }
}
