import CSQLite

/// The operations with which data is removed from a database's files, and not only from its tables.
extension Connection {
    /// Overwrites a blob where it is stored, so that no page keeps its old bytes; the size must stay the same.
    package func overwrite(
        _ column: String,
        of table: String,
        row: Int64,
        with bytes: [UInt8]
    ) throws(DatabaseError) {
        var blob: OpaquePointer?
        // Closing commits nothing, because the caller has a transaction open.
        defer { sqlite3_blob_close(blob) }
        var code = sqlite3_blob_open(handle, "main", table, column, row, 1, &blob)
        if code == SQLITE_OK {
            precondition(sqlite3_blob_bytes(blob) == bytes.count, "a blob can't change its size")
            code = sqlite3_blob_write(blob, bytes, Int32(bytes.count), 0)
        }
        guard code == SQLITE_OK else {
            throw DatabaseError(sqlite: code, on: handle, doing: "overwrite a row of \(table)")
        }
    }

    /// Rebuilds the database in one transaction, by way of a copy at `path` that the caller removes afterwards.
    package func compact(through path: String) throws(DatabaseError) {
        FileOperations.removeIfThere(path)
        Self.createPrivately(path)
        let vacuum = try prepare("VACUUM INTO ?1")
        // Name the default VFS, or the copy's pages would be taken for this database's by its ``ChecksumVFS``.
        let vfs = String(cString: sqlite3_vfs_find(nil).pointee.zName)
        vacuum.bind(1, Self.uri(of: path, query: "vfs=\(vfs)"))
        try vacuum.run()
        let backup = try OnlineBackup(from: try Connection(immutable: path), to: self)
        while try !backup.step(pages: -1) {}
    }

    /// Checkpoints the write-ahead log and truncates it to nothing; returns false if a reader is still using it.
    package func truncateLog() throws(DatabaseError) -> Bool {
        let code = sqlite3_wal_checkpoint_v2(handle, nil, SQLITE_CHECKPOINT_TRUNCATE, nil, nil)
        if code & 0xFF == SQLITE_BUSY { return false }
        guard code == SQLITE_OK else {
            throw DatabaseError(sqlite: code, on: handle, doing: "truncate the write-ahead log")
        }
        try syncLog()
        return true
    }
}
