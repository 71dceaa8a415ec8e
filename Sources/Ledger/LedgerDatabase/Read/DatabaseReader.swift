package import Ledger
package import SQLiteSupport

/// Reads committed rows on a connection of its own, from one thread at a time.
///
/// Each method sees one consistent state, and `snapshot` lets several calls see the same state.
package final class DatabaseReader {
    package let connection: Connection
    package let rows: RowReader
    package let hasher: IdentityHasher
    package let limits: DatabaseLimits
    package let archive: VolumeArchive
    var openVolume: VolumeFile?
    package let itemEdits: ItemEdits
    /// The in-memory index that searches build on first use; its type belongs to the module above this one.
    package var searchIndex: AnyObject?
    /// The creating rows of the transfers that lists have found closed, which never open again.
    package var closedTransfers: Set<UInt64> = []
    private let pending: LevelOverlay
    /// Whether the level overlay has not been refreshed yet in the current read transaction.
    private var isOverlayStale = true
    private var index: JournalIndex?
    private var skus: [ItemKey: SKU] = [:]
    private var locationIDs: [LocationKey: LocationID] = [:]
    /// The maximum number of cached SKUs, and also of cached location ids.
    private static let namesMax = 16_384

    init(_ connection: Connection, to file: DatabaseFile) throws(DatabaseError) {
        limits = file.limits
        archive = file.archive
        itemEdits = file.itemEdits
        self.connection = connection
        rows = try RowReader(connection)
        pending = try LevelOverlay(connection)
        hasher = IdentityHasher(bits: limits.identityHashBits)
    }

    /// Runs `body` in one read transaction, so that all its reads see the same position while the writer continues.
    ///
    /// Keep `body` short, because the write-ahead log can't be reset in the meantime.
    package func snapshot<R>(
        _ body: (DatabaseReader) throws(DatabaseError) -> R
    ) throws(DatabaseError) -> R {
        if !connection.isInTransaction { isOverlayStale = true }
        // Close the volume, because a deleted file's space is freed only when nobody has it open.
        defer { openVolume = nil }
        return try connection.snapshot { () throws(DatabaseError) in try body(self) }
    }

    /// Begins a read transaction that lasts until `unpin`, and returns the header that it sees.
    ///
    /// A reader that is pinned while a boundary entry's commit is being reported sees exactly that position. It may
    /// then be handed to another thread.
    package func pin() throws(DatabaseError) -> DatabaseHeader {
        try connection.execute("BEGIN")
        isOverlayStale = true
        // SQLite takes its snapshot at the first read, not at BEGIN.
        return try DatabaseHeader.read(connection)
    }

    /// Ends the read transaction that `pin` began.
    package func unpin() throws(DatabaseError) {
        try connection.execute("COMMIT")
    }

    /// Reads the header, which holds the log position that the database has reached.
    package func header() throws(DatabaseError) -> DatabaseHeader {
        try DatabaseHeader.read(connection)
    }

    /// Returns the level changes that are not in the `level` table yet.
    /// - Precondition: A read transaction is open, so that the overlay and the table are at the same position.
    package func overlay() throws(DatabaseError) -> LevelOverlay {
        precondition(connection.isInTransaction, "levels must be read within a read transaction")
        if isOverlayStale { try pending.refresh() }
        isOverlayStale = false
        return pending
    }

    /// Returns the journal index, which is created on first use because most readers don't need it.
    func journalIndex() throws(DatabaseError) -> JournalIndex {
        if let index { return index }
        let made = try JournalIndex(connection)
        index = made
        return made
    }

    /// Returns an item's first SKU, which is cached because it never changes.
    package func firstSKU(_ key: ItemKey) throws(DatabaseError) -> SKU? {
        if let sku = skus[key] { return sku }
        guard let sku = try rows.laterFields.firstSKU(key) else { return nil }
        if skus.count >= Self.namesMax { skus = [:] }
        skus[key] = sku
        return sku
    }

    /// Returns a location's id, which is cached because it never changes.
    package func locationID(_ key: LocationKey) throws(DatabaseError) -> LocationID? {
        if let id = locationIDs[key] { return id }
        guard let id = try rows.location(key)?.id else { return nil }
        if locationIDs.count >= Self.namesMax { locationIDs = [:] }
        locationIDs[key] = id
        return id
    }

    package func itemKey(_ sku: SKU) throws(DatabaseError) -> ItemKey? { try rows.itemKey(sku) }

    package func item(_ key: ItemKey) throws(DatabaseError) -> Item? { try rows.item(key) }

    package func item(_ sku: SKU) throws(DatabaseError) -> (key: ItemKey, item: Item)? {
        guard let key = try rows.itemKey(sku), let item = try rows.item(key) else { return nil }
        return (key, item)
    }

    package func locationKey(_ id: LocationID) throws(DatabaseError) -> LocationKey? {
        try rows.locationKey(id)
    }

    package func journalRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow? {
        try rows.journalRow(sequence)
    }

    package func offer(_ key: LevelKey) throws(DatabaseError) -> Offer? { try rows.offer(key) }

    /// Prepares a statement that is not cached.
    package func prepare(_ sql: String) throws(DatabaseError) -> Statement {
        try connection.prepare(sql)
    }

    package func location(_ key: LocationKey) throws(DatabaseError) -> Location? {
        try rows.location(key)
    }

    package func location(
        _ id: LocationID
    ) throws(DatabaseError) -> (key: LocationKey, location: Location)? {
        guard let key = try rows.locationKey(id), let location = try rows.location(key)
        else { return nil }
        return (key, location)
    }

    /// Returns a stock level including its pending changes; it is all zeros if it was never written.
    package func level(_ key: LevelKey) throws(DatabaseError) -> StockLevel {
        try snapshot { (reader) throws(DatabaseError) in
            if let newest = try reader.overlay().newest(key) { return newest }
            return try rows.level(key) ?? StockLevel()
        }
    }

    /// Returns all levels of an item including their pending changes, sorted by key.
    package func levels(
        ofItem item: ItemKey
    ) throws(DatabaseError) -> [(key: LevelKey, level: StockLevel)] {
        try snapshot { (reader) throws(DatabaseError) in
            let overlay = try reader.overlay()
            var levels = try rows.levels(ofItem: item)
            for index in levels.indices {
                if let newest = overlay.newest(levels[index].key) { levels[index].level = newest }
            }
            return levels
        }
    }

    /// Returns up to `limit` items with keys after `key`, in key order.
    package func items(
        after key: ItemKey,
        limit: Int
    ) throws(DatabaseError) -> [(key: ItemKey, item: Item)] {
        let statement = try connection.prepare(
            "SELECT \(ItemColumns.names), key FROM item WHERE key > ?1 ORDER BY key LIMIT ?2"
        )
        return try statement.bind(values: key.rawValue, limit).all { row throws(DatabaseError) in
            (row.itemKey(6), try rows.item(row.itemKey(6), in: row))
        }
    }

    package func locations() throws(DatabaseError) -> [(key: LocationKey, location: Location)] {
        let statement = try connection.prepare(
            "SELECT \(LocationColumns.names), key FROM location ORDER BY key"
        )
        return try statement.all { row throws(DatabaseError) in
            (row.locationKey(7), try LocationColumns.location(row, rows.locationFields))
        }
    }

    /// Returns up to `limit` journal rows in `range`, in order, stopping after a row for which `isLast` is true.
    package func journal(
        _ range: ClosedRange<UInt64>,
        limit: Int,
        until isLast: (JournalRow) -> Bool = { _ in false }
    ) throws(DatabaseError) -> [JournalRow] {
        let statement = try connection.prepare(
            """
            SELECT sequence, body FROM journal WHERE sequence BETWEEN ?1 AND ?2
            ORDER BY sequence LIMIT ?3
            """
        )
        statement.bind(1, min(range.lowerBound, UInt64(Int64.max)))
        statement.bind(2, min(range.upperBound, UInt64(Int64.max)))
        statement.bind(3, Int64(limit))
        var found: [JournalRow] = []
        while try statement.step() {
            let sequence = statement.unsigned(0)
            let row = try statement.journalRow(sequence, in: 1)
            found.append(row)
            if isLast(row) { break }
        }
        return found
    }

    /// Computes the digest of the whole ledger in one read transaction.
    ///
    /// This is slow, so it polls `isCancelled` and throws `.cancelled` when that returns true.
    package func digest(
        isCancelled: @escaping () -> Bool = { false }
    ) throws(DatabaseError) -> LedgerDigest {
        try snapshot { (reader) throws(DatabaseError) in
            try reader.walk(isCancelled: isCancelled).digest()
        }
    }

    /// Passes every row of the ledger to the visitor, in one read transaction.
    package func visit(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        try snapshot { (reader) throws(DatabaseError) in
            try reader.walk { false }.visit(&visitor)
        }
    }

    private func walk(isCancelled: @escaping () -> Bool) throws(DatabaseError) -> LedgerWalk {
        try LedgerWalk(connection, rows, overlay(), isCancelled: isCancelled)
    }
}
