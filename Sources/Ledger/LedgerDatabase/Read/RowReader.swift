package import Ledger
package import SQLiteSupport

/// Reads single rows on one connection, with cached prepared statements.
///
/// Outside a read transaction, each read sees everything that was committed before it began.
package final class RowReader {
    let connection: Connection
    package let laterFields: LaterFields
    package let locationFields: LocationFields
    package let volumes: VolumeTables
    let recipients: RecipientTables
    private let begin: Statement
    private let end: Statement
    private let itemKeyBySKU: Statement
    private let itemByKey: Statement
    private let skuByKey: Statement
    private let itemStateByKey: Statement
    private let attributesByItem: Statement
    private let locationKeyByID: Statement
    private let locationByKey: Statement
    private let levelByKey: Statement
    private let levelsByItem: Statement
    private let levelKeysByItem: Statement
    private let stockedByLocation: Statement
    private let journalBySequence: Statement
    private let pointBySequence: Statement
    private let reservationByKey: Statement
    private let documentByKey: Statement
    private let offerByKey: Statement
    private let offersByItem: Statement
    private let storeRecordByKey: Statement
    private let kindBySequence: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        laterFields = try LaterFields(connection)
        locationFields = try LocationFields(connection)
        volumes = try VolumeTables(connection)
        recipients = try RecipientTables(connection)
        begin = try connection.prepare("BEGIN")
        end = try connection.prepare("ROLLBACK")
        itemKeyBySKU = try connection.prepare("SELECT key, state FROM item WHERE sku = ?1")
        itemByKey = try connection.prepare(
            "SELECT \(ItemColumns.names) FROM item WHERE key = ?1"
        )
        skuByKey = try connection.prepare("SELECT sku FROM item WHERE key = ?1")
        itemStateByKey = try connection.prepare("SELECT state FROM item WHERE key = ?1")
        attributesByItem = try connection.prepare(
            "SELECT name, value FROM item_attribute WHERE item = ?1 ORDER BY name"
        )
        locationKeyByID = try connection.prepare("SELECT key FROM location WHERE id = ?1")
        locationByKey = try connection.prepare(
            "SELECT \(LocationColumns.names) FROM location WHERE key = ?1"
        )
        levelByKey = try connection.prepare(
            "SELECT \(LevelColumns.names) FROM level WHERE key = ?1"
        )
        levelsByItem = try connection.prepare(
            "SELECT \(LevelColumns.names), key FROM level WHERE item = ?1 ORDER BY key"
        )
        levelKeysByItem = try connection.prepare("SELECT key FROM level WHERE item = ?1")
        stockedByLocation = try connection.prepare(
            """
            SELECT key FROM level WHERE key BETWEEN ?1 AND ?2 AND
                (on_hand <> 0 OR reserved <> 0 OR allotted <> 0 OR unavailable <> 0 OR incoming <> 0)
            ORDER BY key
            """
        )
        journalBySequence = try connection.prepare(
            "SELECT body FROM journal WHERE sequence = ?1"
        )
        pointBySequence = try connection.prepare(
            "SELECT position, log_time FROM journal WHERE sequence = ?1"
        )
        reservationByKey = try connection.prepare(
            "SELECT carrier, body FROM reservation WHERE key = ?1"
        )
        documentByKey = try connection.prepare("SELECT carrier FROM document WHERE key = ?1")
        offerByKey = try connection.prepare("SELECT body FROM offer WHERE key = ?1")
        offersByItem = try connection.prepare(
            "SELECT body, key FROM offer WHERE key & 4294967295 = ?1 ORDER BY key"
        )
        storeRecordByKey = try connection.prepare(
            "SELECT body FROM store_record WHERE \(StoreRecordColumns.isKey)"
        )
        kindBySequence = try connection.prepare("SELECT kind FROM journal WHERE sequence = ?1")
    }

    /// Makes all reads until `endReads` share one transaction, whose snapshot is taken at the first read.
    func beginReads() throws(DatabaseError) {
        endReads()
        try begin.run()
    }

    /// Ends the transaction of `beginReads`, if one is open; rolling back is safe because it wrote nothing.
    func endReads() {
        guard connection.isInTransaction else { return }
        try? end.run()
        precondition(!connection.isInTransaction, "rolling back must end the read transaction")
    }

    // MARK: Catalogue

    func itemKey(_ sku: SKU) throws(DatabaseError) -> ItemKey? {
        itemKeyBySKU.bind(1, sku.text)
        defer { itemKeyBySKU.reset() }
        guard try itemKeyBySKU.step() else { return nil }
        return ItemKey(UInt32(truncatingIfNeeded: itemKeyBySKU.integer(0)))
    }

    /// Reads an item's key and state in one query, because each line of a command needs both.
    func itemKeyAndState(
        _ sku: SKU
    ) throws(DatabaseError) -> (key: ItemKey, state: Item.State)? {
        itemKeyBySKU.bind(1, sku.text)
        defer { itemKeyBySKU.reset() }
        guard try itemKeyBySKU.step() else { return nil }
        let key = ItemKey(UInt32(truncatingIfNeeded: itemKeyBySKU.integer(0)))
        return (key, try Self.state(itemKeyBySKU.integer(1), of: key))
    }

    package func item(_ key: ItemKey) throws(DatabaseError) -> Item? {
        itemByKey.bind(1, key.rawValue)
        defer { itemByKey.reset() }
        guard try itemByKey.step() else { return nil }
        return try item(key, in: itemByKey)
    }

    /// Builds an item from the statement's current row, and loads its attributes and later fields.
    package func item(_ key: ItemKey, in row: Statement) throws(DatabaseError) -> Item {
        var item = try ItemColumns.item(row, attributes: try attributes(key))
        try laterFields.read(into: &item, key)
        return item
    }

    func itemState(_ key: ItemKey) throws(DatabaseError) -> Item.State? {
        itemStateByKey.bind(1, key.rawValue)
        defer { itemStateByKey.reset() }
        guard try itemStateByKey.step() else { return nil }
        return try Self.state(itemStateByKey.integer(0), of: key)
    }

    private static func state(
        _ number: Int64,
        of key: ItemKey
    ) throws(DatabaseError) -> Item.State {
        guard let state = UInt8(exactly: number).flatMap({ Item.State(rawValue: $0) }) else {
            throw DatabaseError(.corrupt, "the item with key \(key.rawValue) has state \(number)")
        }
        return state
    }

    package func sku(_ key: ItemKey) throws(DatabaseError) -> SKU? {
        skuByKey.bind(1, key.rawValue)
        defer { skuByKey.reset() }
        return try skuByKey.step() ? SKU(unchecked: skuByKey.text(0)) : nil
    }

    private func attributes(_ key: ItemKey) throws(DatabaseError) -> [Attribute] {
        attributesByItem.bind(1, key.rawValue)
        defer { attributesByItem.reset() }
        var attributes: [Attribute] = []
        while try attributesByItem.step() {
            attributes.append(
                Attribute(name: attributesByItem.text(0), value: attributesByItem.text(1))
            )
        }
        return attributes
    }

    func locationKey(_ id: LocationID) throws(DatabaseError) -> LocationKey? {
        locationKeyByID.bind(1, id.text)
        defer { locationKeyByID.reset() }
        guard try locationKeyByID.step() else { return nil }
        return LocationKey(UInt32(truncatingIfNeeded: locationKeyByID.integer(0)))
    }

    package func location(_ key: LocationKey) throws(DatabaseError) -> Location? {
        locationByKey.bind(1, key.rawValue)
        defer { locationByKey.reset() }
        guard try locationByKey.step() else { return nil }
        return try LocationColumns.location(locationByKey, locationFields)
    }

    // MARK: Levels

    package func level(_ key: LevelKey) throws(DatabaseError) -> StockLevel? {
        levelByKey.bind(1, key.rawValue)
        defer { levelByKey.reset() }
        guard try levelByKey.step() else { return nil }
        return LevelColumns.level(levelByKey)
    }

    func levels(ofItem item: ItemKey) throws(DatabaseError) -> [(key: LevelKey, level: StockLevel)]
    {
        levelsByItem.bind(1, item.rawValue)
        defer { levelsByItem.reset() }
        var levels: [(key: LevelKey, level: StockLevel)] = []
        while try levelsByItem.step() {
            levels.append(
                (
                    LevelKey(rawValue: levelsByItem.unsigned(LevelColumns.count)),
                    LevelColumns.level(levelsByItem)
                )
            )
        }
        return levels
    }

    /// Returns the keys of an item's levels, reading only the index.
    func levelKeys(ofItem item: ItemKey) throws(DatabaseError) -> [LevelKey] {
        levelKeysByItem.bind(1, item.rawValue)
        defer { levelKeysByItem.reset() }
        var keys: [LevelKey] = []
        while try levelKeysByItem.step() {
            keys.append(LevelKey(rawValue: levelKeysByItem.unsigned(0)))
        }
        return keys
    }

    /// Returns the first level at a location that has stock in the `level` table and satisfies `isTrue`.
    func firstStocked(
        at location: LocationKey,
        where isTrue: (LevelKey) -> Bool
    ) throws(DatabaseError) -> LevelKey? {
        stockedByLocation.bind(1, LevelKey(location: location, item: ItemKey(0)).rawValue)
        stockedByLocation.bind(2, LevelKey(location: location, item: ItemKey(.max)).rawValue)
        defer { stockedByLocation.reset() }
        while try stockedByLocation.step() {
            let key = LevelKey(rawValue: stockedByLocation.unsigned(0))
            if isTrue(key) { return key }
        }
        return nil
    }

    // MARK: Journal and reservations

    package func journalRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow? {
        journalBySequence.bind(1, sequence)
        defer { journalBySequence.reset() }
        guard try journalBySequence.step() else { return nil }
        return try journalBySequence.journalRow(sequence, in: 0)
    }

    func journalPoint(
        _ sequence: UInt64
    ) throws(DatabaseError) -> (position: Position, logTime: LogTime)? {
        pointBySequence.bind(1, sequence)
        defer { pointBySequence.reset() }
        guard try pointBySequence.step() else { return nil }
        return (
            Position(pointBySequence.unsigned(0)),
            LogTime(microseconds: pointBySequence.unsigned(1))
        )
    }

    /// Returns a journal row's kind without decoding its body.
    func journalKind(_ sequence: UInt64) throws(DatabaseError) -> JournalRow.Kind? {
        kindBySequence.bind(1, sequence)
        defer { kindBySequence.reset() }
        guard try kindBySequence.step() else { return nil }
        return UInt8(exactly: kindBySequence.integer(0)).flatMap(JournalRow.Kind.init(rawValue:))
    }

    /// Returns the journal row with the newest state of a sale or transfer, or nil if the document has not changed.
    func documentCarrier(_ key: UInt64) throws(DatabaseError) -> UInt64? {
        documentByKey.bind(1, key)
        defer { documentByKey.reset() }
        return try documentByKey.step() ? documentByKey.unsigned(0) : nil
    }

    package func offer(_ key: LevelKey) throws(DatabaseError) -> Offer? {
        offerByKey.bind(1, key.rawValue)
        defer { offerByKey.reset() }
        guard try offerByKey.step() else { return nil }
        return try Self.offer(offerByKey, 0)
    }

    func offers(ofItem item: ItemKey) throws(DatabaseError) -> [(key: LevelKey, offer: Offer)] {
        offersByItem.bind(1, item.rawValue)
        defer { offersByItem.reset() }
        var offers: [(key: LevelKey, offer: Offer)] = []
        while try offersByItem.step() {
            let key = LevelKey(rawValue: offersByItem.unsigned(1))
            offers.append((key, try Self.offer(offersByItem, 0)))
        }
        return offers
    }

    package func storeRecord(_ key: StoreRecordKey) throws(DatabaseError) -> StoreRecord? {
        if key == .settings { return try SettingsTable.read(connection) }
        StoreRecordColumns.bind(key, storeRecordByKey)
        defer { storeRecordByKey.reset() }
        guard try storeRecordByKey.step() else { return nil }
        return try StoreRecordColumns.record(storeRecordByKey, 0, key)
    }

    package static func offer(_ row: Statement, _ column: Int32) throws(DatabaseError) -> Offer {
        try row.withBytes(column) { bytes throws(DatabaseError) in
            do throws(LedgerCodecError) {
                return try Offer.decode(bytes.bytes)
            } catch {
                throw DatabaseError(.corrupt, "an offer: \(error)")
            }
        }
    }

    /// Returns where a reservation's newest state is stored, or nil if it has not changed since its creation.
    func reservation(_ key: UInt64) throws(DatabaseError) -> ReservationSource? {
        reservationByKey.bind(1, key)
        defer { reservationByKey.reset() }
        guard try reservationByKey.step() else { return nil }
        return try ReservationSource(reservationByKey, carrier: 0, body: 1, key: key)
    }
}

/// The place in the database that holds a reservation's newest state.
package enum ReservationSource: Equatable, Sendable {
    /// The state is in the journal row with this sequence number.
    case journal(UInt64)
    /// The state is in the `reservation` table, because no journal row contains it.
    case body(Reservation)

    package init(
        _ row: Statement,
        carrier: Int32,
        body: Int32,
        key: UInt64
    ) throws(DatabaseError) {
        guard row.isNull(carrier) else {
            self = .journal(row.unsigned(carrier))
            return
        }
        self = try row.withBytes(body) { bytes throws(DatabaseError) in
            do throws(LedgerCodecError) {
                return .body(try Reservation.decode(bytes.bytes))
            } catch {
                throw DatabaseError(.corrupt, "reservation \(key): \(error)")
            }
        }
    }
}
