package import Ledger
package import SQLiteSupport

/// Stores the item fields that were added after the first feature version, with one row per value.
///
/// A new field therefore needs no migration.
package final class LaterFields {
    static let schema = """
        CREATE TABLE IF NOT EXISTS item_field (
            item INTEGER NOT NULL,
            name TEXT NOT NULL,
            place INTEGER NOT NULL,
            value TEXT NOT NULL,
            code TEXT,
            PRIMARY KEY (item, name, place)
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS item_code ON item_field (code) WHERE code IS NOT NULL;
        CREATE INDEX IF NOT EXISTS item_unit ON item_field (item) WHERE name = 'unit';
        CREATE INDEX IF NOT EXISTS item_product ON item_field (value) WHERE name = 'product';
        """

    private let connection: Connection
    private let byItem: Statement
    private let byCode: Statement
    private let insert: Statement
    private let delete: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        byItem = try connection.prepare(
            "SELECT name, value FROM item_field WHERE item = ?1 ORDER BY name, place"
        )
        byCode = try connection.prepare("SELECT item FROM item_field WHERE code = ?1")
        insert = try connection.prepare("INSERT INTO item_field VALUES (?1, ?2, ?3, ?4, ?5)")
        delete = try connection.prepare("DELETE FROM item_field WHERE item = ?1")
    }

    package func holder(of code: ItemCode) throws(DatabaseError) -> ItemKey? {
        try byCode.bind(values: code.text).first { $0.itemKey(0) }
    }

    /// Reads the measures of all items that have a unit.
    func measures() throws(DatabaseError) -> Measures {
        let rows = try connection.prepare(
            """
            SELECT i.sku, u.value, coalesce(CAST(d.value AS INTEGER), 0) FROM item_field u
            CROSS JOIN item i ON i.key = u.item
            LEFT JOIN item_field d ON d.item = u.item AND d.name = 'decimals'
            WHERE u.name = 'unit'
            """
        )
        var measures = Measures()
        while try rows.step() {
            measures[SKU(unchecked: rows.text(0))] = Measure(
                unit: rows.text(1),
                decimals: Int(rows.integer(2))
            )
        }
        return measures
    }

    func read(into item: inout Item, _ key: ItemKey) throws(DatabaseError) {
        byItem.bind(1, key.rawValue)
        defer { byItem.reset() }
        while try byItem.step() {
            let name = byItem.text(0)
            switch Item.fields.first(where: { $0.name == name })?.shape {
            case .text(let path): item[path] = byItem.text(1)
            case .codes(let path): item[path].append(byItem.text(1))
            case .number(let path): item[path] = Int32(clamping: byItem.integer(1))
            case .options(let path): item[path] = [Attribute](optionsText: byItem.text(1)) ?? []
            default:
                throw DatabaseError(
                    .unknownSchema,
                    "item \(item.sku) has the field \(name), which this release doesn't know"
                )
            }
        }
    }

    func write(_ item: Item, _ key: ItemKey) throws(DatabaseError) {
        if item.version > 1 { try delete.bind(values: key.rawValue).run() }
        for field in Item.fields where field.isLater && field.isPresent(in: item) {
            let rows: [(value: String, code: ItemCode?)] =
                switch field.shape {
                case .text(let path) where field.mask == .scaleCode:
                    [(item[path], ItemCode(scaleCode: item[path]))]
                case .text(let path): [(item[path], nil)]
                case .number(let path): [(String(item[path]), nil)]
                case .options(let path): [(item[path].optionsText, nil)]
                case .codes(let path):
                    item[path].map { ($0, ItemCode(field.code(of: $0))) }
                default:
                    preconditionFailure(
                        "item_field has no form for the shape of \(field.name)"
                    )
                }
            for (index, row) in rows.enumerated() {
                insert.bind(values: key.rawValue, field.name, index, row.value, row.code?.text)
                try insert.run()
            }
        }
    }
}

extension DatabaseReader {
    /// Reads the measures of all items that are not sold by the piece.
    package func measures() throws(DatabaseError) -> Measures {
        try rows.laterFields.measures()
    }
}
