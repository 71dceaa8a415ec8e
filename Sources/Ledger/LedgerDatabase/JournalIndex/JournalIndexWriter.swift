import SQLiteSupport

/// Writes the journal index as part of the writer's transactions.
///
/// Inserting entries into a sorted table one by one would cost a page each, because neighbouring rows rarely share a
/// term. Entries are therefore appended unsorted to `trace_pending`. Once there are enough, they are sorted into a
/// *segment*, a run of full pages that is never rewritten. In return, a query must read the pending entries and search
/// every segment.
final class JournalIndexWriter {
    private let connection: Connection
    private let appendPending: Statement
    private let readPending: Statement
    private let dropPending: Statement
    private let insertSegment: Statement
    private let insertLeaf: Statement
    private let segmentRows: UInt64
    private let segmentBytes: Int
    private let leafBytes: Int
    /// The number of the last segment; `covered` is the last journal row that it includes.
    private var segment: UInt64
    private var covered: UInt64
    private var waitingBytes: Int

    init(_ connection: Connection, _ limits: DatabaseLimits) throws(DatabaseError) {
        self.connection = connection
        appendPending = try connection.prepare("INSERT INTO trace_pending VALUES (?1, ?2)")
        readPending = try connection.prepare(
            "SELECT first, entries FROM trace_pending ORDER BY first"
        )
        dropPending = try connection.prepare("DELETE FROM trace_pending")
        insertSegment = try connection.prepare("INSERT INTO trace_segment VALUES (?1, ?2, ?3)")
        insertLeaf = try connection.prepare("INSERT INTO trace VALUES (?1, ?2)")
        segmentRows = UInt64(max(limits.indexSegmentRows, 1))
        segmentBytes = limits.indexSegmentEntries * JournalIndexBlock.entryBytes
        waitingBytes = Int(
            try connection.integer("SELECT coalesce(sum(length(entries)), 0) FROM trace_pending")
        )
        leafBytes = max(limits.pageBytes - 96, 64)
        let last = try connection.prepare(
            "SELECT number, last FROM trace_segment ORDER BY first DESC LIMIT 1"
        )
        let isThere = try last.step()
        segment = isThere ? last.unsigned(0) : 0
        covered = isThere ? last.unsigned(1) : 0
    }

    /// The in-memory state that the caller must restore if a transaction is rolled back.
    var mark: (segment: UInt64, covered: UInt64, waitingBytes: Int) {
        get { (segment, covered, waitingBytes) }
        set { (segment, covered, waitingBytes) = newValue }
    }

    /// Appends a write batch's index entries to `trace_pending`.
    func note(_ batch: WriteBatch) throws(DatabaseError) {
        let rows = batch.journal.sequences
        guard !rows.isEmpty else { return }
        for (first, packed) in JournalIndexBlock.pack(
            batch.identities,
            batch.indexEntries,
            of: rows
        ) {
            waitingBytes += packed.count
            appendPending.bind(1, first)
            try packed.span.bytes.withUnsafeBytes { bytes throws(DatabaseError) in
                appendPending.bind(2, borrowing: bytes)
                try appendPending.run()
            }
        }
    }

    /// Sorts the pending entries into a new segment if there are enough; `last` is the journal's last row.
    func settle(through last: UInt64) throws(DatabaseError) {
        guard last - covered >= segmentRows || waitingBytes > segmentBytes else { return }
        var entries = try waiting()
        IndexSort.sort(&entries)
        segment += 1
        guard segment < 1 << (63 - IndexTerm.prefixBits) else {
            throw DatabaseError(
                .corrupt,
                "the journal index has reached its maximum number of segments"
            )
        }
        try insertSegment.bind(values: covered + 1, last, segment).run()
        try JournalIndexLeaf.pack(
            entries,
            base: covered + 1,
            bytesMax: leafBytes
        ) { (prefix, leaf) throws(DatabaseError) in
            try insertLeaf.bind(values: segment << IndexTerm.prefixBits | prefix, leaf).run()
        }
        try dropPending.run()
        (covered, waitingBytes) = (last, 0)
    }

    /// Reads all pending entries, and adds an entry for the location of each level's entry.
    private func waiting() throws(DatabaseError) -> [JournalIndexEntry] {
        var entries: [JournalIndexEntry] = []
        // Reserve generously, because untouched capacity costs nothing and growing would copy megabytes.
        entries.reserveCapacity(waitingBytes / JournalIndexBlock.entryBytes * 2)
        defer { readPending.reset() }
        while try readPending.step() {
            let first = readPending.unsigned(0)
            try readPending.withBytes(1) { bytes throws(DatabaseError) in
                try JournalIndexBlock.forEach(bytes, first: first) { term, sequence in
                    entries.append(JournalIndexEntry(term: term, sequence: sequence))
                    guard let location = term.location else { return }
                    entries.append(JournalIndexEntry(term: IndexTerm(location), sequence: sequence))
                }
            }
        }
        return entries
    }
}
