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
    private let pending: LevelOverlay
    /// No level was read yet in the read transaction under way.
    private var isOverlayStale = true
    private var index: JournalIndex?
    private var skus: [ItemKey: SKU] = [:]
    private var locationIDs: [LocationKey: LocationID] = [:]
    /// Names that are kept, of each kind.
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

    /// Runs `body` within one read transaction: whatever it reads is as of one position, while the
    /// writer goes on.
    ///
    /// Keep it short: the write-ahead log can't be emptied meanwhile.
    package func snapshot<R>(
        _ body: (DatabaseReader) throws(DatabaseError) -> R
    ) throws(DatabaseError) -> R {
        if !connection.isInTransaction { isOverlayStale = true }
        // A volume that is dropped frees its room only once nobody has it open.
        defer { openVolume = nil }
        return try connection.snapshot { () throws(DatabaseError) in try body(self) }
    }

    /// Begins a read transaction that lasts until `unpin`: whatever is read is as of now.
    ///
    /// A reader that is pinned while a boundary's commit is reported sees exactly the boundary. It
    /// may then be used on another thread, by one at a time.
    package func pin() throws(DatabaseError) -> DatabaseHeader {
        try connection.execute("BEGIN")
        isOverlayStale = true
        // The snapshot is taken by the first read, not by BEGIN.
        return try DatabaseHeader.read(connection)
    }

    /// Ends what `pin` began.
    package func unpin() throws(DatabaseError) {
        try connection.execute("COMMIT")
    }

    /// The position that all rows are at, and what goes with it.
    package func header() throws(DatabaseError) -> DatabaseHeader {
        try DatabaseHeader.read(connection)
    }

    /// What the levels' own rows lack.
    ///
    /// - Precondition: a read transaction is under way, or the two could be as of different positions.
    package func overlay() throws(DatabaseError) -> LevelOverlay {
        precondition(connection.isInTransaction, "levels are read within a snapshot")
        if isOverlayStale { try pending.refresh() }
        isOverlayStale = false
        return pending
    }

    /// The journal's index; made at its first use, since most readers need none.
    func journalIndex() throws(DatabaseError) -> JournalIndex {
        if let index { return index }
        let made = try JournalIndex(connection)
        index = made
        return made
    }

    /// The SKU of an item: it never changes, so it may be remembered.
    package func sku(_ key: ItemKey) throws(DatabaseError) -> SKU? {
        if let sku = skus[key] { return sku }
        guard let sku = try rows.sku(key) else { return nil }
        if skus.count >= Self.namesMax { skus = [:] }
        skus[key] = sku
        return sku
    }

    /// The id of a location, which never changes either.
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

    /// Where the newest state of a reservation that changed is.
    package func reservationSource(_ key: UInt64) throws(DatabaseError) -> ReservationSource? {
        try rows.reservation(key)
    }

    /// The journal row that carries the newest state of a changed sale or transfer.
    package func documentCarrier(_ key: UInt64) throws(DatabaseError) -> UInt64? {
        try rows.documentCarrier(key)
    }

    /// What is different about an item at a location.
    package func offer(_ key: LevelKey) throws(DatabaseError) -> Offer? { try rows.offer(key) }

    /// A statement for one use.
    package func prepare(_ sql: String) throws(DatabaseError) -> Statement {
        try connection.prepare(sql)
    }

    package func location(_ key: LocationKey) throws(DatabaseError) -> Location? {
        try rows.location(key)
    }

    /// A location with its key, by id.
    package func location(
        _ id: LocationID
    ) throws(DatabaseError) -> (key: LocationKey, location: Location)? {
        guard let key = try rows.locationKey(id), let location = try rows.location(key)
        else { return nil }
        return (key, location)
    }

    /// One level; all zeros when it was never written.
    package func level(_ key: LevelKey) throws(DatabaseError) -> StockLevel {
        try snapshot { (reader) throws(DatabaseError) in
            if let newest = try reader.overlay().newest(key) { return newest }
            return try rows.level(key) ?? StockLevel()
        }
    }

    /// All levels of an item, by key.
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

    /// Up to `limit` items with keys after `key`, in order.
    package func items(
        after key: ItemKey,
        limit: Int
    ) throws(DatabaseError) -> [(key: ItemKey, item: Item)] {
        let statement = try connection.prepare(
            "SELECT \(ItemColumns.names), key FROM item WHERE key > ?1 ORDER BY key LIMIT ?2"
        )
        statement.bind(1, key.rawValue)
        statement.bind(2, Int64(limit))
        var items: [(key: ItemKey, item: Item)] = []
        while try statement.step() {
            let key = ItemKey(UInt32(truncatingIfNeeded: statement.integer(6)))
            items.append(
                (key, try rows.item(key, in: statement))
            )
        }
        return items
    }

    package func locations() throws(DatabaseError) -> [(key: LocationKey, location: Location)] {
        let statement = try connection.prepare(
            "SELECT \(LocationColumns.names), key FROM location ORDER BY key"
        )
        var locations: [(key: LocationKey, location: Location)] = []
        while try statement.step() {
            locations.append(
                (
                    LocationKey(UInt32(truncatingIfNeeded: statement.integer(7))),
                    try LocationColumns.location(statement, rows.locationFields)
                )
            )
        }
        return locations
    }

    /// Up to `limit` journal rows with sequences in `range`, in order.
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

    /// The digest of everything, within one read transaction.
    ///
    /// It takes long, and throws `.cancelled` soon after `isCancelled` says so.
    package func digest(
        isCancelled: @escaping () -> Bool = { false }
    ) throws(DatabaseError) -> LedgerDigest {
        try snapshot { (reader) throws(DatabaseError) in
            try reader.walk(isCancelled: isCancelled).digest()
        }
    }

    /// Shows every row to a visitor, as of one position.
    package func visit(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        try snapshot { (reader) throws(DatabaseError) in
            try reader.walk { false }.visit(&visitor)
        }
    }

    private func walk(isCancelled: @escaping () -> Bool) throws(DatabaseError) -> LedgerWalk {
        try LedgerWalk(connection, rows, overlay(), isCancelled: isCancelled)
    }
}
