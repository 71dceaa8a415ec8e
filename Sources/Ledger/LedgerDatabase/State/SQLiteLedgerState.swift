package import Ledger
package import SQLiteSupport

/// The ledger in SQLite, as a unit of work with write-behind.
///
/// A row is read once, changed in memory, and each row that changed is written once, with the
/// write batch that `seal` closes. Whoever owns the state hands write batches to a `TransactionWriter`
/// in order, and reports what was committed.
///
/// A value confined to one thread: it holds a connection to the database of its own. Copying it
/// would share that connection, so it is kept in one place and passed `inout`.
///
/// Where the newest of a row is (see ``RowCache`` for why no read goes back to an older one):
/// ```
///                     written by this or a sealed write batch      else
/// item, location,     the cache, pinned until committed           the cache, or SQLite
/// reservation,
/// store record
/// level               the cache, pinned until its own row is      the cache, or SQLite
///                     brought up to date and committed
/// journal row         the write batch's arena, by sequence         SQLite
/// identity            pending, or a sealed write batch's slice     pending, or SQLite's index
/// open hold           memory, all of them                         memory
/// ```
package struct SQLiteLedgerState: LedgerState {
    package typealias Failure = DatabaseError

    package var header: LedgerHeader

    let limits: DatabaseLimits
    let reader: RowReader
    let identityIndex: IdentityIndex
    let hasher: IdentityHasher

    var itemKeys: RowCache<SKU, ItemKey>
    var holders: RowCache<ItemCode, ItemKey>
    var items: RowCache<ItemKey, Item>
    var itemStates = StateBytes()
    var locationKeys: RowCache<LocationID, LocationKey>
    var locations: RowCache<LocationKey, Location>
    var locationStates = StateBytes()
    var levels: RowCache<LevelKey, StockLevel>
    var reservations: RowCache<UInt64, CachedReservation>

    /// Keys of the reservations that were read or changed since the last seal.
    var keysInUse: [ReservationID: UInt64] = [:]
    /// The reservation that was just created, until the journal row that carries it is appended.
    var created: CreatedReservation?
    var documents: RowCache<UInt64, CachedDocument>
    /// Keys of the sales and transfers that were read or changed since the last seal.
    var documentsInUse: [Document.Name: UInt64] = [:]
    /// Nil: there is no offer.
    var offers: RowCache<LevelKey, Offer?>
    /// Nil: there is none, or none any more.
    var storeRecords: RowCache<StoreRecordKey, StoreRecord?>
    /// The records of facts, apart: they would drive out all others.
    var factLinks: RowCache<StoreRecordKey, StoreRecord?>
    /// Where lines may be placed, in the order in which it is tried.
    var online: [OnlineLocation]
    var stockOuts: RowCache<ItemKey, StockOuts>
    var answers: AnswerRetention
    var holds: OpenHolds
    var filter: IdentityFilter
    var pending: PendingIdentities
    /// Rows that have left the database, as of the last seal.
    var cutRows: UInt64
    /// The last row of `identity_pending`.
    var pendingRow: UInt64
    var pendingLevels = PendingLevels()
    /// The last row of `level_pending`.
    var lastLevelNumber: UInt64
    /// Levels that SQLite may not have yet, by item.
    var newLevels: [ItemKey: [LevelKey]] = [:]
    /// Offers that SQLite may not have yet, by item.
    var newOffers: [ItemKey: [LevelKey]] = [:]

    var prefetches = Prefetches()

    var open: OpenWriteBatch
    /// The journal's index; made at its first use, which is rare.
    var journalIndex: JournalIndex?
    var searchedLevels: [LevelKey: SearchedPromises] = [:]
    /// In order, the oldest first.
    var sealed: [SealedWriteBatch] = []
    var backlogSize = WriteBatchSize()

    /// A reservation in memory.
    struct CachedReservation {
        var reservation: Reservation
        /// The journal row that carries it as it is; nil when none does.
        var carrier: UInt64?
        /// That row's time.
        var carriedAt: LogTime?
    }

    struct CreatedReservation {
        var reservation: Reservation
        var key: UInt64
    }

    /// What was found on disk at start.
    init(loading loaded: LoadedState, limits: DatabaseLimits) {
        header = loaded.header.ledger
        self.limits = limits
        reader = loaded.reader
        identityIndex = loaded.identityIndex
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
        online = loaded.online
        stockOuts = RowCache(countMax: limits.itemsMax)
        answers = AnswerRetention(forgottenRows: loaded.forgottenRows)
        holds = loaded.holds
        filter = loaded.filter
        pending = loaded.pending
        cutRows = loaded.cutRows
        pendingRow = loaded.lastPendingRow
        lastLevelNumber = loaded.changedLevels.last?.number ?? 0
        open = OpenWriteBatch(number: 1)
        for (number, row) in loaded.changedLevels {
            let written = levels.write(
                row.level,
                for: row.key,
                batch: 0,
                pinning: PendingLevels.pin
            )
            if case .first = written { pendingLevels.insert(row.key, number: number) }
        }
    }

    // MARK: Reads

    /// Until `endReads`, rows are read in one transaction: beginning and ending one costs as much as a read.
    ///
    /// It must be ended soon: the write-ahead log can't begin anew meanwhile.
    package mutating func beginReads() throws(DatabaseError) { try reader.beginReads() }

    /// Ends what `beginReads` began.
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
            // The row that has made it carries it, so nothing else is kept of it.
            created = nil
        } else if let reservation = row.reservation {
            carry(reservation, row.sequence, row.logTime)
        }
    }

    package mutating func rememberedAnswer(
        _ id: RequestID
    ) throws(DatabaseError) -> RememberedAnswer? {
        let hash = hasher.hash(id)
        guard filter.mayContain(hash) else { return nil }
        for sequence in waitingSequences(hash) {
            if let answer = try answer(to: id, at: sequence) { return answer }
        }
        for sequence in try storedSequences(hash) {
            if let answer = try answer(to: id, at: sequence) { return answer }
        }
        return nil
    }

    private func answer(
        to id: RequestID,
        at sequence: UInt64
    ) throws(DatabaseError) -> RememberedAnswer? {
        guard let row = try journalRow(sequence),
            case .request(id, let digest, _, let outcome) = row.cause
        else { return nil }
        return RememberedAnswer(
            digest: digest,
            answer: Answer(position: row.position, logTime: row.logTime, outcome: outcome)
        )
    }

    /// The row with a sequence, wherever it is.
    func journalRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow? {
        guard let arena = arena(of: sequence) else { return try reader.journalRow(sequence) }
        return try arena.row(sequence)
    }

    /// The write batch in memory that has appended a row, if it is not committed yet.
    func arena(of sequence: UInt64) -> JournalArena? {
        if open.journal.sequences.contains(sequence) { return open.journal }
        for sealed in sealed.reversed()
        where sealed.batch.journal.sequences.contains(sequence) {
            return sealed.batch.journal
        }
        return nil
    }

    // MARK: Identities

    /// Remembers that an identifier was seen.
    mutating func note(_ hash: UInt64, _ sequence: UInt64) {
        let entry = IdentityEntry(hash: hash, sequence: sequence)
        filter.insert(hash)
        pending.insert(entry)
        open.identities.append(entry)
    }

    /// Sequences under a hash that are not in the index on disk yet, the newest first.
    func waitingSequences(_ hash: UInt64) -> [UInt64] {
        var sequences: [UInt64] = []
        pending.find(hash, into: &sequences)
        for sealed in sealed {
            guard let slice = sealed.batch.merge else { continue }
            PendingIdentities.find(hash, in: slice, into: &sequences)
        }
        return sequences.sorted(by: >)
    }

    /// Sequences under a hash in the index on disk, the newest first.
    ///
    /// All under a hash wait in one
    /// bin, which is merged whole: these are older than the ones that still wait.
    func storedSequences(_ hash: UInt64) throws(DatabaseError) -> [UInt64] {
        var sequences: [UInt64] = []
        try identityIndex.find(hash, into: &sequences)
        return sequences.reversed()
    }
}
