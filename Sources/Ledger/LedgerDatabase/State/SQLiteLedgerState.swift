package import Ledger
package import SQLiteSupport

/// The ledger's state in SQLite, behind a write-back cache.
///
/// Rows are read once and changed in memory, and `seal` collects the changed rows into a write batch. The owner must
/// pass write batches to a `TransactionWriter` in order, and report their commits.
/// The state has its own database connection and is confined to one thread. A copy would share that connection, so keep
/// one value and pass it `inout`.
///
/// The newest version of each kind of row is found as follows (``RowCache`` explains why reads are never outdated):
/// ```
///                     changed by an uncommitted write batch       otherwise
/// item, location,     the cache, pinned until committed           the cache, or SQLite
/// reservation,
/// store record
/// level               the cache, pinned until its row in          the cache, or SQLite
///                     `level` is updated and committed
/// journal row         the write batch's arena                     SQLite
/// identity entry      pending, or a sealed write batch's slice    pending, or SQLite's index
/// open hold           memory                                      memory
/// ```
package struct SQLiteLedgerState: LedgerState {
    package typealias Failure = DatabaseError

    package var header: LedgerHeader

    let limits: DatabaseLimits
    let reader: RowReader
    let identityIndex: IdentityIndex
    let indexedRequests: IndexedRequests
    let orderNumbers: OrderNumbers
    let hasher: IdentityHasher

    var itemKeys: RowCache<SKU, ItemKey>
    var holders: RowCache<ItemCode, ItemKey>
    var items: RowCache<ItemKey, Item>
    var itemStates = StateBytes()
    /// The measures of all items that are not sold by the piece, as of the last applied entry.
    package internal(set) var measures: Measures
    package internal(set) var renames = Renames()
    var locationKeys: RowCache<LocationID, LocationKey>
    var locations: RowCache<LocationKey, Location>
    var locationStates = StateBytes()
    var levels: RowCache<LevelKey, StockLevel>
    var reservations: RowCache<UInt64, CachedReservation>

    /// The keys of the reservations that were read or changed since the last seal.
    var keysInUse: [ReservationID: UInt64] = [:]
    /// The reservation that was just created, until the journal row that contains it is appended.
    var created: CreatedReservation?
    var documents: RowCache<UInt64, CachedDocument>
    /// The keys of the sales and transfers that were read or changed since the last seal.
    var documentsInUse: [Document.Name: UInt64] = [:]
    /// The open documents that were written since the start, and with `hasStoredDocuments` also the older ones.
    var knownDocuments = OpenDocuments()
    var hasStoredDocuments = false
    /// The cache of offers, in which nil records that an offer doesn't exist.
    var offers: RowCache<LevelKey, Offer?>
    /// The cache of store records, in which nil records that one doesn't exist or was deleted.
    var storeRecords: RowCache<StoreRecordKey, StoreRecord?>
    /// A separate cache for the hashes of facts, which would otherwise evict all other store records.
    var factLinks: RowCache<StoreRecordKey, StoreRecord?>
    /// The ACTIVE locations that sell online, in the order in which they are tried for an order.
    var online: [OnlineLocation]
    var stockOuts: RowCache<ItemKey, StockOuts>
    /// The last journal row whose request the identity index no longer had at the last seal.
    var forgottenRows: UInt64
    var holds: OpenHolds
    var filter: IdentityFilter
    var pending: PendingIdentities
    /// The last journal row that had been archived out of the database at the last seal.
    var cutRows: UInt64
    /// The last journal row from before feature version 9, or nil while the ledger is below that version.
    var lastOldRow: UInt64?
    /// The number of the last row of `identity_pending`.
    var pendingRow: UInt64
    var pendingLevels = PendingLevels()
    /// The number of the last row of `level_pending`.
    var lastLevelNumber: UInt64 = 0
    /// The keys of the new levels that SQLite may not have yet, by item.
    var newLevels: [ItemKey: [LevelKey]] = [:]
    /// The keys of the new offers that SQLite may not have yet, by item.
    var newOffers: [ItemKey: [LevelKey]] = [:]

    var prefetches = Prefetches()

    var open: OpenWriteBatch
    /// The journal index, which is created on first use because the rules rarely need it.
    var journalIndex: JournalIndex?
    var searchedLevels: [LevelKey: SearchedPromises] = [:]
    /// The write batches that are sealed but not committed yet, oldest first.
    var sealed: [SealedWriteBatch] = []
    var backlogSize = WriteBatchSize()

    struct CachedReservation {
        var reservation: Reservation
        /// The journal row that contains the reservation's current state, or nil if no row does.
        var carrier: UInt64?
        /// The log time of the `carrier` row.
        var carriedAt: LogTime?
    }

    struct CreatedReservation {
        var reservation: Reservation
        var key: UInt64
    }

    /// Creates the state, and reads the data that it needs in memory from the start in one transaction.
    init(_ connection: Connection, limits: DatabaseLimits) throws(DatabaseError) {
        let reader = try RowReader(connection)
        self.reader = reader
        self.limits = limits
        identityIndex = try IdentityIndex(connection)
        indexedRequests = try IndexedRequests(connection)
        orderNumbers = try OrderNumbers(connection)
        hasher = IdentityHasher(bits: limits.identityHashBits)
        holders = RowCache(countMax: limits.itemsMax)
        itemKeys = RowCache(countMax: limits.itemKeysMax)
        items = RowCache(countMax: limits.itemsMax)
        locationKeys = RowCache(countMax: limits.locationsMax)
        locations = RowCache(countMax: limits.locationsMax)
        levels = RowCache(countMax: limits.levelsMax)
        reservations = RowCache(countMax: limits.reservationsMax)
        documents = RowCache(countMax: limits.reservationsMax)
        offers = RowCache(countMax: limits.itemsMax)
        storeRecords = RowCache(countMax: limits.storeRecordsMax)
        factLinks = RowCache(countMax: limits.factLinksMax)
        stockOuts = RowCache(countMax: limits.itemsMax)
        open = OpenWriteBatch(number: 1)

        try reader.beginReads()
        defer { reader.endReads() }
        header = try DatabaseHeader.read(connection).ledger
        cutRows = try reader.cut().sequence
        forgottenRows = try indexedRequests.forgottenRows()
        // A journal row adds at most two identity entries: one for its request and one for its document.
        let live = 2 * Int(header.journalSequence - cutRows)
        // An archived row keeps only the entry for its request.
        let archived = Int(cutRows - min(cutRows, forgottenRows))
        (filter, pending, pendingRow) = try identityIndex.load(
            expected: live + archived,
            filterBytesMax: limits.filterBytesMax
        )
        online = try reader.onlineLocations()
        measures = try reader.laterFields.measures()
        lastOldRow = try reader.oldRows()?.last
        holds = try reader.openHolds()
        for key in try reader.laterFields.renamedItems() {
            guard let item = try reader.item(key) else { continue }
            renames.note(item)
            measures.note(item)
        }
        try loadPendingLevels()
    }

    // MARK: Reads

    /// Makes all reads until `endReads` share one transaction, because each transaction costs as much as a read.
    ///
    /// End it soon, because the write-ahead log can't be reset in the meantime.
    package mutating func beginReads() throws(DatabaseError) { try reader.beginReads() }

    /// Ends the read transaction that `beginReads` started.
    package mutating func endReads() { reader.endReads() }

    // MARK: Journal

    package mutating func append(_ row: JournalRow) throws(DatabaseError) {
        open.journal.append(row)
        try index(row)
        forgetSearches(outdatedBy: row)
        if case .request(let id, _, _, _) = row.cause {
            note(hasher.hash(id), row.sequence)
        }
        if let id = row.saleID { note(hasher.hash(id), row.sequence) }
        if row.kind == .createTransfer, let transfer = row.transfer {
            note(hasher.hash(transfer.id), row.sequence)
        }
        if row.kind == .reserve, created?.key == row.sequence {
            // The journal row that created the reservation contains it, so nothing else needs to be stored.
            created = nil
        } else if let reservation = row.reservation {
            // The list of closed orders reads the `reservation` table, so one that is booked as cancelled needs a row.
            if row.kind == .bookPaidOrder, !reservation.isOpen { settleCreated() }
            carry(reservation, row.sequence, row.logTime)
            note(reservation, in: row.sequence)
            noteOrderNumber(in: row)
        }
    }

    /// Returns a journal row from an uncommitted write batch or from SQLite.
    package func journalRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow? {
        guard let arena = arena(of: sequence) else { return try reader.journalRow(sequence) }
        return try arena.row(sequence)
    }

    /// Returns the arena of the uncommitted write batch that contains a journal row, if there is one.
    func arena(of sequence: UInt64) -> JournalArena? {
        if open.journal.sequences.contains(sequence) { return open.journal }
        for sealed in sealed.reversed()
        where sealed.batch.journal.sequences.contains(sequence) {
            return sealed.batch.journal
        }
        return nil
    }

    // MARK: Identities

    /// Adds an identifier's hash and its journal row to the identity index.
    mutating func note(_ hash: UInt64, _ sequence: UInt64) {
        let entry = IdentityEntry(hash: hash, sequence: sequence)
        filter.insert(hash)
        pending.insert(entry)
        open.identities.append(entry)
    }

    /// Returns the journal rows under `hash` that are not merged into the identity index on disk yet, newest first.
    func waitingSequences(_ hash: UInt64) -> [UInt64] {
        var sequences: [UInt64] = []
        pending.find(hash, into: &sequences)
        for sealed in sealed {
            guard let slice = sealed.batch.merge else { continue }
            PendingIdentities.find(hash, in: slice, into: &sequences)
        }
        return sequences.sorted(by: >)
    }

    /// Returns the journal rows under `hash` in the identity index on disk, newest first.
    ///
    /// They are older than any pending rows under that hash, because a hash's entries share a bin, which is merged
    /// whole.
    func storedSequences(_ hash: UInt64) throws(DatabaseError) -> [UInt64] {
        try identityIndex.find(hash).reversed()
    }
}
