package import Ledger
package import SQLiteSupport
import Threads

/// The thread that copies the write-ahead log into the database file, so that the writer never does.
package final class Checkpointer: Sendable {
    private let ending = Monitor<Ending?>(nil)
    private let progress: DatabaseProgress
    private let thread: PlatformThread

    /// Starts the checkpointer's thread.
    ///
    /// That thread calls `report` with each new durable position, or with the error that stops it; `report` must not
    /// block.
    package init(
        _ file: DatabaseFile,
        progress: DatabaseProgress,
        report: @escaping @Sendable (Result<Position, DatabaseError>) -> Void
    ) throws(DatabaseError) {
        let checkpoint = try Checkpoint(file)
        let ending = ending
        let limits = file.limits
        self.progress = progress
        thread = PlatformThread(name: "store-checkpoint", priority: .following) {
            let loop = Loop(
                checkpoint: checkpoint,
                ending: ending,
                progress: progress,
                limits: limits,
                report: report
            )
            loop.run()
        }
    }

    /// Stops the thread after a final checkpoint, which is skipped if `abandoning` is true.
    package func stop(abandoning: Bool = false) {
        ending.update { $0 = abandoning ? .abandoned : $0 ?? .checkpointed }
        // The thread waits on the progress monitor, so signal that to wake it.
        progress.monitor.update { _ in }
        thread.join()
    }

    private enum Ending: Sendable {
        case checkpointed
        case abandoned
    }

    private struct Loop {
        let checkpoint: Checkpoint
        let ending: Monitor<Ending?>
        let progress: DatabaseProgress
        let limits: DatabaseLimits
        let report: @Sendable (Result<Position, DatabaseError>) -> Void

        func run() {
            do throws(DatabaseError) {
                while waitUntilDue() { pause(try runCheckpoint()) }
                if ending.current != .abandoned { _ = try runCheckpoint() }
            } catch {
                report(.failure(error))
            }
        }

        /// Runs a checkpoint, and returns the number of milliseconds to wait before the next attempt.
        private func runCheckpoint() throws(DatabaseError) -> Int {
            do throws(DatabaseError) {
                // If a reader blocked part of the checkpoint, pause, because an immediate retry would be blocked too.
                return try copyAll() ? 0 : limits.checkpointPauseMilliseconds
            } catch {
                // Pages that can't be copied stay in the write-ahead log, whose size limit stops the writer before any
                // data is lost.
                guard error.code == .full || error.code == .busy else { throw error }
                progress.monitor.update { $0.blockedCheckpoints += 1 }
                return limits.retryMilliseconds
            }
        }

        /// Copies most of the write-ahead log while the writer runs, then pauses the writer to copy the rest.
        ///
        /// The pause is needed because the writer may never be idle.
        private func copyAll() throws(DatabaseError) -> Bool {
            if !checkpoint.isFirst { _ = try copy(holding: .log) }
            progress.monitor.update { $0.isWriterAwaited = true }
            defer { progress.monitor.update { $0.isWriterAwaited = false } }
            guard progress.logHoldsErasedText else { return try copy(holding: .writer) }
            // SQLite's locks can't keep the writer out between the copy and the truncation, so wait until it is idle.
            let erasures = progress.monitor.wait(timeout: .milliseconds(limits.holdMilliseconds)) {
                $0.isWriting ? nil : $0.erasures.committed
            }
            guard try copy(holding: .writer), let erasures, try checkpoint.truncateLog() else {
                return false
            }
            progress.monitor.update { $0.erasures.truncated = erasures }
            return true
        }

        private func copy(holding hold: Checkpoint.Hold) throws(DatabaseError) -> Bool {
            let before = progress.durable
            let extent = try checkpoint.copy(holding: hold)
            progress.monitor.update {
                $0.durable = max($0.durable, extent.position)
                guard hold == .writer, extent.isComplete else { return }
                $0.copied = extent.position
                $0.walPages = 0
                $0.checkpoints += 1
            }
            if extent.position > before { report(.success(extent.position)) }
            return extent.isComplete
        }

        private func pause(_ milliseconds: Int) {
            guard milliseconds > 0 else { return }
            ending.wait(timeout: .milliseconds(milliseconds)) { $0 == nil ? nil : () }
        }

        /// Waits until the write-ahead log is large or old enough for a checkpoint; returns false if the thread must
        /// stop.
        ///
        /// The thresholds are randomized each time. Replicas write the same pages at the same time, so otherwise all
        /// their disks would be busy at once and no quorum would be fast.
        private func waitUntilDue() -> Bool {
            let part = Double.random(in: 0.6...1)
            let pages = Int(Double(limits.walPagesDue) * part)
            let milliseconds = Int(Double(limits.checkpointMilliseconds) * part)
            while ending.current == nil {
                let isLong = progress.monitor.wait(
                    timeout: .milliseconds(milliseconds)
                ) {
                    $0.walPages >= pages || ending.current != nil ? true : nil
                }
                if ending.current != nil { return false }
                if isLong == true { return true }
                let current = progress.monitor.current
                if current.committed > current.copied || current.logHoldsErasedText { return true }
            }
            return false
        }
    }
}
