package import Ledger
package import SQLiteSupport

/// The columns of `item`, in the order in which they are read and written.
package enum ItemColumns {
    package static let names = "sku, title, price, currency, state, version"

    /// Returns the column names, each qualified with the table name or alias `table`.
    package static func names(of table: String) -> String {
        "\(table)." + names.replacing(", ", with: ", \(table).")
    }

    static func item(
        _ row: Statement,
        attributes: [Attribute],
        from first: Int32 = 0
    ) throws(DatabaseError) -> Item {
        let sku = row.text(first)
        guard
            let state = Item.State(rawValue: UInt8(truncatingIfNeeded: row.integer(first + 4)))
        else { throw DatabaseError(.corrupt, "item \(sku) has an invalid state") }
        return Item(
            sku: SKU(unchecked: sku),
            title: row.text(first + 1),
            attributes: attributes,
            price: row.integer(first + 2),
            currency: row.text(first + 3),
            state: state,
            version: row.unsigned(first + 5)
        )
    }

    /// Binds the item's columns to consecutive parameters, starting at `first`.
    static func bind(_ item: Item, _ statement: Statement, from first: Int32) {
        statement.bind(first, item.sku.text)
        statement.bind(first + 1, item.title)
        statement.bind(first + 2, item.price)
        statement.bind(first + 3, item.currency)
        statement.bind(first + 4, Int64(item.state.rawValue))
        statement.bind(first + 5, item.version)
    }
}

/// The columns of `location`, in the order in which they are read and written.
package enum LocationColumns {
    package static let names = "id, name, kind, priority, sells_online, state, version"

    package static func location(
        _ row: Statement,
        _ later: LocationFields?,
        from first: Int32 = 0
    ) throws(DatabaseError) -> Location {
        let id = row.text(first)
        guard
            let kind = Location.Kind(
                rawValue: UInt8(truncatingIfNeeded: row.integer(first + 2))
            ),
            let priority = Int32(exactly: row.integer(first + 3)),
            let state = Location.State(
                rawValue: UInt8(truncatingIfNeeded: row.integer(first + 5))
            )
        else {
            throw DatabaseError(.corrupt, "location \(id) has an invalid kind, priority or state")
        }
        var location = Location(
            id: LocationID(unchecked: id),
            name: row.text(first + 1),
            kind: kind,
            priority: priority,
            sellsOnline: row.integer(first + 4) != 0,
            state: state,
            version: row.unsigned(first + 6)
        )
        try later?.read(into: &location)
        return location
    }

    /// Binds the location's columns to parameters 2 to 8; the caller binds its key to parameter 1.
    static func bind(_ location: Location, _ statement: Statement) {
        statement.bind(2, location.id.text)
        statement.bind(3, location.name)
        statement.bind(4, Int64(location.kind.rawValue))
        statement.bind(5, Int64(location.priority))
        statement.bind(6, location.sellsOnline ? 1 : 0 as Int64)
        statement.bind(7, Int64(location.state.rawValue))
        statement.bind(8, location.version)
    }
}

/// The columns of `store_record`, in the order in which they are read and written.
package enum StoreRecordColumns {
    package static let names = "kind, place, sequence, line, body"
    /// The SQL condition that matches the record whose key is bound to the first four parameters.
    static let isKey = "kind = ?1 AND place = ?2 AND sequence = ?3 AND line = ?4"

    package static func key(
        _ row: Statement,
        from first: Int32 = 0
    ) throws(DatabaseError) -> StoreRecordKey {
        let number = row.integer(first)
        guard let kind = UInt8(exactly: number).flatMap(StoreRecordKey.Kind.init(rawValue:)),
            let line = UInt16(exactly: row.integer(first + 3))
        else {
            throw DatabaseError(.corrupt, "a store record has an invalid key, with kind \(number)")
        }
        return StoreRecordKey(
            kind: kind,
            place: row.unsigned(first + 1),
            sequence: row.unsigned(first + 2),
            line: line
        )
    }

    package static func record(
        _ row: Statement,
        _ column: Int32,
        _ key: StoreRecordKey
    ) throws(DatabaseError) -> StoreRecord {
        try row.record(column, named: "the store record \(key)")
    }

    /// Binds the key to four parameters.
    static func bind(_ key: StoreRecordKey, _ statement: Statement, from first: Int32 = 1) {
        statement.bind(first, Int64(key.kind.rawValue))
        statement.bind(first + 1, key.place)
        statement.bind(first + 2, key.sequence)
        statement.bind(first + 3, Int64(key.line))
    }
}

/// The columns that hold a stock level's values, in the order in which they are read and written.
package enum LevelColumns {
    package static let names = """
        on_hand, reserved, allotted, unavailable, incoming, safety_stock, backorder_limit, version
        """
    package static let count: Int32 = 8

    package static func level(_ row: Statement, from first: Int32 = 0) -> StockLevel {
        var level = StockLevel()
        level.onHand = row.integer(first)
        level.reserved = row.integer(first + 1)
        level.allotted = row.integer(first + 2)
        level.unavailable = row.integer(first + 3)
        level.incoming = row.integer(first + 4)
        level.safetyStock = row.integer(first + 5)
        level.backorderLimit = row.integer(first + 6)
        level.version = row.unsigned(first + 7)
        return level
    }

    /// Binds the level's columns to consecutive parameters, starting at `first`.
    @inline(__always)
    static func bind(_ level: StockLevel, _ statement: Statement, from first: Int32) {
        statement.bind(first, level.onHand)
        statement.bind(first + 1, level.reserved)
        statement.bind(first + 2, level.allotted)
        statement.bind(first + 3, level.unavailable)
        statement.bind(first + 4, level.incoming)
        statement.bind(first + 5, level.safetyStock)
        statement.bind(first + 6, level.backorderLimit)
        statement.bind(first + 7, level.version)
    }
}

extension LedgerRecord {
    /// The record's bytes, as a column or a volume stores them.
    var storedBytes: [UInt8] {
        var bytes: [UInt8] = []
        encode(into: &bytes)
        return bytes
    }
}

extension Statement {
    package func itemKey(_ column: Int32) -> ItemKey {
        ItemKey(UInt32(truncatingIfNeeded: integer(column)))
    }

    package func locationKey(_ column: Int32) -> LocationKey {
        LocationKey(UInt32(truncatingIfNeeded: integer(column)))
    }

    /// Decodes the record in a column; `name` describes it if it is damaged.
    func record<Record: LedgerRecord>(
        _ column: Int32,
        named name: @autoclosure () -> String
    ) throws(DatabaseError) -> Record {
        try withBytes(column) { bytes throws(DatabaseError) in
            do throws(LedgerCodecError) {
                return try Record.decode(bytes.bytes)
            } catch {
                throw DatabaseError(.corrupt, "\(name()): \(error)")
            }
        }
    }

    /// Decodes the journal row whose body is in a column.
    package func journalRow(
        _ sequence: UInt64,
        in column: Int32
    ) throws(DatabaseError) -> JournalRow {
        try withBytes(column) { bytes throws(DatabaseError) in
            try bytes.bytes.journalRow(sequence)
        }
    }
}
