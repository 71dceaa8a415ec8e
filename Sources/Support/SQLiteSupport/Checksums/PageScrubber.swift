import CSQLite
import Threads

/// A thread that slowly rereads every page, so that damage is found before a request needs the page.
package final class PageScrubber: Sendable {
    private let isStopping = Monitor(false)
    private let checksums: PageChecksums
    private let thread: PlatformThread

    /// How fast the scrubber reads.
    package struct Pace: Sendable {
        var bytesPerSecond: Int
        /// The rate for pages that have no checksum yet.
        var unprotectedBytesPerSecond: Int
        /// The time between two passes over the file.
        var pause: Duration

        package init(bytesPerSecond: Int, unprotectedBytesPerSecond: Int, pause: Duration) {
            self.bytesPerSecond = bytesPerSecond
            self.unprotectedBytesPerSecond = unprotectedBytesPerSecond
            self.pause = pause
        }
    }

    /// Starts the thread, or returns nil if the database has no checksums.
    ///
    /// `connect` must open the database through `vfs`. `report` is called after each pass, and a last time with the
    /// first damage that any connection has found.
    package init?(
        _ vfs: ChecksumVFS,
        pace: Pace,
        connect: @escaping @Sendable () throws(DatabaseError) -> Connection,
        report: @escaping @Sendable (DatabaseError?) -> Void
    ) {
        guard let checksums = vfs.checksums else { return nil }
        self.checksums = checksums
        let walk = Walk(connect: connect, pace: pace, checksums: checksums, isStopping: isStopping)
        thread = PlatformThread(name: "store-patrol", priority: .background) {
            repeat {
                // A pass can fail for lack of disk space or file descriptors; the next pass tries again.
                if (try? walk.round()) == true { report(nil) }
            } while walk.sleep(pace.pause)
            if let damage = checksums.damage.current { report(damage) }
        }
    }

    package func stop() {
        isStopping.update { $0 = true }
        checksums.damage.update { _ in }
        thread.join()
    }

    private struct Walk {
        let connect: @Sendable () throws(DatabaseError) -> Connection
        let pace: Pace
        let checksums: PageChecksums
        let isStopping: Monitor<Bool>

        /// Reads and verifies every page once; returns false if the pass ended early.
        func round() throws(DatabaseError) -> Bool {
            // Use SQLite's descriptor: closing one of our own would release all of this process's locks on the file.
            let connection = try connect()
            defer { withExtendedLifetime(connection) {} }
            var handle: ChecksummedFile.Handle?
            sqlite3_file_control(connection.handle, "main", SQLITE_FCNTL_FILE_POINTER, &handle)
            var pages = ChecksummedFile.of(handle).pointee
            let page = UnsafeMutableRawBufferPointer.allocate(
                byteCount: checksums.pageBytes,
                alignment: 8
            )
            defer { page.deallocate() }
            var owedSeconds = 0.0
            for offset in stride(from: 0, to: pages.byteCount, by: page.count) {
                let isNew = try checksums.adopt(UnsafeRawBufferPointer(page), at: offset) {
                    pages.readUnchecked(page, at: offset) == SQLITE_OK
                }
                guard isNew || pages.read(page, at: offset) == SQLITE_OK else { return false }
                // Pages without a checksum are read at their own rate, because they are unprotected until they have
                // one.
                let rate =
                    isNew ? pace.unprotectedBytesPerSecond : pace.bytesPerSecond
                owedSeconds += Double(page.count) / Double(rate)
                guard owedSeconds >= 0.05 else { continue }
                guard sleep(.seconds(owedSeconds)) else { return false }
                owedSeconds = 0
            }
            return true
        }

        /// Sleeps, and returns false if the scrubber should stop, because of a stop request or of damage.
        func sleep(_ time: Duration) -> Bool {
            checksums.damage.wait(timeout: time) { $0 != nil || isStopping.current ? true : nil }
                == nil
        }
    }
}
