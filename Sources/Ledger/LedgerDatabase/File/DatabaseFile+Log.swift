package import Ledger
package import SQLiteSupport

/// A file and the log beside it, when nobody has them open.
extension DatabaseFile {
    /// The write-ahead log.
    var logPath: String { path + "-wal" }

    /// See ``CheckpointMarker``.
    var markerPath: String { Self.markerPath(of: path) }

    private static func markerPath(of path: String) -> String { beside(path, "checkpoint-") }

    /// See ``PageChecksums``.
    static func checksumsPath(of path: String) -> String { beside(path, "sums-") }

    private static func beside(_ path: String, _ prefix: String) -> String {
        let name = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
        return path[..<name] + prefix + path[name...]
    }

    /// The files that belong to a database and are beside it.
    package static func companions(of path: String) -> [String] {
        [path + "-wal", path + "-shm", markerPath(of: path), checksumsPath(of: path)]
    }

    /// Proves that file and log are one state, before anything is made of them.
    ///
    /// Where the log is damaged in a part that had been copied, the file alone is taken, as of the last checkpoint:
    /// whoever has the entries since then applies them again.
    ///
    /// - Returns: The position of that checkpoint, if the log was dropped.
    /// - Throws: `.corrupt` if the file alone is no state: a checkpoint was cut off.
    package func dropDamagedLog() throws(DatabaseError) -> Position? {
        // The last process may have ended over a failed sync. The database itself needs no eviction: the next
        // checkpoint writes every page of the log again.
        for path in [logPath, markerPath, Self.checksumsPath(of: path)] {
            try FileOperations.evictFromCache(path)
        }
        guard let marker = try CheckpointMarker.read(markerPath),
            let log = try WALPrefix(of: logPath)
        else { return nil }
        // Since it began anew, nothing of it was copied.
        if let salts = log.salts, salts != marker.salts { return nil }
        if try log.hasTransaction(), let position = try readablePosition(),
            position >= marker.position
        {
            return nil
        }
        guard marker.isWhole else {
            throw DatabaseError(
                .corrupt,
                "\(logPath) is damaged, and \(path) isn't whole without it"
            )
        }
        FileOperations.removeIfThere(path + "-wal")
        FileOperations.removeIfThere(path + "-shm")
        try FileOperations.sync(containing: path)
        return marker.position
    }

    /// The position that file and log give together; nil when pages don't fit together.
    private func readablePosition() throws(DatabaseError) -> Position? {
        do throws(DatabaseError) {
            return try DatabaseHeader.read(openForReading(cacheBytes: 1 << 20)).ledger.position
        } catch {
            guard [.corrupt, .unrecognizedFile, .sqlite].contains(error.code) else { throw error }
            return nil
        }
    }

    /// Brings everything into the one file, and removes the log; does nothing where somebody has it open.
    package func settle() throws(DatabaseError) {
        try Checkpoint(self).removeLog()
    }
}
