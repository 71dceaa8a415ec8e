/// The sizes, rates and timeouts of the ledger's database.
package struct DatabaseLimits: Equatable, Sendable {
    /// Bytes of a page of the database file; a power of two, fixed when the file is created.
    package var pageBytes = 4_096
    /// SQLite's page cache of the connection that the replica's thread reads with.
    package var readCacheBytes = 16 << 20
    /// SQLite's page cache of the writer's connection.
    package var writeCacheBytes = 64 << 20

    /// Clean rows kept in memory, per table; rows not yet committed are kept beside them.
    package var itemsMax = 131_072
    /// Keys of items in memory, by SKU: every line of a command names one.
    package var itemKeysMax = 2_097_152
    /// See ``itemsMax``.
    package var locationsMax = 8_192
    /// See ``itemsMax``.
    package var levelsMax = 524_288
    /// See ``itemsMax``.
    package var reservationsMax = 65_536
    /// See ``itemsMax``; of all that is kept for store agents, but for their facts' links.
    package var storeRecordsMax = 65_536
    /// See ``itemsMax``; every fact writes a link, and only one that is sent again reads it.
    package var factLinksMax = 4_096

    /// Identities that may wait in memory before they are merged into the index on disk.
    package var identitiesPendingMin = 262_144
    /// If that is more, one in so many of those that there are may wait.
    package var identitiesPendingFraction = 8
    /// Identities merged with one write batch, beyond twice those that it brings.
    package var identitiesMergedMin = 8_192
    /// Answers are forgotten by so many rows of the journal at a time.
    package var forgottenStrideRows = 4_096
    /// The most that the filter of known identities may take; beyond it, it errs more often.
    package var filterBytesMax = 512 << 20
    /// Bits of an identity's hash that are used; fewer make collisions, for tests.
    package var identityHashBits = 63

    /// Changes of levels during which each level's own row is brought up to date once.
    ///
    /// As many wait in `level_pending`, and keep their levels in memory. It is one in
    /// ``levelSweepFraction`` of the levels that there can be, within these bounds.
    package var levelSweepChanges = 65_536...1_048_576
    /// See ``levelSweepChanges``.
    package var levelSweepFraction = 8

    /// Rows of the journal whose index entries wait before they are sorted into a segment of its index.
    package var indexSegmentRows = 131_072
    /// Traces that wait at most, where rows have many lines: they are sorted in memory, and a reader's first question reads them.
    package var indexSegmentEntries = 1_048_576

    /// A volume ends with its day, or with the entry that has so many rows together.
    package var volumeRows: UInt64 = 262_144
    /// Bytes of rows that are packed together, and unpacked to read one of them.
    package var volumeBlockBytes = 64 << 10
    /// Rows that leave the database in one transaction.
    package var cutRows: UInt64 = 2_048
    /// So often it is looked whether a volume is due, missing or too old.
    package var volumeRoundMilliseconds = 10_000
    /// So long a call to a directory of volumes that somebody has named is waited for, if it reads.
    package var volumeReadTimeout = Duration.seconds(3)
    /// And if it writes: only the keeper waits then, and a sync may send a whole volume.
    package var volumeWriteTimeout = Duration.seconds(60)

    /// A page of a list ends after about so many bytes: an answer by gRPC has 64 MiB at most.
    package var pageBytesMax = 56 << 20

    /// Write batches handed to the writer that it has not committed; the caller waits at the bound.
    package var writeBatchesMax = 64
    /// Bytes of those.
    package var backlogBytesMax = 256 << 20

    /// Journal rows in one transaction, when several write batches wait for the writer.
    package var transactionEntriesMax = 16_384

    /// Pages in the write-ahead log from which a checkpoint is due.
    package var walPagesDue = 8_000
    /// So much of the write-ahead log keeps its room on the disk when it begins anew.
    package var walPagesRetained = 32_000
    /// Pages in the write-ahead log at which the writer waits for a checkpoint.
    package var walPagesMax = 262_144
    /// A checkpoint comes at the latest so long after something was committed.
    package var checkpointMilliseconds = 5_000
    /// How long a checkpoint that readers stood in the way of waits before it tries again.
    package var checkpointPauseMilliseconds = 500
    /// How long a checkpoint waits for the writer to end the transaction that it is at.
    package var holdMilliseconds: Int32 = 1_000
    /// How long a statement waits for a lock that another connection holds.
    package var busyMilliseconds: Int32 = 10_000
    /// Milliseconds before a transaction that found the disk full is tried again.
    package var retryMilliseconds = 1_000

    /// Pages of a copy that are read at once.
    package var snapshotCopyStepPages: Int32 = 64
    /// A copy is made no faster than this, so that the log's syncs don't wait behind it.
    package var snapshotCopyBytesPerSecond = 64 << 20
    /// So much of a copy may wait to be written to the disk.
    package var snapshotCopySyncBytes = 512 << 10
    /// Room that a copy must leave on the disk, for the log above all.
    package var snapshotCopyReserveBytes = 64 << 20

    /// The scrubber reads no faster than this.
    package var scrubBytesPerSecond = 8 << 20
    /// It rests so long between two rounds.
    package var scrubPauseMilliseconds = 5_000

    /// Pages that the database may have, 0: as many as there is room for (for tests).
    package var pagesMax = 0

    package init() {}
}
