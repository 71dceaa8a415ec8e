import Dispatch
import Ledger
import LedgerDatabase
import LedgerMachine
import LedgerVerify
import NIOPosix
import Raft
package import Replica
package import SQLiteSupport
import Synchronization
import Threads

/// The event loop's handle on the database, which owns the threads that write, checkpoint, read and copy it.
///
/// A snapshot install replaces the file while the node runs: every user of the file is closed, and reopened on the
/// new one. Each report from a thread carries an epoch number, so that a report about the old file is never applied
/// to the new one.
final class NodeDatabase: Sendable {
    private let file: DatabaseFile
    private let node: NodeID
    private let reports: DiskReports
    let readers: NIOThreadPool
    /// The timeout for the database writer to wait until a digest has started.
    private let timeout: DispatchTimeInterval
    private let state: Mutex<State>
    /// The reader threads for history and list queries.
    let queryReaders: ReaderPool
    /// A separate reader for change subscribers, so that a long query can't delay them.
    let followers: ReaderPool
    /// A separate reader for shoppers' item searches, which can be numerous and need an index of all items.
    let visitors: ReaderPool
    /// A separate reader for reports, which can take seconds.
    let reportReaders: ReaderPool
    private var pools: [ReaderPool] { [queryReaders, followers, visitors, reportReaders] }

    private struct State {
        /// The database's threads; nil during a snapshot install and after closing.
        var threads: Threads?
        var epoch: DatabaseEpoch
        var copy: SnapshotBuilder?
        var verification: BackgroundVerification?
        var isClosed = false
    }

    private struct Threads {
        let writer: DatabaseWriter
        let checkpointer: Checkpointer
        let scrubber: PageScrubber?
        let volumeManager: VolumeManager
        let progress: DatabaseProgress
    }

    var damage: DatabaseError? { file.damage }
    var volumeArchive: VolumeArchive { file.archive }
    /// A counter that keeps increasing while a transaction or a checkpoint makes progress.
    var activityCount: Int {
        file.writes + state.withLock { $0.threads?.progress.writerWork.steps ?? 0 }
    }

    /// Opens the database; a nil `header` means that it is damaged, and it stays closed until a snapshot is installed.
    init(
        _ file: DatabaseFile,
        of node: NodeID,
        header: DatabaseHeader?,
        limits: NodeLimits,
        reports: DiskReports
    ) throws(DatabaseError) {
        self.file = file
        self.node = node
        self.reports = reports
        readers = NIOThreadPool(numberOfThreads: 1)
        timeout = .milliseconds(Int(clamping: limits.databaseStallMilliseconds))
        let epoch = DatabaseEpoch(number: header == nil ? 2 : 1)
        var threads: Threads?
        if let header {
            threads = try Self.threads(file, node, header, epoch, readers, timeout, reports)
        }
        readers.start()
        state = Mutex(State(threads: threads, epoch: epoch))
        queryReaders = ReaderPool(
            file,
            threads: limits.queryThreads,
            jobsMax: limits.queuedQueriesMax
        )
        followers = ReaderPool(file, threads: 1, jobsMax: 1)
        visitors = ReaderPool(file, threads: 1, jobsMax: limits.queuedQueriesMax)
        reportReaders = ReaderPool(file, threads: 1, jobsMax: limits.queuedQueriesMax)
        if header == nil { closeForInstall() }
    }

    private static func threads(
        _ file: DatabaseFile,
        _ node: NodeID,
        _ header: DatabaseHeader,
        _ epoch: DatabaseEpoch,
        _ readers: NIOThreadPool,
        _ timeout: DispatchTimeInterval,
        _ reports: DiskReports
    ) throws(DatabaseError) -> Threads {
        let progress = DatabaseProgress(header)
        let number = epoch.number
        let writer = try DatabaseWriter(file, progress: progress) { event in
            switch event {
            case .committed(let batch, let position):
                if epoch.takeBoundary(batch) {
                    let isTooLong: @Sendable () -> Bool = {
                        progress.walPages >= file.limits.walPagesMax / 4 * 3
                    }
                    let isBegun = digest(file, epoch, on: readers, timeout, isTooLong) { result in
                        reports.send { loop in
                            switch result {
                            case .success(let digest): loop.writeBack.digested(digest)
                            case .failure(let error) where error.code == .cancelled:
                                loop.writeBack.digestGivenUp(position)
                            case .failure(let error):
                                loop.writeBack.databaseFailed(error, epoch: number)
                            }
                        }
                    }
                    if !isBegun { reports.send { $0.writeBack.digestGivenUp(position) } }
                }
                reports.send { $0.writeBack.stored(batch, through: position, epoch: number) }
            case .stalled(let error):
                reports.send { $0.writeBack.databaseStalled(error, epoch: number) }
            case .failed(let error):
                reports.send { $0.writeBack.databaseFailed(error, epoch: number) }
            }
        }
        do throws(DatabaseError) {
            let checkpointer = try Checkpointer(file, progress: progress) { result in
                switch result {
                case .success(let position):
                    reports.send { $0.writeBack.checkpointed(through: position, epoch: number) }
                case .failure(let error):
                    reports.send { $0.writeBack.databaseFailed(error, epoch: number) }
                }
            }
            let scrubber = PageScrubber(file) { damage in
                reports.send { loop in
                    if let damage { return loop.writeBack.databaseFailed(damage, epoch: number) }
                    loop.counters.scrubs += 1
                }
            }
            let members = Membership.decode(header.membership)?.configuration.members ?? []
            let turn = members.count { $0 < node }
            // The version rises to this one only after every member has started with a release that migrates.
            let volumeManager = VolumeManager(file, writer: writer, turn: turn) { header in
                let version = Membership.decode(header.membership)?.configuration.level ?? 0
                return version >= FeatureVersion.fourthRelease.rawValue
            } source: {
                volume,
                node,
                offset,
                answer in
                reports.send {
                    $0.volumeTransfer.requestChunk(of: volume, at: offset, node: node, answer)
                }
            } report: { retention, failure in
                reports.send { $0.volumeTransfer.updateVolumes(retention, failure) }
            }
            return Threads(
                writer: writer,
                checkpointer: checkpointer,
                scrubber: scrubber,
                volumeManager: volumeManager,
                progress: progress
            )
        } catch {
            writer.stop(abandoning: true)
            throw error
        }
    }

    /// Queues a transaction for the writer; if it ends at a `boundary`, a digest is computed after it commits.
    func write(_ batch: WriteBatch, boundary: Position?) {
        state.withLock { state in
            if boundary != nil { state.epoch.addBoundary(batch.number) }
            state.threads?.writer.enqueue(batch, mayJoinNext: boundary == nil)
        }
    }

    // MARK: - Snapshots

    /// Starts copying the database into a snapshot file, or returns false if the database is closed.
    ///
    /// `report` is called on the builder's own thread, and may block.
    func buildSnapshot(
        to path: String,
        report: @escaping @Sendable (Result<DatabaseHeader, DatabaseError>) -> Void
    ) -> Bool {
        state.withLock { state in
            guard let threads = state.threads else { return false }
            state.copy = SnapshotBuilder(
                of: file,
                to: path,
                progress: threads.progress,
                report: report
            )
            return true
        }
    }

    /// Starts a verification on its own thread, or returns nil if one is running or the database is closed.
    func verify(
        told: @escaping @Sendable (VerifyProgress) -> Void,
        report: @escaping @Sendable (Result<VerifyReport, DatabaseError>) -> Void
    ) -> BackgroundVerification? {
        state.withLock { state in
            guard let threads = state.threads, state.verification?.hasEnded != false
            else { return nil }
            let verification = BackgroundVerification(
                of: file,
                progress: threads.progress,
                onProgress: told,
                report: report
            )
            state.verification = verification
            return verification
        }
    }

    // MARK: - Snapshot install and shutdown

    /// Closes every connection to the database for a snapshot install, discarding unwritten changes.
    ///
    /// Running digests and snapshot builds are cancelled. The call blocks until everything is closed, and does nothing
    /// if the database is closed already.
    func closeForInstall() {
        let (threads, copy, verification) = state.withLock {
            state -> (Threads?, SnapshotBuilder?, BackgroundVerification?) in
            guard let threads = state.threads else { return (nil, nil, nil) }
            state.epoch.end()
            state.epoch = DatabaseEpoch(number: state.epoch.number + 1)
            defer { state.threads = nil }
            return (threads, state.copy, state.verification)
        }
        verification?.cancel()
        copy?.cancel()
        verification?.join()
        threads?.volumeManager.stop()
        threads?.writer.stop(abandoning: true)
        threads?.checkpointer.stop(abandoning: true)
        threads?.scrubber?.stop()
        for pool in pools { pool.suspend() }
        waitForReaders()
    }

    /// Opens the newly installed database on another thread, and hands its state to the node's loop.
    func reopen(after install: SnapshotInstall) {
        readers.submit { [self] poolState in
            guard case .active = poolState else { return }
            let epoch = state.withLock { $0.epoch }
            do throws(DatabaseError) {
                try file.beginChecking { gap in reports.send { gap.log(to: $0.logger) } }
                let header = try file.prepare()
                let threads = try Self.threads(
                    file,
                    node,
                    header,
                    epoch,
                    readers,
                    timeout,
                    reports
                )
                let isWanted = state.withLock { state in
                    guard !state.isClosed else { return false }
                    state.threads = threads
                    return true
                }
                guard isWanted else {
                    threads.volumeManager.stop()
                    threads.writer.stop()
                    threads.checkpointer.stop()
                    threads.scrubber?.stop()
                    return
                }
                let installed = Handoff(try file.openState())
                for pool in pools { pool.resume() }
                reports.send { $0.snapshotReceiver.snapshotInstalled(installed, install.last) }
            } catch {
                reports.send { $0.writeBack.databaseFailed(error, epoch: epoch.number) }
            }
        }
    }

    /// Writes the queued transactions for up to two seconds, closes the database, and calls `done` on another thread.
    func close(_ done: @escaping @Sendable () -> Void) {
        // Use a new thread, because the writer may be waiting for the reader thread.
        PlatformThread(name: "store-close") { [self] in
            let (threads, copy, verification) = state.withLock { state in
                state.isClosed = true
                state.epoch.end()
                defer { state.threads = nil }
                return (state.threads, state.copy, state.verification)
            }
            verification?.cancel()
            copy?.cancel()
            verification?.join()
            threads?.scrubber?.stop()
            threads?.volumeManager.stop()
            for pool in pools { pool.stop() }
            let isWritten = threads?.writer.stop(within: .seconds(2)) ?? false
            threads?.checkpointer.stop(abandoning: true)
            try? readers.syncShutdownGracefully()
            // Skip the final checkpoint if the writer timed out, because the same cause would block the checkpoint too.
            if isWritten { try? file.settle() }
            done()
        }
    }

    /// Blocks until all earlier jobs on `readers` have finished, which works because that pool has one thread.
    private func waitForReaders() {
        let isDone = DispatchSemaphore(value: 0)
        readers.submit { _ in isDone.signal() }
        isDone.wait()
    }

    // MARK: - Digests

    /// Starts a digest of the database as of the last commit, and must be called by the writer between transactions.
    ///
    /// The call blocks until the reader has opened its read transaction, so the digest covers exactly this state
    /// however long it takes. It returns false if an earlier digest keeps the reader busy beyond `timeout`. `isTooLong`
    /// cancels a digest that keeps the WAL from being reset for too long.
    private static func digest(
        _ file: DatabaseFile,
        _ epoch: DatabaseEpoch,
        on readers: NIOThreadPool,
        _ timeout: DispatchTimeInterval,
        _ isTooLong: @escaping @Sendable () -> Bool,
        report: @escaping @Sendable (Result<LedgerDigest, DatabaseError>) -> Void
    ) -> Bool {
        let hasBegun = DispatchSemaphore(value: 0)
        let isGivenUp = Monitor(false)
        readers.submit { state in
            guard case .active = state, !epoch.hasEnded, !isGivenUp.current else {
                hasBegun.signal()
                return
            }
            do throws(DatabaseError) {
                let reader = try file.openReader()
                let digest = try reader.snapshot { (reader) throws(DatabaseError) in
                    // SQLite starts the read transaction only at the first read.
                    _ = try reader.header()
                    hasBegun.signal()
                    return try reader.digest { epoch.hasEnded || isTooLong() }
                }
                report(.success(digest))
            } catch {
                hasBegun.signal()
                report(.failure(error))
            }
        }
        if hasBegun.wait(timeout: .now() + timeout) == .success { return true }
        isGivenUp.update { $0 = true }
        return false
    }
}

/// The lifetime of one database file between snapshot installs, with the write batches that end at a digest boundary.
private final class DatabaseEpoch: Sendable {
    let number: UInt64
    private let ended = Atomic(false)
    private let boundaries = Mutex<Set<UInt64>>([])

    init(number: UInt64) {
        self.number = number
    }

    var hasEnded: Bool { ended.load(ordering: .relaxed) }

    func end() { ended.store(true, ordering: .relaxed) }

    func addBoundary(_ batch: UInt64) {
        boundaries.withLock { _ = $0.insert(batch) }
    }

    func takeBoundary(_ batch: UInt64) -> Bool {
        boundaries.withLock { $0.remove(batch) != nil }
    }
}

extension SQLiteLedgerState: ReplicaState {
    package static func halt(for failure: DatabaseError) -> ReplicaHalt { ReplicaHalt(failure) }
}
