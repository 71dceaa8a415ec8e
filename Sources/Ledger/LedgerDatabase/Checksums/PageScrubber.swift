import CSQLite
import Threads

/// The thread that reads all pages, slowly and again and again, so that damage is found before anybody needs the page.
package final class PageScrubber: Sendable {
    private let isStopping = Monitor(false)
    private let sums: PageChecksums
    private let thread: PlatformThread

    /// Starts the thread; nil for a file without sums.
    ///
    /// `report` is called after each round, and a last time with the first damage that any connection has found.
    package init?(_ file: DatabaseFile, report: @escaping @Sendable (DatabaseError?) -> Void) {
        guard let sums = file.checksumVFS?.sums else { return nil }
        self.sums = sums
        let walk = Walk(file: file, sums: sums, isStopping: isStopping)
        thread = PlatformThread(name: "store-patrol", priority: .background) {
            repeat {
                // For want of room or of a descriptor: the next round may have it.
                if (try? walk.round()) == true { report(nil) }
            } while walk.rest(.milliseconds(file.limits.scrubPauseMilliseconds))
            if let damage = sums.damage.current { report(damage) }
        }
    }

    package func stop() {
        isStopping.update { $0 = true }
        sums.damage.update { _ in }
        thread.join()
    }

    private struct Walk {
        let file: DatabaseFile
        let sums: PageChecksums
        let isStopping: Monitor<Bool>

        /// False when it has ended early.
        func round() throws(DatabaseError) -> Bool {
            // By SQLite's descriptor: closing one of our own would take all locks that the process has on the file.
            let connection = try file.openForReading(cacheBytes: 1 << 16, user: "patrol")
            defer { withExtendedLifetime(connection) {} }
            var handle: ChecksummedFile.Handle?
            sqlite3_file_control(connection.handle, "main", SQLITE_FCNTL_FILE_POINTER, &handle)
            var pages = ChecksummedFile.of(handle).pointee
            let page = UnsafeMutableRawBufferPointer.allocate(
                byteCount: sums.pageBytes,
                alignment: 8
            )
            defer { page.deallocate() }
            var owedSeconds = 0.0
            for offset in stride(from: 0, to: pages.byteCount, by: page.count) {
                let isNew = try sums.adopt(UnsafeRawBufferPointer(page), at: offset) {
                    pages.readUnchecked(page, at: offset) == SQLITE_OK
                }
                guard isNew || pages.read(page, at: offset) == SQLITE_OK else { return false }
                // Until it has its sum a page is unprotected.
                let rate =
                    isNew ? file.limits.snapshotCopyBytesPerSecond : file.limits.scrubBytesPerSecond
                owedSeconds += Double(page.count) / Double(rate)
                guard owedSeconds >= 0.05 else { continue }
                guard rest(.seconds(owedSeconds)) else { return false }
                owedSeconds = 0
            }
            return true
        }

        /// False when there is no more to do.
        func rest(_ time: Duration) -> Bool {
            sums.damage.wait(timeout: time) { $0 != nil || isStopping.current ? true : nil } == nil
        }
    }
}
