package import SQLiteSupport

extension DatabaseFile {
    /// Assigns a closed database to this cluster and rewrites its header, leaving a single file that is synced to disk.
    package func adopt(
        _ change: (inout DatabaseHeader) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        try rewriteHeader(change)
        try settle()
        try FileOperations.syncContents(of: path)
        try FileOperations.sync(containing: path)
    }

    private func rewriteHeader(
        _ change: (inout DatabaseHeader) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        let connection = try openForWriting(user: "adoption")
        try requireLedgerDatabase(connection)
        var header = try DatabaseHeader.read(connection)
        try change(&header)
        let statement = try connection.prepare(DatabaseHeader.update)
        header.bind(to: statement, cluster: cluster)
        try statement.run()
    }
}
