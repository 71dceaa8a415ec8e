package import SQLiteSupport
import Threads

/// Copies the database into a snapshot file on a background thread, while the writer continues.
///
/// The snapshot is at exactly one position, which its header records. The write-ahead log grows during the copy, and
/// the writer must never wait for it. So the copy ignores its rate limit once the log reaches a quarter of its maximum
/// size, and gives up at three quarters.
package final class SnapshotBuilder: Sendable {
    private let isCancelled = Monitor(false)
    private let thread: PlatformThread

    /// Starts copying `file` to `path`, replacing any file there.
    ///
    /// `report` is called once on the builder's thread, which it may block, with the snapshot's header or an error.
    /// After an error, no file remains at `path`.
    package init(
        of file: DatabaseFile,
        to path: String,
        progress: DatabaseProgress,
        report: @escaping @Sendable (Result<DatabaseHeader, DatabaseError>) -> Void
    ) {
        let isCancelled = isCancelled
        thread = PlatformThread(name: "store-copy", priority: .background) {
            let loop = Loop(file: file, path: path, progress: progress, isCancelled: isCancelled)
            do throws(DatabaseError) {
                report(.success(try loop.run()))
            } catch {
                FileOperations.removeIfThere(path)
                report(.failure(error))
            }
        }
    }

    /// Cancels the snapshot, and waits until `report` has returned and the database's files are closed.
    package func cancel() {
        isCancelled.update { $0 = true }
        thread.join()
    }

    private struct Loop {
        let file: DatabaseFile
        let path: String
        let progress: DatabaseProgress
        let isCancelled: Monitor<Bool>

        func run() throws(DatabaseError) -> DatabaseHeader {
            FileOperations.removeIfThere(path)
            let session = try SnapshotCopier(file, to: path)
            let start = ContinuousClock.now
            while true {
                try check()
                if try session.step() { return session.header }
                pause(session.copiedBytes, since: start)
            }
        }

        private func check() throws(DatabaseError) {
            guard !isCancelled.current else {
                throw DatabaseError(.cancelled, "the snapshot was cancelled")
            }
            let pages = progress.walPages
            guard pages < file.limits.walPagesMax / 4 * 3 else {
                throw DatabaseError(
                    .cancelled,
                    "the write-ahead log grew to \(pages) pages while the snapshot was being written"
                )
            }
        }

        private func pause(_ bytes: Int, since start: ContinuousClock.Instant) {
            guard progress.walPages < file.limits.walPagesMax / 4 else { return }
            let seconds = Double(bytes) / Double(file.limits.snapshotCopyBytesPerSecond)
            let early = start + .seconds(seconds) - ContinuousClock.now
            guard early >= .milliseconds(1) else { return }
            isCancelled.wait(timeout: early) { $0 ? () : nil }
        }
    }
}
