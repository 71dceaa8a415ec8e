package import Raft
import Threads

/// Writes the log on a dedicated thread, with group commit.
///
/// The batches that are queued while one write is at the disk share the next write and sync. Commands are performed
/// strictly in order (rule 13), and the first failure stops all writing (rule 17).
package final class LogWriter: Sendable {
    /// The reader for this log's entries, which any thread may use.
    package let reader: LogReader
    /// The cluster and node that own this log.
    package let identity: LogIdentity
    /// The state that recovery found when the log was opened.
    package let recovered: RecoveredLog

    private let queue: Monitor<CommandQueue>
    private let thread: PlatformThread
    private let preparer: PlatformThread
    private let preallocator: SegmentPreallocator

    /// Takes ownership of an open log, and starts the writer's thread.
    ///
    /// `installHook` replaces the state machine's files when a batch installs a snapshot. `report` is called on the
    /// writer's thread with no lock held; it must not block or call ``close()``.
    package init(
        _ storage: sending LogStorage,
        installHook: (any SnapshotInstallHook)? = nil,
        report: @escaping @Sendable (LogEvent) -> Void
    ) {
        reader = storage.reader
        identity = storage.identity
        recovered = storage.recovered
        let preallocator = storage.preallocator
        let queue = Monitor(CommandQueue())
        self.preallocator = preallocator
        self.queue = queue
        // This thread must not run at a low priority, because the writer waits for any segment that isn't ready.
        preparer = PlatformThread(name: "log-prepare", priority: .following) {
            preallocator.prepareUntilClosed()
        }
        thread = PlatformThread(name: "log-writer", priority: .prompt) {
            LogWriterLoop(storage: storage, queue: queue, installHook: installHook, report: report)
                .run()
        }
    }

    deinit { stop() }

    /// Queues a batch to be written; does not wait.
    package func submit(_ batch: PersistBatch) {
        queue.update { $0.append(CollectionOfOne(.persist(batch))) }
    }

    /// Queues batches to be written, in order; does not wait.
    package func submit(_ batches: [PersistBatch]) { submit(batches.map { .persist($0) }) }

    /// Queues a compaction, which drops the segments whose entries are all at or below `index`.
    package func compact(through index: LogIndex) { submit([.compact(through: index)]) }

    /// Queues one step of ``LogStorage/purge(through:limit:)``; repeat it until the writer reports `purged`.
    package func purge(through last: LogIndex, limit: LogIndex) {
        submit([.purge(through: last, limit: limit)])
    }

    /// Queues a reset, which discards the log and restarts it after a snapshot's position.
    package func reset(to base: LogPosition) { submit([.reset(to: base)]) }

    /// Queues commands in order, without waiting.
    ///
    /// They are dropped if the writer has failed or is closed.
    package func submit(_ commands: [LogCommand]) {
        guard !commands.isEmpty else { return }
        queue.update { $0.append(commands) }
    }

    package var metrics: LogMetrics {
        var metrics = queue.update { $0.metrics }
        metrics.isShortOfSpace = metrics.isShortOfSpace || preallocator.failure != nil
        return metrics
    }

    /// Finishes the queued commands, closes the log and stops the threads, then returns with the directory unlocked.
    ///
    /// Commands that are waiting for space on a full disk are abandoned.
    package func close() {
        stop()
        thread.join()
        preparer.join()
    }

    private func stop() { queue.update { $0.isClosing = true } }
}
