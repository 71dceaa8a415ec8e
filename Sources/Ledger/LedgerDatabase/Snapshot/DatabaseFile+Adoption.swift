import Ledger
package import SQLiteSupport

extension DatabaseFile {
    /// Migrates a closed database, assigns it to this cluster and rewrites its header, leaving one synced file.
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
        try Migration.run(on: connection, of: self)
        var header = try DatabaseHeader.read(connection)
        let previous = header.ledger.position
        try change(&header)
        let statement = try connection.prepare(DatabaseHeader.update)
        header.bind(to: statement, cluster: cluster)
        try statement.run()
        try IndexedRequests(connection).advance(from: previous, to: header.ledger.position)
    }
}
