import Foundation
import Ledger
import SQLiteSupport
import TestSupport
import Testing
import Threads

@testable import LedgerDatabase

/// Tests the writer's and the checkpointer's threads.
struct ThreadTests {
    private static let limitMilliseconds = 20_000

    /// A running writer that collects its events, so that a test can wait for them.
    private struct Running {
        let progress: DatabaseProgress
        let events = Monitor<[DatabaseWriter.Event]>([])
        let writer: DatabaseWriter

        init(_ file: DatabaseFile) throws {
            progress = DatabaseProgress(try file.prepare())
            let events = events
            writer = try DatabaseWriter(file, progress: progress) { event in
                events.update { $0.append(event) }
            }
        }

        func waitForCommit(_ batch: UInt64) -> Bool {
            events.wait(timeout: .milliseconds(limitMilliseconds)) { events -> Bool? in
                events.contains {
                    if case .committed(let number, _) = $0 { number >= batch } else { false }
                } ? true : nil
            } ?? false
        }
    }

    /// An object that is slow to deinitialize, like a connection that is being closed.
    private final class Held: Sendable {
        let isGone: Monitor<Bool>
        init(_ isGone: Monitor<Bool>) { self.isGone = isGone }
        deinit {
            _ = isGone.wait(timeout: .milliseconds(20)) { $0 ? true : nil }
            isGone.update { $0 = true }
        }
    }

    @Test func `joining a thread also waits until the objects that it captured are released`() {
        let isGone = Monitor(false)
        let thread = PlatformThread(name: "test") { [held = Held(isGone)] in _ = held }
        thread.join()
        #expect(isGone.current)
    }

    private func fill(_ twin: inout Twin, _ history: inout RandomHistory, batches: Int) throws {
        for _ in 0..<batches {
            for _ in 0..<20 { try twin.apply(history.next()) }
            twin.seal()
        }
    }

    @Test func `commits and checkpoints advance the activity counters, and reads do not`() throws {
        let directory = try TemporaryDirectory()
        let path = directory.database().path
        let file = DatabaseFile(
            path: path,
            cluster: "test",
            checksumVFS: ChecksumVFS()
        )
        try file.reopenChecksums()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<200 { try twin.apply(history.next()) }
        let running = try Running(file)
        var before = file.writes
        running.writer.enqueue(twin.state.seal(term: 1, membership: []))
        running.writer.stop()
        #expect(running.progress.writerWork.steps > 5)
        #expect(file.writes > before + 5)
        before = file.writes
        _ = try file.openReader().header()
        #expect(file.writes == before)
        _ = try Checkpoint(file).copy(holding: .writer)
        #expect(file.writes > before + 5)
    }

    @Test func `write batches are committed in order, and the write-ahead log stays small`() throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.walPagesDue = 30
        limits.walPagesMax = 200
        limits.transactionEntriesMax = 1
        let file = directory.database(limits: limits)
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        let running = try Running(file)
        let durable = Monitor<[Position]>([])
        let checkpointer = try Checkpointer(file, progress: running.progress) { result in
            if case .success(let position) = result { durable.update { $0.append(position) } }
        }
        for _ in 0..<30 {
            try fill(&twin, &history, batches: 4)
            for batch in twin.sealed {
                running.writer.enqueue(batch, mayJoinNext: true)
            }
            let last = try #require(twin.sealed.last)
            twin.sealed = []
            try #require(running.waitForCommit(last.number))
            twin.written = last.number
            twin.report()
        }
        running.writer.stop()
        checkpointer.stop()
        let numbers = running.events.current.map {
            if case .committed(let number, _) = $0 { number } else { 0 as UInt64 }
        }
        #expect(numbers == Array(1...120))
        let end = twin.memory.header.position
        #expect(running.progress.committed == end)
        #expect(running.progress.durable == end)
        #expect(durable.current == durable.current.sorted())
        #expect(durable.current.last == end)
        // The number of checkpoints depends on scheduling, but without any the log would be much longer.
        #expect(running.progress.checkpoints > 0)
        let wal = try FileManager.default.attributesOfItem(atPath: file.path + "-wal")
        let walBytes = try #require(wal[.size] as? Int)
        // Allow a wide margin, because several transactions may commit before the checkpointer runs.
        #expect(walBytes < 10 * 30 * 4_096)
        #expect(try file.openReader().digest() == twin.memory.digest())
    }

    @Test func `a writer that is behind combines write batches, but never across a boundary`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        try fill(&twin, &history, batches: 10)
        twin.seal()
        let atBoundary = twin.memory
        try fill(&twin, &history, batches: 10)

        // Take the digest while the boundary's commit is being reported, as a node does.
        let pinned = Monitor<LedgerDigest?>(nil)
        let numbers = Monitor<[UInt64]>([])
        let progress = DatabaseProgress(try file.prepare())
        let writer = try DatabaseWriter(file, progress: progress) { event in
            guard case .committed(let number, _) = event else { return }
            numbers.update { $0.append(number) }
            if number == 11 { pinned.update { $0 = try? file.openReader().digest() } }
        }
        for batch in twin.sealed {
            writer.enqueue(batch, mayJoinNext: batch.number != 11)
        }
        writer.stop()
        #expect(numbers.current.contains(11))
        #expect(numbers.current.last == 21)
        #expect(pinned.current == atBoundary.digest())
        #expect(try file.openReader().digest() == twin.memory.digest())
    }

    @Test func `a full disk stalls the writer without losing committed batches`() throws {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.pagesMax = 64
        limits.retryMilliseconds = 5
        limits.transactionEntriesMax = 1
        let file = directory.database(limits: limits)
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        try fill(&twin, &history, batches: 60)
        let running = try Running(file)
        for batch in twin.sealed { running.writer.enqueue(batch) }
        let stalled = running.events.wait(timeout: .milliseconds(Self.limitMilliseconds)) {
            events -> DatabaseError? in
            if case .stalled(let error) = events.last { error } else { nil }
        }
        #expect(stalled?.code == .full)
        let committed = running.events.current.dropLast()
        running.writer.stop(abandoning: true)
        let header = try file.openReader().header().ledger
        #expect(
            committed.last
                == .committed(
                    batch: UInt64(committed.count),
                    position: header.position
                )
        )
        twin.writer = try file.openWriter()
        try twin.crash()
        try twin.compareAll(history)
    }

    @Test func `a locked database stalls the writer until the lock is released`() throws {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.retryMilliseconds = 5
        let file = directory.database(limits: limits)
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        // To the writer, this open transaction looks like another process that holds the lock.
        limits.busyMilliseconds = 1
        let impatient = DatabaseFile(path: file.path, cluster: "test", limits: limits)
        let blocker = try file.openForWriting()
        let running = try Running(impatient)
        try blocker.execute("BEGIN IMMEDIATE")
        try fill(&twin, &history, batches: 1)
        let batch = try #require(twin.sealed.last)
        running.writer.enqueue(batch)
        let stalled = running.events.wait(timeout: .milliseconds(Self.limitMilliseconds)) {
            events -> DatabaseError? in
            if case .stalled(let error) = events.first { error } else { nil }
        }
        #expect(stalled?.code == .busy)
        try blocker.execute("ROLLBACK")
        #expect(running.waitForCommit(batch.number))
        #expect(running.events.current.count == 2)
        running.writer.stop()
        #expect(try file.openReader().digest() == twin.memory.digest())
    }

    @Test
    func
        `a writer that is stopped without draining leaves a consistent prefix of the write batches`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.transactionEntriesMax = 1
        let file = directory.database(limits: limits)
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        try fill(&twin, &history, batches: 40)
        let running = try Running(file)
        for batch in twin.sealed {
            running.writer.enqueue(batch, mayJoinNext: true)
        }
        #expect(running.waitForCommit(3))
        running.writer.stop(abandoning: true)
        twin.writer = try file.openWriter()
        try twin.crash()
        try twin.compareAll(history)
    }

    @Test
    func `at the write-ahead log's size limit the writer waits until readers allow a checkpoint`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.walPagesDue = 8
        limits.walPagesMax = 60
        limits.checkpointPauseMilliseconds = 5
        limits.holdMilliseconds = 5
        limits.retryMilliseconds = 5
        limits.transactionEntriesMax = 1
        let file = directory.database(limits: limits)
        var twin = try Twin(file)
        var history = RandomHistory(seed: 8)
        for entry in history.opening() { try twin.apply(entry) }
        try fill(&twin, &history, batches: 60)
        let running = try Running(file)
        let checkpointer = try Checkpointer(file, progress: running.progress) { _ in }
        let reader = try file.openReader()
        _ = try reader.pin()
        for batch in twin.sealed {
            running.writer.enqueue(batch, mayJoinNext: true)
        }
        let stopped = running.progress.monitor.wait(timeout: .milliseconds(Self.limitMilliseconds))
        {
            $0.walPages >= limits.walPagesMax ? $0.committed : nil
        }
        try #require(stopped != nil)
        try reader.unpin()
        #expect(running.waitForCommit(60))
        running.writer.stop()
        checkpointer.stop()
        #expect(running.progress.durable == twin.memory.header.position)
        #expect(try file.openReader().digest() == twin.memory.digest())
    }
}
