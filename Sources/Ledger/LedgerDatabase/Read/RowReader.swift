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
        let key = try itemKeyBySKU.bind(values: sku.text).first { $0.itemKey(0) }
        if let key { return key }
        return try laterFields.holder(ofAlias: sku)
    }

    /// Reads an item's key and state in one query, because each line of a command needs both.
    func itemKeyAndState(
        _ sku: SKU
    ) throws(DatabaseError) -> (key: ItemKey, state: Item.State)? {
        try itemKeyBySKU.bind(values: sku.text).first { row throws(DatabaseError) in
            (row.itemKey(0), try Self.state(row.integer(1), of: row.itemKey(0)))
        }
    }

    package func item(_ key: ItemKey) throws(DatabaseError) -> Item? {
        try itemByKey.bind(values: key.rawValue).first { row throws(DatabaseError) in
            try item(key, in: row)
        }
    }

    /// Builds an item from the statement's current row, and loads its attributes and later fields.
    package func item(_ key: ItemKey, in row: Statement) throws(DatabaseError) -> Item {
        var item = try ItemColumns.item(row, attributes: try attributes(key))
        try laterFields.read(into: &item, key)
        return item
    }

    func itemState(_ key: ItemKey) throws(DatabaseError) -> Item.State? {
        try itemStateByKey.bind(values: key.rawValue).first { row throws(DatabaseError) in
            try Self.state(row.integer(0), of: key)
        }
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
        try skuByKey.bind(values: key.rawValue).first { SKU(unchecked: $0.text(0)) }
    }

    private func attributes(_ key: ItemKey) throws(DatabaseError) -> [Attribute] {
        try attributesByItem.bind(values: key.rawValue).all {
            Attribute(name: $0.text(0), value: $0.text(1))
        }
    }

    func locationKey(_ id: LocationID) throws(DatabaseError) -> LocationKey? {
        try locationKeyByID.bind(values: id.text).first { $0.locationKey(0) }
    }

    package func location(_ key: LocationKey) throws(DatabaseError) -> Location? {
        try locationByKey.bind(values: key.rawValue).first { row throws(DatabaseError) in
            try LocationColumns.location(row, locationFields)
        }
    }

    // MARK: Levels

    package func level(_ key: LevelKey) throws(DatabaseError) -> StockLevel? {
        try levelByKey.bind(values: key.rawValue).first { LevelColumns.level($0) }
    }

    func levels(ofItem item: ItemKey) throws(DatabaseError) -> [(key: LevelKey, level: StockLevel)]
    {
        try levelsByItem.bind(values: item.rawValue).all {
            (LevelKey(rawValue: $0.unsigned(LevelColumns.count)), LevelColumns.level($0))
        }
    }

    /// Returns the keys of an item's levels, reading only the index.
    func levelKeys(ofItem item: ItemKey) throws(DatabaseError) -> [LevelKey] {
        try levelKeysByItem.bind(values: item.rawValue).all { LevelKey(rawValue: $0.unsigned(0)) }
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
        try journalBySequence.bind(values: sequence).first { row throws(DatabaseError) in
            try row.journalRow(sequence, in: 0)
        }
    }

    func journalPoint(
        _ sequence: UInt64
    ) throws(DatabaseError) -> (position: Position, logTime: LogTime)? {
        try pointBySequence.bind(values: sequence).first {
            (Position($0.unsigned(0)), LogTime(microseconds: $0.unsigned(1)))
        }
    }

    /// Returns a journal row's kind without decoding its body.
    func journalKind(_ sequence: UInt64) throws(DatabaseError) -> JournalRow.Kind? {
        let number = try kindBySequence.bind(values: sequence).first { $0.integer(0) }
        return number.flatMap(UInt8.init(exactly:)).flatMap(JournalRow.Kind.init(rawValue:))
    }

    /// Returns the journal row with the newest state of a sale or transfer, or nil if the document has not changed.
    package func documentCarrier(_ key: UInt64) throws(DatabaseError) -> UInt64? {
        try documentByKey.bind(values: key).first { $0.unsigned(0) }
    }

    package func offer(_ key: LevelKey) throws(DatabaseError) -> Offer? {
        try offerByKey.bind(values: key.rawValue).first { row throws(DatabaseError) in
            try Self.offer(row, 0)
        }
    }

    func offers(ofItem item: ItemKey) throws(DatabaseError) -> [(key: LevelKey, offer: Offer)] {
        try offersByItem.bind(values: item.rawValue).all { row throws(DatabaseError) in
            (LevelKey(rawValue: row.unsigned(1)), try Self.offer(row, 0))
        }
    }

    package func storeRecord(_ key: StoreRecordKey) throws(DatabaseError) -> StoreRecord? {
        if key == .settings { return try SettingsTable.read(connection) }
        StoreRecordColumns.bind(key, storeRecordByKey)
        defer { storeRecordByKey.reset() }
        guard try storeRecordByKey.step() else { return nil }
        return try StoreRecordColumns.record(storeRecordByKey, 0, key)
    }

    package static func offer(_ row: Statement, _ column: Int32) throws(DatabaseError) -> Offer {
        try row.record(column, named: "an offer")
    }

    /// Returns where a reservation's newest state is stored, or nil if it has not changed since its creation.
    package func reservation(_ key: UInt64) throws(DatabaseError) -> ReservationSource? {
        try reservationByKey.bind(values: key).first { row throws(DatabaseError) in
            try ReservationSource(row, carrier: 0, body: 1, key: key)
        }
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
        if row.isNull(carrier) {
            self = .body(try row.record(body, named: "reservation \(key)"))
        } else {
            self = .journal(row.unsigned(carrier))
        }
    }
}
