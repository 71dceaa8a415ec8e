import Ledger
import SQLiteSupport

/// Brings a database that an older release wrote up to date, before anything reads it.
///
/// It adds the missing tables, and then reads the whole journal once, to index requests and order numbers, and to list
/// the recipients and receipts of ``OldRows``. It changes no journal row, so the digest stays the same, and the previous
/// release can still use the file. That release may also write it again, so ``IndexedRequests`` decides whether there is
/// work, and the schema's version doesn't.
///
/// It reads the journal backwards and commits in steps, so an interrupted start continues where it stopped. It ends at
/// a volume that is dropped or missing, and tries that volume again at the next start. The rules don't depend on
/// volumes, because they ignore rows from before the horizon.
struct Migration {
    private let file: DatabaseFile
    private let reader: DatabaseReader
    private let indexed: IndexedRequests
    private let numbers: OrderNumbers
    private let oldRows: OldRowWriter
    private let lastOldRow: UInt64
    private let header: LedgerHeader
    private let cut: UInt64

    static func run(on connection: Connection, of file: DatabaseFile) throws(DatabaseError) {
        try connection.execute(Schema.additions)
        if try connection.integer("PRAGMA user_version") < Schema.version {
            try connection.execute("PRAGMA user_version = \(Schema.version)")
        }
        let header = try DatabaseHeader.read(connection).ledger
        let indexed = try IndexedRequests(connection)
        let hasBegun = try indexed.isCurrent(at: header.position)
        try SearchIndex.migrate(on: connection, afterOlderRelease: !hasBegun)
        if hasBegun, try indexed.forgottenRows() == 0 { return }
        let reader = try DatabaseReader(connection, to: file)
        let migration = Migration(
            file: file,
            reader: reader,
            indexed: indexed,
            numbers: try OrderNumbers(connection),
            oldRows: try OldRowWriter(reader, OrderWriter(reader.rows)),
            lastOldRow: try reader.rows.oldRows()?.last ?? .max,
            header: header,
            cut: try reader.rows.cut().sequence
        )
        if !hasBegun { try migration.begin() }
        while try migration.indexEarlierRows() {}
    }

    /// Renews the views, marks all rows as not indexed, and lists the orders that the database has kept from before the cut.
    private func begin() throws(DatabaseError) {
        try reader.connection.transaction { () throws(DatabaseError) in
            try reader.connection.execute(Schema.views)
            var next: UInt64 = 1
            while next <= cut {
                let kept = try reader.journal(next...cut, limit: Int(file.limits.cutRows))
                for row in kept {
                    try numbers.add(row)
                    if row.sequence <= lastOldRow { try oldRows.list(row) }
                }
                next = (kept.last?.sequence ?? cut) + 1
            }
            try indexed.set(forgottenRows: header.journalSequence, at: header.position)
        }
    }

    /// Indexes the newest rows that are not indexed yet, and returns false if there are none that can be read.
    private func indexEarlierRows() throws(DatabaseError) -> Bool {
        let last = try indexed.forgottenRows()
        guard try row(last) != nil else { return false }
        try reader.connection.transaction { () throws(DatabaseError) in
            var entries: [IdentityEntry] = []
            var next = last
            while last - next < file.limits.completedRows, let row = try row(next) {
                if case .request(let id, _, _, _) = row.cause {
                    entries.append(IdentityEntry(hash: reader.hasher.hash(id), sequence: next))
                }
                if next > cut { try numbers.add(row) }
                if next <= lastOldRow { try oldRows.list(row) }
                next -= 1
            }
            try indexed.set(forgottenRows: next, at: header.position)
            try IdentityMerger(reader.rows, pageBytes: file.limits.pageBytes)
                .merge(entries, forgotten: next)
        }
        // No checkpointer runs yet, and each step may rewrite the whole index.
        _ = try Checkpoint(file).copy(holding: .writer)
        return true
    }

    /// Returns a journal row, or nil if it is in a volume that can't be read.
    private func row(_ sequence: UInt64) throws(DatabaseError) -> JournalRow? {
        guard sequence > 0 else { return nil }
        do {
            return try reader.anyRow(sequence)
        } catch {
            guard error.code == .volumeMissing || error.code == .notKept else { throw error }
            return nil
        }
    }
}
