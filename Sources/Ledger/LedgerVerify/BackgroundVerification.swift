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

    /// Starts it; `report` is called once, on its thread.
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

    /// Whether its report has been given.
    package var hasEnded: Bool { isOver.current }

    /// Asks it to end; it does so soon, and reports that.
    package func cancel() { isCancelled.update { $0 = true } }

    /// Returns after `report` has: the database's files are not in use any more.
    package func join() { thread.join() }
}
