package import LedgerDatabase
package import SQLiteSupport
import Threads

/// Verifies the database on a background thread, while the writer continues.
///
/// It reads one position throughout, so the write-ahead log grows meanwhile. Like a snapshot, it gives up when the log
/// reaches three quarters of its maximum size.
package final class BackgroundVerification: Sendable {
    private let isCancelled = Monitor(false)
    private let isOver = Monitor(false)
    private let thread: PlatformThread

    /// Starts the verification; `report` is called once, on the verification's thread.
    package init(
        of file: DatabaseFile,
        progress: DatabaseProgress,
        onProgress: @escaping @Sendable (VerifyProgress) -> Void,
        report: @escaping @Sendable (Result<VerifyReport, DatabaseError>) -> Void
    ) {
        let isCancelled = isCancelled
        let isOver = isOver
        thread = PlatformThread(name: "store-verify", priority: .background) {
            defer { isOver.update { $0 = true } }
            do throws(DatabaseError) {
                let found = try file.openReader().verify(progress: onProgress) {
                    isCancelled.current || progress.walPages >= file.limits.walPagesMax / 4 * 3
                }
                report(.success(found))
            } catch {
                report(.failure(error))
            }
        }
    }

    /// Whether the verification has finished and `report` has returned.
    package var hasEnded: Bool { isOver.current }

    /// Requests cancellation without waiting; the verification soon stops and reports `.cancelled`.
    package func cancel() { isCancelled.update { $0 = true } }

    /// Waits until `report` has returned and the database's files are closed.
    package func join() { thread.join() }
}
