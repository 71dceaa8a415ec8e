import Ledger

/// The write batch that is being filled.
///
/// It holds the appended journal rows, and only the keys of changed rows, whose newest values are in the caches.
struct OpenWriteBatch {
    let number: UInt64
    var journal = JournalArena()
    /// The keys of the changed items, each listed once in the order of its first write.
    var items: [ItemKey] = []
    var locations: [LocationKey] = []
    /// The changed levels that may already have a row in the `level` table.
    var levels: [LevelKey] = []
    var reservations: [UInt64] = []
    var documents: [UInt64] = []
    var offers: [LevelKey] = []
    var storeRecords: [StoreRecordKey] = []
    /// The total payload size of the batch's quarantined facts, the only store records that can be large.
    var storeRecordBytes = 0
    var orders: [OrderChange] = []
    var orderNumbers: [Reference: [OrderNumbers.Entry]] = [:]
    /// The last journal row from before feature version 9, if this batch has the first entry of that version.
    var lastOldRow: UInt64?
    var identities: [IdentityEntry] = []
    var indexEntries: [JournalIndexEntry] = []
    /// The changed levels that may not have a row in the `level` table yet.
    var newLevels: [LevelKey] = []
    /// The offers among `offers` that SQLite may not have yet.
    var newOffers: [LevelKey] = []

    /// The batch's current size; the byte count is exact for the journal and estimated for the other tables.
    var size: WriteBatchSize {
        var size = WriteBatchSize()
        size.entries = journal.rows.count
        size.rows =
            items.count + locations.count + levels.count + newLevels.count
            + reservations.count + documents.count + offers.count + storeRecords.count
            + orders.count + orderNumbers.count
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
