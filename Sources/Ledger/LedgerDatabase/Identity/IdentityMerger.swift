import SQLiteSupport

/// Merges pending identity entries into the leaves on disk, within the writer's transaction.
final class IdentityMerger {
    private let rows: RowReader
    private let leaf: Statement
    private let update: Statement
    private let insert: Statement
    private let appendPending: Statement
    private let dropPending: Statement
    private let entriesMax: Int
    private var packed: [UInt8] = []

    /// Creates a merger whose leaves each fit into about one database page of `pageBytes`.
    init(_ rows: RowReader, pageBytes: Int) throws(DatabaseError) {
        self.rows = rows
        let connection = rows.connection
        leaf = try connection.prepare(
            """
            SELECT first, entries,
                (SELECT next.first FROM identity next WHERE next.first > identity.first
                    ORDER BY next.first LIMIT 1)
            FROM identity WHERE first <= ?1 ORDER BY first DESC LIMIT 1
            """
        )
        update = try connection.prepare("UPDATE identity SET entries = ?2 WHERE first = ?1")
        insert = try connection.prepare("INSERT INTO identity VALUES (?1, ?2)")
        appendPending = try connection.prepare("INSERT INTO identity_pending VALUES (?1, ?2)")
        dropPending = try connection.prepare("DELETE FROM identity_pending WHERE number <= ?1")
        entriesMax = max((pageBytes - 128) / IdentityLeaf.entryBytes, 4)
    }

    /// Appends new entries to `identity_pending`, to be merged later.
    func note(_ entries: [IdentityEntry], row: UInt64) throws(DatabaseError) {
        packed.removeAll(keepingCapacity: true)
        IdentityLeaf.pack(entries, into: &packed)
        try appendPending.bind(values: row, packed).run()
    }

    func merge(_ slice: PendingIdentities.Slice, forgotten: UInt64) throws(DatabaseError) {
        var entries: [IdentityEntry] = []
        entries.reserveCapacity(slice.count)
        for bin in slice.bins { entries += bin }
        try merge(entries, forgotten: forgotten)
        if let row = slice.supersedes { try dropPending.bind(values: row).run() }
    }

    /// Adds entries to their leaves, from which it drops the requests of rows up to `forgotten`.
    func merge(_ unsorted: consuming [IdentityEntry], forgotten: UInt64) throws(DatabaseError) {
        var entries = unsorted
        IndexSort.sort(&entries)
        let cut = try rows.cut().sequence
        var next = 0
        while next < entries.count {
            next = try mergeLeaf(entries, from: next, forgotten, cut)
        }
    }

    /// Merges all entries that belong in the same leaf as `entries[start]`, and returns the index after them.
    private func mergeLeaf(
        _ entries: [IdentityEntry],
        from start: Int,
        _ forgotten: UInt64,
        _ cut: UInt64
    ) throws(DatabaseError) -> Int {
        leaf.bind(1, entries[start].hash)
        defer { leaf.reset() }
        guard try leaf.step() else {
            throw DatabaseError(.corrupt, "the identity index has no first row")
        }
        let first = leaf.unsigned(0)
        let limit = leaf.isNull(2) ? UInt64.max : leaf.unsigned(2)
        var end = start
        while end < entries.count, entries[end].hash < limit { end += 1 }
        var merged = try leaf.withBytes(1) { bytes throws(DatabaseError) in
            try IdentityLeaf.merge(bytes, entries[start..<end], forgotten: forgotten)
        }
        leaf.reset()
        // The leaf is being rewritten anyway, so drop the entries of documents that have left the database.
        var retained = 0
        for entry in merged {
            if !entry.isRequest, try !rows.has(entry.sequence, cut: cut) { continue }
            merged[retained] = entry
            retained += 1
        }
        merged.removeLast(merged.count - retained)
        for (part, range) in IdentityLeaf.cuts(merged, entriesMax: entriesMax).enumerated() {
            let statement = part == 0 ? update : insert
            packed.removeAll(keepingCapacity: true)
            IdentityLeaf.pack(merged[range], into: &packed)
            // The first part keeps the leaf's key, which may be lower than its first hash.
            statement.bind(values: part == 0 ? first : merged[range.lowerBound].hash, packed)
            try statement.run()
        }
        return end
    }
}
