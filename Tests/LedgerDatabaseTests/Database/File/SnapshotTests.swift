import Foundation
import Ledger
import SQLiteSupport
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase

/// Tests that a snapshot of a database in use holds exactly one log position.
struct SnapshotTests {
    private static let limitMilliseconds = 20_000

    private static var limits: DatabaseLimits {
        var limits = DatabaseLimits()
        limits.pageBytes = 512
        limits.snapshotCopyStepPages = 2
        limits.snapshotCopyReserveBytes = 0
        return limits
    }

    /// Returns a twin with 200 random entries, all of them committed.
    private func twin(_ file: DatabaseFile, _ history: inout RandomHistory) throws -> Twin {
        var twin = try Twin(file)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<200 { try twin.apply(history.next()) }
        try twin.settle()
        return twin
    }

    private func start(
        _ file: DatabaseFile,
        to path: String,
        progress: DatabaseProgress
    ) -> (copy: SnapshotBuilder, result: Monitor<Result<DatabaseHeader, DatabaseError>?>) {
        let result = Monitor<Result<DatabaseHeader, DatabaseError>?>(nil)
        let copy = SnapshotBuilder(of: file, to: path, progress: progress) { end in
            result.update { $0 = end }
        }
        return (copy, result)
    }

    private func names(in directory: TemporaryDirectory) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory.path("")).sorted()
    }

    @Test func `a snapshot holds the state at its start, despite later writes and checkpoints`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database(limits: Self.limits)
        var history = RandomHistory(seed: 21)
        var twin = try twin(file, &history)
        let begun = twin.memory
        let path = directory.path("copy")
        let checkpoint = try Checkpoint(file)
        var steps = 0
        do {
            let session = try SnapshotCopier(file, to: path)
            #expect(session.header.ledger == begun.header)
            while try !session.step() {
                steps += 1
                for _ in 0..<5 { try twin.apply(history.next()) }
                try twin.settle()
                _ = try checkpoint.copy(holding: .log)
            }
        }
        #expect(steps > 20)
        #expect(twin.memory.header.position.rawValue > begun.header.position.rawValue + 100)
        let copy = DatabaseFile(path: path, cluster: "test", limits: Self.limits)
        let header = try copy.verifyImmutable()
        #expect(header.ledger == begun.header)
        #expect(header.term == 3)
        // Verifying the snapshot has created no auxiliary files.
        #expect(try names(in: directory).filter { $0.hasPrefix("copy") } == ["copy"])
        #expect(try copy.openReader().digest() == begun.digest())

        // The snapshot can also be opened as a node's working database.
        var state = try copy.openState()
        #expect(state.header == begun.header)
        for id in history.reservationIDs.prefix(50) {
            #expect(try state.reservation(id) == begun.reservation(id))
        }
        #expect(try file.openReader().digest() == twin.memory.digest())
    }

    @Test func `the write-ahead log can be fully checkpointed only after a snapshot has finished`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database(limits: Self.limits)
        var history = RandomHistory(seed: 22)
        var twin = try twin(file, &history)
        let checkpoint = try Checkpoint(file)
        do {
            let session = try SnapshotCopier(file, to: directory.path("copy"))
            for _ in 0..<5 { try twin.apply(history.next()) }
            try twin.settle()
            #expect(try !checkpoint.copy(holding: .writer).isComplete)
            while try !session.step() {}
        }
        #expect(try checkpoint.copy(holding: .writer).isComplete)
    }

    @Test func `the snapshot builder replaces an old file and reports the snapshot's header`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database(limits: Self.limits)
        var history = RandomHistory(seed: 23)
        let twin = try twin(file, &history)
        let path = directory.path("copy")
        try Data("of an earlier try, and longer than nothing".utf8)
            .write(to: URL(filePath: path))
        let (copy, result) = start(file, to: path, progress: DatabaseProgress(try file.prepare()))
        let end = result.wait(timeout: .milliseconds(Self.limitMilliseconds)) { $0 }
        copy.cancel()
        #expect(try end?.get().ledger == twin.memory.header)
        let copied = DatabaseFile(path: path, cluster: "test", limits: Self.limits)
        #expect(try copied.openReader().digest() == twin.memory.digest())
    }

    @Test func `a cancelled snapshot leaves no file behind`() throws {
        let directory = try TemporaryDirectory()
        var limits = Self.limits
        // At 512 bytes per second, the snapshot can't finish before it is cancelled.
        limits.snapshotCopyBytesPerSecond = 512
        let file = directory.database(limits: limits)
        var history = RandomHistory(seed: 24)
        _ = try twin(file, &history)
        let path = directory.path("copy")
        let (copy, result) = start(file, to: path, progress: DatabaseProgress(try file.prepare()))
        copy.cancel()
        let error = #expect(throws: DatabaseError.self) { try result.current?.get() }
        #expect(error?.code == .cancelled)
        #expect(try names(in: directory).allSatisfy { !$0.hasPrefix("copy") })
    }

    @Test
    func `a snapshot is cancelled before the write-ahead log grows enough to stop the writer`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database(limits: Self.limits)
        var history = RandomHistory(seed: 25)
        _ = try twin(file, &history)
        let progress = DatabaseProgress(try file.prepare())
        progress.monitor.update { $0.walPages = Self.limits.walPagesMax / 4 * 3 }
        let (copy, result) = start(file, to: directory.path("copy"), progress: progress)
        copy.cancel()
        let error = #expect(throws: DatabaseError.self) { try result.current?.get() }
        #expect(error?.code == .cancelled)
    }

    @Test func `a snapshot is not started if it would leave too little free disk space`() throws {
        let directory = try TemporaryDirectory()
        var limits = Self.limits
        limits.snapshotCopyReserveBytes = .max / 2
        let file = directory.database(limits: limits)
        try file.prepare()
        let path = directory.path("copy")
        let (copy, result) = start(file, to: path, progress: DatabaseProgress(try file.prepare()))
        copy.cancel()
        let error = #expect(throws: DatabaseError.self) { try result.current?.get() }
        #expect(error?.code == .full)
        #expect(try names(in: directory).allSatisfy { !$0.hasPrefix("copy") })
    }

    @Test func `a snapshot that is foreign, truncated or missing fails verification`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database(limits: Self.limits)
        var history = RandomHistory(seed: 26)
        _ = try twin(file, &history)
        let path = directory.path("copy of 100% #1?")
        do {
            let session = try SnapshotCopier(file, to: path)
            while try !session.step() {}
        }
        #expect(throws: Never.self) {
            try DatabaseFile(path: path, cluster: "test").verifyImmutable()
        }
        let foreign = #expect(throws: DatabaseError.self) {
            try DatabaseFile(path: path, cluster: "other").verifyImmutable()
        }
        #expect(foreign?.code == .foreignCluster)
        let bytes = try Data(contentsOf: URL(filePath: path))
        try bytes.prefix(bytes.count / 2).write(to: URL(filePath: path))
        let half = #expect(throws: DatabaseError.self) {
            try DatabaseFile(path: path, cluster: "test").verifyImmutable()
        }
        #expect(half?.code == .corrupt)
        #expect(throws: DatabaseError.self) {
            try DatabaseFile(path: directory.path("nothing"), cluster: "test").verifyImmutable()
        }
    }

    @Test func `the placeholder state is an empty ledger`() throws {
        var state = try SQLiteLedgerState.placeholder()
        #expect(state.header == LedgerHeader())
        #expect(try state.itemKey(SKU(unchecked: "sku-1")) == nil)
        #expect(state.earliestExpiry == nil)
    }

    @Test func `computing a digest stops soon after it is cancelled`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var history = RandomHistory(seed: 27)
        _ = try twin(file, &history)
        var rows = 0
        let error = #expect(throws: DatabaseError.self) {
            try file.openReader().digest {
                rows += 1
                return rows > 10
            }
        }
        #expect(error?.code == .cancelled)
        #expect(rows == 11)
    }
}
