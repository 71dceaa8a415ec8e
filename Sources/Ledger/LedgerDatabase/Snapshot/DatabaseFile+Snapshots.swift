package import SQLiteSupport

extension DatabaseFile {
    /// Looks through a file that was brought here whether it is a whole, sound database of this
    /// cluster, and gives its header.
    ///
    /// It is opened as a file that nobody changes, so that SQLite puts nothing beside it. What SQLite
    /// itself can't see are bits that flipped inside of rows: those are for a checksum of the whole file.
    package func verifyImmutable() throws(DatabaseError) -> DatabaseHeader {
        let connection = try Connection(immutable: path)
        try connection.execute("PRAGMA cache_size = -4096")
        try requireLedgerDatabase(connection)
        let (header, owner) = try DatabaseHeader.readWithOwner(connection)
        try requireOwner(owner)
        try quickCheck(connection)
        return header
    }

    /// Opens a reader on a whole file that nobody changes, such as a copy.
    package func openSnapshotReader() throws(DatabaseError) -> DatabaseReader {
        let connection = try Connection(immutable: path)
        try connection.execute("PRAGMA cache_size = -4096")
        try check(connection, mayMigrate: false)
        return try DatabaseReader(connection, to: self)
    }

    /// The room that the file's disk has left for this process.
    package func freeBytes() throws(DatabaseError) -> Int { try FileOperations.freeBytes(at: path) }
}
