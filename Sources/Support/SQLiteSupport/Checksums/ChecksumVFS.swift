import CSQLite
import Glibc
import Synchronization
import Threads

/// A SQLite VFS for one database that checksums each page when it is written and verifies it when it is read.
///
/// Proof for `@unchecked Sendable`: after `init`, only SQLite changes what `vfs` points at, under its own lock.
/// The only other state is behind a mutex.
package final class ChecksumVFS: @unchecked Sendable {
    private let vfs = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
    private let current = Mutex<PageChecksums?>(nil)

    /// The name by which a connection selects this VFS.
    var name: UnsafePointer<CChar> { vfs.pointee.zName }

    /// The checksums of the current database file; an open connection keeps the ones that it started with.
    var checksums: PageChecksums? {
        get { current.withLock { $0 } }
        set { current.withLock { $0 = newValue } }
    }

    package init() {
        SQLiteLibrary.configure()
        vfs.initialize(to: sqlite3_vfs_find(nil).pointee)
        vfs.pointee.zName = UnsafePointer(strdup("estoque-\(vfs)"))
        vfs.pointee.pAppData = Unmanaged.passUnretained(self).toOpaque()
        vfs.pointee.xOpen = { vfs, name, file, flags, granted in
            guard let vfs, let file, let base = sqlite3_vfs_find(nil) else { return SQLITE_MISUSE }
            let code = base.pointee.xOpen(base, name, file, flags, granted)
            let owner = Unmanaged<ChecksumVFS>.fromOpaque(vfs.pointee.pAppData)
                .takeUnretainedValue()
            let hasPages = flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL) != 0
            if code == SQLITE_OK, hasPages, let checksums = owner.checksums {
                ChecksummedFile.wrap(file, checksums, isLog: flags & SQLITE_OPEN_WAL != 0)
            }
            return code
        }
        sqlite3_vfs_register(vfs, 0)
    }

    deinit {
        sqlite3_vfs_unregister(vfs)
        free(UnsafeMutablePointer(mutating: name))
        vfs.deallocate()
    }

    /// Starts checking the database at `path`, which must not be open in any connection.
    ///
    /// `report` is called before checksums are dropped, so that a later failure can't hide the loss.
    package func beginChecking(
        _ path: String,
        checksumsPath: String,
        newFilePageBytes: Int,
        report: (ChecksumGap) -> Void
    ) throws(DatabaseError) {
        checksums = nil
        let file: ChecksumFile
        do throws(DatabaseError) {
            file = try ChecksumFile(checksumsPath)
        } catch {
            guard error.code == .full else { throw error }
            // The database must open on a full disk too. The next start computes its checksums.
            return report(.noSpace)
        }
        checksums = try PageChecksums(
            of: path,
            newFilePageBytes: newFilePageBytes,
            in: file,
            report: report
        )
    }

    /// The first damaged page that any connection has found.
    package var damage: DatabaseError? { checksums?.damage.current }

    /// The number of writes to the database and its write-ahead log since checking began.
    package var writes: Int { checksums?.writes.load(ordering: .relaxed) ?? 0 }
}

/// The reason why a database's pages are accepted without checksums to verify them.
package enum ChecksumGap: Equatable, Sendable {
    /// The database has no checksums yet; they are computed in the background.
    case missing
    /// The checksums belonged to another state of the database; they are recomputed in the background.
    case dropped
    /// The checksum file could not be created, so the database has no checksums until it is reopened.
    case noSpace
}
