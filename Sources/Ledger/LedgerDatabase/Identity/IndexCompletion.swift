import Ledger
import SQLiteSupport

/// Adds the requests and order numbers that older releases left out of their indexes, before the rules read them.
///
/// It reads the journal backwards and commits in steps, so an interrupted start continues where it stopped. It ends at
/// a volume that is dropped or missing, and tries that volume again at the next start. The rules don't depend on
/// volumes, because they ignore rows from before the horizon.
struct IndexCompletion {
    private let file: DatabaseFile
    private let reader: DatabaseReader
    private let indexed: IndexedRequests
    private let numbers: OrderNumbers
    private let header: LedgerHeader
    private let cut: UInt64

    static func run(on connection: Connection, of file: DatabaseFile) throws(DatabaseError) {
        let header = try DatabaseHeader.read(connection).ledger
        let known = try IndexedRequests.forgottenRows(in: connection, at: header.position)
        guard known != 0 else { return }
        let reader = try DatabaseReader(connection, to: file)
        let completion = IndexCompletion(
            file: file,
            reader: reader,
            indexed: try IndexedRequests(connection),
            numbers: try OrderNumbers(connection),
            header: header,
            cut: try reader.rows.cut().sequence
        )
        if known == nil { try completion.begin() }
        while try completion.indexEarlierRows() {}
    }

    /// Marks all rows as not indexed, and lists the orders that the database has kept from before the cut.
    private func begin() throws(DatabaseError) {
        try reader.connection.transaction { () throws(DatabaseError) in
            var next: UInt64 = 1
            while next <= cut {
                let kept = try reader.journal(next...cut, limit: Int(file.limits.cutRows))
                for row in kept { try numbers.add(row) }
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
