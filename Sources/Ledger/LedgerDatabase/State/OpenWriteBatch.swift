import Ledger

/// The write batch that is being filled.
///
/// It holds the appended journal rows, and only the keys of changed rows, whose newest values are in the caches.
struct OpenWriteBatch {
    let number: UInt64
    var journal = JournalArena()
    /// Each key once, in the order of its first write.
    var items: [ItemKey] = []
    var locations: [LocationKey] = []
    /// Levels that have rows of their own.
    var levels: [LevelKey] = []
    var reservations: [UInt64] = []
    var documents: [UInt64] = []
    var offers: [LevelKey] = []
    var storeRecords: [StoreRecordKey] = []
    /// What those take that are not small.
    var storeRecordBytes = 0
    var identities: [IdentityEntry] = []
    var indexEntries: [JournalIndexEntry] = []
    /// Levels that SQLite may not have yet.
    var newLevels: [LevelKey] = []
    /// The offers among `offers` that SQLite may not have yet.
    var newOffers: [LevelKey] = []

    /// What it would cost to write it now; the bytes are of the journal, and a guess for the rest.
    var size: WriteBatchSize {
        var size = WriteBatchSize()
        size.entries = journal.rows.count
        size.rows =
            items.count + locations.count + levels.count + newLevels.count
            + reservations.count + documents.count + offers.count + storeRecords.count
        size.bytes =
            journal.bytes.count + size.rows * 96 + storeRecordBytes
            + identities.count * (IdentityLeaf.entryBytes + JournalIndexBlock.entryBytes)
            + indexEntries.count * JournalIndexBlock.entryBytes
        return size
    }
}

/// A write batch that the writer has received but not yet committed, and that reads must still consult.
struct SealedWriteBatch {
    let batch: WriteBatch
    let newLevels: [LevelKey]
    let newOffers: [LevelKey]
    let size: WriteBatchSize
}
