/// The sizes, rates and timeouts of the ledger's database.
package struct DatabaseLimits: Equatable, Sendable {
    /// The database's page size in bytes, a power of two that is fixed when the file is created.
    package var pageBytes = 4_096
    /// The size of SQLite's page cache for each reading connection.
    package var readCacheBytes = 16 << 20
    /// The size of SQLite's page cache for the writer's connection.
    package var writeCacheBytes = 64 << 20

    /// The maximum number of clean items in the cache; uncommitted rows don't count against any cache limit.
    package var itemsMax = 131_072
    /// The maximum number of cached SKU-to-key mappings, which is large because every line of a command needs one.
    package var itemKeysMax = 2_097_152
    /// The maximum number of clean locations in the cache.
    package var locationsMax = 8_192
    /// The maximum number of clean stock levels in the cache.
    package var levelsMax = 524_288
    /// The maximum number of clean reservations in the cache.
    package var reservationsMax = 65_536
    /// The maximum number of clean store records in the cache, not counting the hashes of facts.
    package var storeRecordsMax = 65_536
    /// The maximum number of cached fact hashes, which is small because only a resent fact reads its hash.
    package var factLinksMax = 4_096

    /// The number of identity index entries that may always stay in memory before they are merged into the disk index.
    package var identitiesPendingMin = 262_144
    /// In a large ledger, one in this many identity index entries may stay unmerged, if that exceeds the minimum.
    package var identitiesPendingFraction = 8
    /// The minimum limit on identity entries that one write batch merges; a large batch may merge twice what it adds.
    package var identitiesMergedMin = 8_192
    /// The number of journal rows whose requests one transaction of the ``Migration`` sorts in memory.
    package var completedRows: UInt64 = 4 << 20
    /// The maximum size of the Bloom filter of known identifiers; at this size, its false positives increase.
    package var filterBytesMax = 512 << 20
    /// The number of hash bits that the identity index uses; tests lower it to force collisions.
    package var identityHashBits = 63

    /// The bounds on the number of level changes per sweep; each sweep brings every row of `level` up to date once.
    ///
    /// About that many changes wait in `level_pending` and pin their levels in memory. Within these bounds, the number
    /// is items × locations ÷ ``levelSweepFraction``.
    package var levelSweepChanges = 65_536...1_048_576
    /// The divisor that turns the number of possible levels into the length of a sweep; see ``levelSweepChanges``.
    package var levelSweepFraction = 8

    /// The number of journal rows after which their pending index entries are sorted into a segment.
    package var indexSegmentRows = 131_072
    /// The number of pending index entries that forces a new segment early, which matters when rows have many lines.
    ///
    /// The entries are sorted in memory, and each reader's first query reads them all.
    package var indexSegmentEntries = 1_048_576

    /// The target number of rows per volume; a volume ends with the log entry that reaches it, or at the end of its
    /// day.
    package var volumeRows: UInt64 = 262_144
    /// The uncompressed size of a volume's block of rows; reading one row decompresses its whole block.
    package var volumeBlockBytes = 64 << 10
    /// The number of journal rows that one maintenance transaction deletes or redacts.
    package var cutRows: UInt64 = 2_048
    /// The interval between checks for volumes that must be sealed, fetched or dropped.
    package var volumeRoundMilliseconds = 10_000
    /// The timeout for a read from a volume directory that the operator has configured.
    package var volumeReadTimeout = Duration.seconds(3)
    /// The timeout for a write to a volume directory that the operator has configured.
    ///
    /// It is long because only ``VolumeManager`` waits, and a sync may transfer a whole volume.
    package var volumeWriteTimeout = Duration.seconds(60)

    /// The approximate maximum size of a page of a list, which keeps it below gRPC's limit of 64 MiB.
    package var pageBytesMax = 56 << 20

    /// The maximum number of write batches that the writer has not committed yet; at this limit the caller waits.
    package var writeBatchesMax = 64
    /// The maximum total size of the write batches that the writer has not committed yet.
    package var backlogBytesMax = 256 << 20

    /// The maximum number of journal rows in a transaction that combines several write batches.
    package var transactionEntriesMax = 16_384

    /// The size of the write-ahead log, in pages, at which a checkpoint is due.
    package var walPagesDue = 8_000
    /// The number of pages of disk space that the write-ahead log keeps when it restarts.
    package var walPagesRetained = 32_000
    /// The size of the write-ahead log, in pages, at which the writer stops until a checkpoint completes.
    package var walPagesMax = 262_144
    /// The maximum delay between a commit and the next checkpoint.
    package var checkpointMilliseconds = 5_000
    /// The delay before retrying a checkpoint that readers blocked.
    package var checkpointPauseMilliseconds = 500
    /// The time for which a checkpoint waits for the writer to finish its current transaction.
    package var holdMilliseconds: Int32 = 1_000
    /// The time for which a statement waits for a lock that another connection holds.
    package var busyMilliseconds: Int32 = 10_000
    /// The delay before retrying a transaction that found the disk full.
    package var retryMilliseconds = 1_000

    /// The number of pages that are copied into a snapshot in one step.
    package var snapshotCopyStepPages: Int32 = 64
    /// The rate limit for writing a snapshot, which keeps it from delaying syncs of the Raft log.
    package var snapshotCopyBytesPerSecond = 64 << 20
    /// The number of bytes that are written to a snapshot between two syncs.
    package var snapshotCopySyncBytes = 512 << 10
    /// The free disk space that must remain after a snapshot is written, mainly for the Raft log.
    package var snapshotCopyReserveBytes = 64 << 20

    /// The rate limit for the scrubber's reads.
    package var scrubBytesPerSecond = 8 << 20
    /// The scrubber's pause between two passes over the database.
    package var scrubPauseMilliseconds = 5_000

    /// The maximum number of pages in the database, with which tests simulate a full disk; 0 means no limit.
    package var pagesMax = 0

    package init() {}
}
