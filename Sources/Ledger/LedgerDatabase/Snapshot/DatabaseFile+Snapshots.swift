package import SQLiteSupport

extension DatabaseFile {
    /// Checks that a received snapshot is a complete, valid database of this cluster, and returns its header.
    ///
    /// The file is opened as immutable, so SQLite creates no auxiliary files. SQLite can't detect flipped bits within
    /// rows, so the caller must also check the file's checksum.
    package func verifyImmutable() throws(DatabaseError) -> DatabaseHeader {
        let connection = try Connection(immutable: path)
        try connection.execute("PRAGMA cache_size = -4096")
        try requireLedgerDatabase(connection)
        let (header, owner) = try DatabaseHeader.readWithOwner(connection)
        try requireOwner(owner)
        try quickCheck(connection)
        return header
    }

    /// Opens a reader on a complete database file that never changes, such as a snapshot.
    package func openSnapshotReader() throws(DatabaseError) -> DatabaseReader {
        let connection = try Connection(immutable: path)
        try connection.execute("PRAGMA cache_size = -4096")
        try check(connection)
        return try DatabaseReader(connection, to: self)
    }

    /// Returns the free space that this process can use on the database's disk.
    package func freeBytes() throws(DatabaseError) -> Int { try FileOperations.freeBytes(at: path) }
}
