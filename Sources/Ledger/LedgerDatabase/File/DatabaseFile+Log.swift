package import Ledger
package import SQLiteSupport

/// Operations on the database file and its write-ahead log while no connection has them open.
extension DatabaseFile {
    /// The path of SQLite's write-ahead log.
    var logPath: String { path + "-wal" }

    /// The path of the ``CheckpointMarker`` file.
    var markerPath: String { Self.markerPath(of: path) }

    private static func markerPath(of path: String) -> String { beside(path, "checkpoint-") }

    /// Returns the path of the ``PageChecksums`` file for the database at `path`.
    static func checksumsPath(of path: String) -> String { beside(path, "sums-") }

    /// The path of the temporary copy through which the database is compacted.
    var compactedPath: String { Self.beside(path, "compacted-") }

    /// Removes that copy, which holds recipients and so must not outlive a crash.
    func removeCompactedCopy() {
        for suffix in ["", "-journal"] { FileOperations.removeIfThere(compactedPath + suffix) }
    }

    private static func beside(_ path: String, _ prefix: String) -> String {
        let name = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
        return path[..<name] + prefix + path[name...]
    }

    /// Returns the paths of the auxiliary files that belong to the database at `path`.
    package static func companions(of path: String) -> [String] {
        [path + "-wal", path + "-shm", markerPath(of: path), checksumsPath(of: path)]
    }

    /// Checks that the database file and its write-ahead log are consistent; call it before using either.
    ///
    /// If the log is damaged in a part that was already checkpointed, the log is deleted and the database goes back to
    /// its last checkpoint. The node then applies the later Raft entries again.
    /// - Returns: The position of the last checkpoint if the log was deleted, and otherwise nil.
    /// - Throws: `.corrupt` if the database is inconsistent without the log, because a checkpoint was interrupted.
    package func dropDamagedLog() throws(DatabaseError) -> Position? {
        // Evict these files from the OS cache, because the last process may have stopped after a failed sync. The
        // database file needs no eviction, because the next checkpoint rewrites every page of the log.
        for path in [logPath, markerPath, Self.checksumsPath(of: path)] {
            try FileOperations.evictFromCache(path)
        }
        guard let marker = try CheckpointMarker.read(markerPath),
            let log = try WriteAheadLog(of: logPath)
        else { return nil }
        // Different salts mean that the log has restarted since the last checkpoint, so none of it was copied.
        if let salts = log.salts, salts != marker.salts { return nil }
        if try log.hasTransaction(), let position = try readablePosition(),
            position >= marker.position
        {
            return nil
        }
        guard marker.isWhole else {
            throw DatabaseError(
                .corrupt,
                "\(logPath) is damaged, and \(path) is incomplete without it"
            )
        }
        FileOperations.removeIfThere(path + "-wal")
        FileOperations.removeIfThere(path + "-shm")
        try FileOperations.sync(containing: path)
        return marker.position
    }

    /// Returns the position that the database and its log yield together, or nil if their pages are inconsistent.
    private func readablePosition() throws(DatabaseError) -> Position? {
        do throws(DatabaseError) {
            return try DatabaseHeader.read(openForReading(cacheBytes: 1 << 20)).ledger.position
        } catch {
            guard [.corrupt, .unrecognizedFile, .sqlite].contains(error.code) else { throw error }
            return nil
        }
    }

    /// Checkpoints the whole write-ahead log and removes it; the log stays if another connection has the file open.
    package func settle() throws(DatabaseError) {
        try Checkpoint(self).removeLog()
    }
}
