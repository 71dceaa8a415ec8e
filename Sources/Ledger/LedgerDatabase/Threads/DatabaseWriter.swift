package import Ledger
package import SQLiteSupport
import Threads

/// The thread that commits write batches after their commands have been answered.
///
/// ``TransactionWriter`` does the writing. When this thread falls behind, it combines waiting batches into one
/// transaction, which makes each of them cheaper.
package final class DatabaseWriter: Sendable {
    /// What the writer reports, on its own thread.
    package enum Event: Equatable, Sendable {
        /// Everything up to this write batch is committed. The next transaction begins after this
        /// was reported: a reader that pins its snapshot meanwhile sees exactly this position.
        case committed(batch: UInt64, position: Position)
        /// The disk is full, or another process holds the file. Nothing is lost: the transaction is
        /// tried again until it succeeds. Reported once for each transaction.
        case stalled(DatabaseError)
        /// The database can't go on, and neither can the node: nothing more is written.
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

    /// Hands over the next write batch, in the order in which they were sealed.
    ///
    /// With `mayJoinNext`, the next one may be in the same transaction. Without, the transaction ends
    /// exactly here, so that whoever reads between it and the next sees exactly this position.
    package func enqueue(_ batch: WriteBatch, mayJoinNext: Bool = false) {
        queue.update {
            $0.waiting.append(Waiting(batch: batch, mayJoinNext: mayJoinNext))
        }
    }

    /// Has a chore done between two transactions, one at a time; after a stop `done` isn't called.
    func perform(
        _ task: TransactionWriter.MaintenanceTask,
        done: @escaping @Sendable (Result<Void, DatabaseError>) -> Void
    ) {
        queue.update { $0.task = PendingTask(task: task, done: done) }
    }

    /// Ends the thread once everything that was handed over is committed, and waits for that.
    ///
    /// With `abandoning`, what is not begun is not written: the log has it.
    package func stop(abandoning: Bool = false) {
        queue.update {
            $0.isStopping = true
            if abandoning { $0.isAbandoned = true }
        }
        thread.join()
    }

    /// Ends the thread once everything that was handed over is committed.
    ///
    /// - Returns: False if that took too long, and the rest is left to the log.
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
            let result = Result { () throws(DatabaseError) in try writer.perform(waiting.task) }
            let pages = writer.walPages
            progress.monitor.update { $0.walPages = pages }
            waiting.done(result)
        }

        /// What goes into one transaction; nil when there is nothing more to do.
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

        /// Writes a batch, as often as it takes; false when the thread is to end.
        private func write(_ batches: [WriteBatch]) -> Bool {
            guard let last = batches.last else { return true }
            waitForCheckpoint()
            var hasReported = false
            while !queue.current.isAbandoned {
                do throws(DatabaseError) {
                    try writer.write(batches)
                    let pages = writer.walPages
                    progress.monitor.update {
                        $0.committed = last.position
                        $0.walPages = pages
                    }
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

        /// The checkpointer comes first when it asks, and at the hard bound of the write-ahead log.
        private func waitForCheckpoint() {
            while !queue.current.isAbandoned {
                let mayWrite = progress.monitor.wait(
                    timeout: .milliseconds(limits.retryMilliseconds)
                ) {
                    $0.walPages < limits.walPagesMax && !$0.isWriterAwaited ? true : nil
                }
                if mayWrite == true { return }
            }
        }
    }
}
