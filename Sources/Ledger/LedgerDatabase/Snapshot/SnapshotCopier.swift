import SQLiteSupport

/// Copies the database page by page, as of the moment when the copier was created.
///
/// It is confined to one thread. While it exists, the write-ahead log cannot be checkpointed past its position, so its
/// owner must finish or drop it soon; see ``SnapshotBuilder``.
final class SnapshotCopier {
    /// The header of the snapshot, which holds its log position.
    let header: DatabaseHeader
    /// The number of bytes copied so far.
    private(set) var copiedBytes = 0

    private let source: Connection
    private let backup: OnlineBackup
    private let path: String
    private let limits: DatabaseLimits
    private let pageBytes: Int
    private var unsyncedBytes = 0

    init(_ file: DatabaseFile, to path: String) throws(DatabaseError) {
        self.path = path
        limits = file.limits
        source = try file.openForReading(cacheBytes: 1 << 20, user: "copy")
        try source.execute("BEGIN")
        // SQLite takes its snapshot at the first read, not at BEGIN.
        header = try DatabaseHeader.read(source)
        pageBytes = Int(try source.integer("PRAGMA page_size"))
        let bytes = pageBytes * Int(try source.integer("PRAGMA page_count"))
        let freeBytes = try FileOperations.freeBytes(at: path)
        guard freeBytes >= bytes + limits.snapshotCopyReserveBytes else {
            throw DatabaseError(
                .full,
                """
                a snapshot needs \(bytes) bytes, but only \(freeBytes) are free and \
                \(limits.snapshotCopyReserveBytes) must stay free (\(path))
                """
            )
        }
        let target = try Connection(
            path: path,
            mode: .write,
            busyMilliseconds: limits.busyMilliseconds,
            user: "copy"
        )
        // An unfinished snapshot is discarded, so it needs no rollback journal.
        try target.execute(
            "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -1024"
        )
        backup = try OnlineBackup(from: source, to: target)
    }

    /// Copies the next few pages, and returns true when the snapshot is complete.
    func step() throws(DatabaseError) -> Bool {
        let isDone = try backup.step(pages: limits.snapshotCopyStepPages)
        let bytes = Int(limits.snapshotCopyStepPages) * pageBytes
        copiedBytes += bytes
        unsyncedBytes += bytes
        // Sync in small steps, so that the snapshot never occupies the disk for long.
        if isDone || unsyncedBytes >= limits.snapshotCopySyncBytes {
            try FileOperations.syncContents(of: path)
            unsyncedBytes = 0
        }
        return isDone
    }
}
