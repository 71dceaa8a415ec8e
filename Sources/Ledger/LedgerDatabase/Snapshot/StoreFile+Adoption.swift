extension StoreFile {
    /// Makes a store that nobody has open this cluster's, with another header; leaves one file, and it is durable.
    package func adopt(
        _ change: (inout StoreHeader) throws(StoreError) -> Void
    ) throws(StoreError) {
        try rewriteHeader(change)
        try settle()
        try Directory.syncContents(of: path)
        try Directory.sync(containing: path)
    }

    private func rewriteHeader(
        _ change: (inout StoreHeader) throws(StoreError) -> Void
    ) throws(StoreError) {
        let connection = try openForWriting(user: "adoption")
        try requireStore(connection)
        var header = try StoreHeader.read(connection)
        try change(&header)
        let statement = try connection.prepare(StoreHeader.update)
        header.bind(to: statement, cluster: cluster)
        try statement.run()
    }
}
