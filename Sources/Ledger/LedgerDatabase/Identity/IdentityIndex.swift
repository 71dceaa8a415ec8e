import SQLiteSupport

/// Reads the identity index on disk, which maps the hashes of request and document ids to journal rows.
final class IdentityIndex {
    private let leaf: Statement
    private let connection: Connection

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        leaf = try connection.prepare(
            "SELECT entries FROM identity WHERE first <= ?1 ORDER BY first DESC LIMIT 1"
        )
    }

    /// Returns the journal sequence numbers that are stored under `hash`.
    func find(_ hash: UInt64) throws(DatabaseError) -> [UInt64] {
        leaf.bind(1, hash)
        defer { leaf.reset() }
        guard try leaf.step() else {
            throw DatabaseError(.corrupt, "the identity index has no first row")
        }
        return try leaf.withBytes(0) { bytes throws(DatabaseError) in
            try IdentityLeaf.find(hash, in: bytes)
        }
    }

    /// Reads the whole index at startup.
    ///
    /// Returns a Bloom filter of all entries, the entries that are not merged yet, and the number of the last row of
    /// `identity_pending`.
    func load(
        expected: Int,
        filterBytesMax: Int
    ) throws(DatabaseError) -> (
        filter: IdentityFilter, pending: PendingIdentities, lastPendingRow: UInt64
    ) {
        var filter = IdentityFilter(expected: expected, bytesMax: filterBytesMax)
        let leaves = try connection.prepare("SELECT entries FROM identity ORDER BY first")
        while try leaves.step() {
            try leaves.withBytes(0) { bytes throws(DatabaseError) in
                for index in 0..<(try IdentityLeaf.count(bytes)) {
                    filter.insert(IdentityLeaf.hash(bytes, at: index))
                }
            }
        }
        var pending = PendingIdentities()
        var lastRow: UInt64 = 0
        let rows = try connection.prepare(
            "SELECT number, entries FROM identity_pending ORDER BY number"
        )
        while try rows.step() {
            lastRow = rows.unsigned(0)
            try rows.withBytes(1) { bytes throws(DatabaseError) in
                for index in 0..<(try IdentityLeaf.count(bytes)) {
                    let entry = IdentityLeaf.entry(bytes, at: index)
                    filter.insert(entry.hash)
                    pending.insert(entry)
                }
            }
        }
        return (filter, pending, lastRow)
    }
}
