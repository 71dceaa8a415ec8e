import Ledger
import SQLiteSupport

/// The statements that write rows, on the writer's connection.
final class RowWriter {
    private let journalAppend: BulkAppend
    private let itemUpsert: BulkInsert
    private let skuUpdate: Statement
    private let attributesDelete: Statement
    private let attributeInsert: Statement
    private let laterFields: LaterFields
    private let locationFields: LocationFields
    private let locationUpsert: Statement
    private let levelUpsert: BulkInsert
    private let levelAppend: BulkAppend
    private let levelsDrop: Statement
    private let reservationReplace: Statement
    private let documentReplace: Statement
    private let offerReplace: Statement
    private let storeRecordUpsert: BulkInsert
    private let storeRecordDelete: Statement
    private let holdReplace: Statement
    private let holdDelete: Statement
    private let reopenedReplace: Statement
    private let connection: Connection

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        journalAppend = try BulkAppend(
            connection,
            to: "journal",
            columns: "position, log_time, kind, body"
        )
        // Write many items per statement, because FTS5 flushes after each statement at five times the cost of an item.
        itemUpsert = try BulkInsert(
            connection,
            into: "item",
            columns: 7,
            rowsMax: 64,
            onConflict: """
                ON CONFLICT (key) DO UPDATE SET title = excluded.title, price = excluded.price,
                    currency = excluded.currency, state = excluded.state, version = excluded.version
                """
        )
        skuUpdate = try connection.prepare("UPDATE item SET sku = ?2 WHERE key = ?1")
        attributesDelete = try connection.prepare("DELETE FROM item_attribute WHERE item = ?1")
        attributeInsert = try connection.prepare(
            "INSERT INTO item_attribute VALUES (?1, ?2, ?3)"
        )
        laterFields = try LaterFields(connection)
        locationFields = try LocationFields(connection)
        locationUpsert = try connection.prepare(
            """
            INSERT INTO location VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)
            ON CONFLICT (key) DO UPDATE SET
                name = excluded.name, kind = excluded.kind, priority = excluded.priority,
                sells_online = excluded.sells_online, state = excluded.state,
                version = excluded.version
            """
        )
        // Update rather than replace: most levels already exist, and their indexed `item` column never changes.
        levelUpsert = try BulkInsert(
            connection,
            into: "level",
            columns: 10,
            onConflict: """
                ON CONFLICT (key) DO UPDATE SET on_hand = excluded.on_hand,
                    reserved = excluded.reserved, allotted = excluded.allotted,
                    unavailable = excluded.unavailable, incoming = excluded.incoming,
                    safety_stock = excluded.safety_stock,
                    backorder_limit = excluded.backorder_limit, version = excluded.version
                """
        )
        levelAppend = try BulkAppend(
            connection,
            to: "level_pending",
            columns: "key, \(LevelColumns.names)"
        )
        levelsDrop = try connection.prepare("DELETE FROM level_pending WHERE number <= ?1")
        reservationReplace = try connection.prepare(
            "INSERT OR REPLACE INTO reservation VALUES (?1, ?2, ?3, ?4)"
        )
        documentReplace = try connection.prepare("INSERT OR REPLACE INTO document VALUES (?1, ?2)")
        offerReplace = try connection.prepare("INSERT OR REPLACE INTO offer VALUES (?1, ?2)")
        storeRecordUpsert = try BulkInsert(
            connection,
            into: "store_record",
            columns: 5,
            onConflict: "ON CONFLICT DO UPDATE SET body = excluded.body"
        )
        storeRecordDelete = try connection.prepare(
            """
            DELETE FROM store_record
            WHERE kind = ?1 AND place = ?2 AND sequence BETWEEN ?3 AND ?5 AND line = ?4
            """
        )
        holdReplace = try connection.prepare("INSERT OR REPLACE INTO hold VALUES (?1, ?2)")
        holdDelete = try connection.prepare("DELETE FROM hold WHERE chunk = ?1")
        reopenedReplace = try connection.prepare(
            "INSERT OR REPLACE INTO reopened VALUES (?1, ?2, ?3)"
        )
    }

    func write(_ journal: JournalArena) throws(DatabaseError) {
        try journal.bytes.span.bytes.withUnsafeBytes { bytes throws(DatabaseError) in
            try journalAppend.run(journal.sequences) { index, statement, first in
                let row = journal.rows[index]
                statement.bind(first, row.position.rawValue)
                statement.bind(first + 1, row.logTime.microseconds)
                statement.bind(first + 2, Int64(row.kind.rawValue))
                statement.bind(
                    first + 3,
                    borrowing: UnsafeRawBufferPointer(rebasing: bytes[journal.extent(index)])
                )
            }
        }
        for index in journal.rows.indices where journal.rows[index].kind == .reopen {
            let row = try journal.row(journal.firstSequence + UInt64(index))
            guard let reservation = row.reservation else { continue }
            reopenedReplace.bind(1, reservation.id.text)
            reopenedReplace.bind(2, reservation.takenAt.microseconds)
            reopenedReplace.bind(3, row.sequence)
            try reopenedReplace.run()
        }
    }

    func write(_ levels: [WriteBatch.LevelRow]) throws(DatabaseError) {
        try levelUpsert.run(levels.count) { index, statement, first in
            let row = levels[index]
            statement.bind(first, row.key.rawValue)
            statement.bind(first + 1, row.key.item.rawValue)
            LevelColumns.bind(row.level, statement, from: first + 2)
        }
    }

    /// Appends level changes to `level_pending`, numbered from `number`.
    func append(_ changes: [WriteBatch.LevelRow], from number: UInt64) throws(DatabaseError) {
        try levelAppend.run(number..<number + UInt64(changes.count)) { index, statement, first in
            statement.bind(first, changes[index].key.rawValue)
            LevelColumns.bind(changes[index].level, statement, from: first + 1)
        }
    }

    /// Deletes the rows of `level_pending` up to `number`, whose changes are already in the `level` table.
    func dropLevels(through number: UInt64) throws(DatabaseError) {
        try levelsDrop.bind(values: number).run()
    }

    func write(_ items: [WriteBatch.ItemRow]) throws(DatabaseError) {
        // The fields come first, because the triggers of `SearchIndex` read them when the item is written.
        for row in items { try laterFields.write(row.item, row.key) }
        try itemUpsert.run(items.count) { index, statement, first in
            statement.bind(first, items[index].key.rawValue)
            ItemColumns.bind(items[index].item, statement, from: first + 1)
        }
        for row in items { try writeParts(of: row) }
    }

    /// Writes an item's attributes, which have their own table, and its SKU if it was renamed.
    private func writeParts(of row: WriteBatch.ItemRow) throws(DatabaseError) {
        // A statement of its own spares the edits of all other items an update of the index of SKUs.
        if !row.item.aliases.isEmpty {
            try skuUpdate.bind(values: row.key.rawValue, row.item.sku.text).run()
        }
        try attributesDelete.bind(values: row.key.rawValue).run()
        for attribute in row.item.attributes {
            attributeInsert.bind(values: row.key.rawValue, attribute.name, attribute.value)
            try attributeInsert.run()
        }
    }

    func write(_ row: WriteBatch.LocationRow) throws(DatabaseError) {
        locationUpsert.bind(1, row.key.rawValue)
        LocationColumns.bind(row.location, locationUpsert)
        try locationUpsert.run()
        try locationFields.write(row.location)
    }

    func write(_ row: WriteBatch.ReservationRow) throws(DatabaseError) {
        reservationReplace.bind(values: row.key, row.state.rawValue)
        switch row.source {
        case .journal(let carrier):
            reservationReplace.bind(3, carrier)
            reservationReplace.bindNull(4)
        case .body(let reservation):
            reservationReplace.bindNull(3)
            reservationReplace.bind(4, reservation.storedBytes)
        }
        try reservationReplace.run()
    }

    func write(_ row: WriteBatch.DocumentRow) throws(DatabaseError) {
        try documentReplace.bind(values: row.key, row.carrier).run()
    }

    func write(_ row: WriteBatch.OfferRow) throws(DatabaseError) {
        try offerReplace.bind(values: row.key.rawValue, row.offer.storedBytes).run()
    }

    /// Writes or deletes store records, whose keys must be unique.
    func write(_ records: [WriteBatch.StoreRecordRow]) throws(DatabaseError) {
        try delete(records.compactMap { $0.record == nil ? $0.key : nil })
        if let settings = records.first(where: { $0.key == .settings })?.record {
            try SettingsTable.write(settings, connection)
        }
        let retained = records.indices.filter {
            records[$0].record != nil && records[$0].key != .settings
        }
        var body: [UInt8] = []
        try storeRecordUpsert.run(retained.count) { index, statement, first in
            body.removeAll(keepingCapacity: true)
            records[retained[index]].record?.encode(into: &body)
            StoreRecordColumns.bind(records[retained[index]].key, statement, from: first)
            statement.bind(first + 4, body)
        }
    }

    /// Deletes records with one statement per run of consecutive keys, because each new fact deletes one old hash.
    private func delete(_ keys: [StoreRecordKey]) throws(DatabaseError) {
        var first = 0
        for last in keys.indices where last + 1 == keys.count || !keys[last + 1].follows(keys[last])
        {
            StoreRecordColumns.bind(keys[first], storeRecordDelete)
            storeRecordDelete.bind(5, keys[last].sequence)
            try storeRecordDelete.run()
            first = last + 1
        }
    }

    func write(_ row: WriteBatch.HoldRow) throws(DatabaseError) {
        guard !row.bytes.isEmpty else { return try holdDelete.bind(values: row.chunk).run() }
        try holdReplace.bind(values: row.chunk, row.bytes).run()
    }
}

extension StoreRecordKey {
    fileprivate func follows(_ other: Self) -> Bool {
        (kind, place, line, sequence) == (other.kind, other.place, other.line, other.sequence + 1)
    }
}
