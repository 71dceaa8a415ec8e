package import Ledger
package import SQLiteSupport
import Threads

/// The thread that commits write batches after their commands have been answered.
///
/// ``TransactionWriter`` does the writing. When this thread falls behind, it combines waiting batches into one
/// transaction, which makes each of them cheaper.
package final class DatabaseWriter: Sendable {
    /// An event that the writer reports from its own thread.
    package enum Event: Equatable, Sendable {
        /// All write batches up to this one are committed.
        ///
        /// The next transaction begins only after the report returns, so a reader that is pinned during the report sees
        /// exactly this position.
        case committed(batch: UInt64, position: Position)
        /// The disk is full, or another process has locked the file.
        ///
        /// The writer retries the transaction until it succeeds, and reports this once per transaction.
        case stalled(DatabaseError)
        /// The database has failed, so the writer has stopped and the node must halt.
        case failed(DatabaseError)
    }

    private struct Queue: Sendable {
        var waiting: [Waiting] = []
        var task: PendingTask?
        var isStopping = false
        var isAbandoned = false
    }

    private struct Waiting: Sendable {
        var batch: WriteBatch
        var mayJoinNext: Bool
    }

    private struct PendingTask: Sendable {
        var task: TransactionWriter.MaintenanceTask
        var done: @Sendable (Result<Void, DatabaseError>) -> Void
    }

    private let queue = Monitor(Queue())
    private let thread: PlatformThread

    /// Starts the thread; `report` must not block.
    package init(
        _ file: DatabaseFile,
        progress: DatabaseProgress,
        report: @escaping @Sendable (Event) -> Void
    ) throws(DatabaseError) {
        let writer = try file.openWriter()
        progress.monitor.update { [erasures = writer.erasures] in $0.erasures = (erasures, 0) }
        let queue = queue
        let limits = file.limits
        thread = PlatformThread(name: "store-writer", priority: .following) {
            let loop = Loop(
                writer: writer,
                queue: queue,
                progress: progress,
                limits: limits,
                report: report
            )
            loop.run()
        }
    }

    /// Queues a write batch; batches must be queued in the order in which they were sealed.
    ///
    /// With `mayJoinNext`, the next batch may share its transaction. Otherwise the transaction ends with this batch, so
    /// that a reader can see exactly its position.
    package func enqueue(_ batch: WriteBatch, mayJoinNext: Bool = false) {
        queue.update {
            $0.waiting.append(Waiting(batch: batch, mayJoinNext: mayJoinNext))
        }
    }

    /// Runs a maintenance task between two transactions; queue only one at a time.
    ///
    /// `done` is not called if the writer stops first.
    func perform(
        _ task: TransactionWriter.MaintenanceTask,
        done: @escaping @Sendable (Result<Void, DatabaseError>) -> Void
    ) {
        queue.update { $0.task = PendingTask(task: task, done: done) }
    }

    /// Commits all queued write batches, and waits for the thread to end.
    ///
    /// With `abandoning`, batches that have not been started are discarded, which is safe because the Raft log has
    /// their entries.
    package func stop(abandoning: Bool = false) {
        queue.update {
            $0.isStopping = true
            if abandoning { $0.isAbandoned = true }
        }
        thread.join()
    }

    /// Commits the queued write batches and ends the thread, giving up after `limit`.
    /// - Returns: False if time ran out, in which case the remaining changes are only in the Raft log.
    package func stop(within limit: Duration) -> Bool {
        queue.update { $0.isStopping = true }
        guard !thread.join(within: limit) else { return true }
        stop(abandoning: true)
        return false
    }

    private struct Loop {
        let writer: TransactionWriter
        let queue: Monitor<Queue>
        let progress: DatabaseProgress
        let limits: DatabaseLimits
        let report: @Sendable (Event) -> Void

        func run() {
            writer.connection.countWork(in: progress.writerWork)
            while let batches = nextTransaction() {
                guard write(batches) else { return }
                if let waiting = queue.update({ $0.task.take() }) { perform(waiting) }
            }
        }

        private func perform(_ waiting: PendingTask) {
            waitForCheckpoint()
            guard !queue.current.isAbandoned else { return }
            let result = Result { () throws(DatabaseError) in try writer.perform(waiting.task) }
            finishWriting()
            waiting.done(result)
        }

        /// Publishes the effects of a transaction; `position` is given if it committed write batches.
        private func finishWriting(at position: Position? = nil) {
            let (pages, erasures) = (writer.walPages, writer.erasures)
            progress.monitor.update {
                $0.committed = position ?? $0.committed
                $0.walPages = pages
                $0.erasures.committed = erasures
                $0.isWriting = false
            }
        }

        /// Waits for work and returns the write batches for the next transaction, or nil if the thread must stop.
        private func nextTransaction() -> [WriteBatch]? {
            queue.wait { queue -> [WriteBatch]?? in
                if queue.isAbandoned { return .some(nil) }
                if queue.waiting.isEmpty, queue.isStopping { return .some(nil) }
                if queue.waiting.isEmpty { return queue.task == nil ? nil : [] }
                let count = Self.batchCount(queue.waiting, limits)
                defer { queue.waiting.removeFirst(count) }
                return queue.waiting.prefix(count).map(\.batch)
            }
        }

        private static func batchCount(_ waiting: [Waiting], _ limits: DatabaseLimits) -> Int {
            var entries = 0
            for (index, next) in waiting.enumerated() {
                entries += next.batch.journal.rows.count
                if index > 0, entries > limits.transactionEntriesMax { return index }
                if !next.mayJoinNext { return index + 1 }
            }
            return waiting.count
        }

        /// Commits the batches, retrying while the disk is full or locked; returns false if the thread must stop.
        private func write(_ batches: [WriteBatch]) -> Bool {
            guard let last = batches.last else { return true }
            waitForCheckpoint()
            var hasReported = false
            while !queue.current.isAbandoned {
                do throws(DatabaseError) {
                    try writer.write(batches)
                    finishWriting(at: last.position)
                    report(.committed(batch: last.number, position: last.position))
                    return true
                } catch {
                    guard error.code == .full || error.code == .busy else {
                        report(.failed(error))
                        return false
                    }
                    if !hasReported { report(.stalled(error)) }
                    hasReported = true
                    queue.wait(timeout: .milliseconds(limits.retryMilliseconds)) {
                        $0.isAbandoned ? () : nil
                    }
                }
            }
            return false
        }

        /// Blocks while the checkpointer wants the writer paused, or while the write-ahead log is at its size limit.
        private func waitForCheckpoint() {
            while !queue.current.isAbandoned {
                let mayWrite = progress.monitor.wait(
                    timeout: .milliseconds(limits.retryMilliseconds)
                ) { state -> Bool? in
                    guard state.walPages < limits.walPagesMax, !state.isWriterAwaited else {
                        return nil
                    }
                    state.isWriting = true
                    return true
                }
                if mayWrite == true { return }
            }
        }
    }
}
