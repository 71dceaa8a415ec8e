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
        CREATE INDEX IF NOT EXISTS item_alias ON item_field (value) WHERE name = 'alias';
        CREATE INDEX IF NOT EXISTS item_unit_change ON item_field (item) WHERE name = 'unit_change';
        """

    private let connection: Connection
    private let byItem: Statement
    private let byCode: Statement
    private let byAlias: Statement
    private let firstSKUByItem: Statement
    private let insert: Statement
    private let delete: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        byItem = try connection.prepare(
            "SELECT name, value, place FROM item_field WHERE item = ?1 ORDER BY name, place"
        )
        byCode = try connection.prepare("SELECT item FROM item_field WHERE code = ?1")
        byAlias = try connection.prepare(
            "SELECT item FROM item_field WHERE name = 'alias' AND value = ?1"
        )
        firstSKUByItem = try connection.prepare(
            """
            SELECT coalesce((SELECT value FROM item_field WHERE item = ?1 AND name = 'first_sku'), sku)
            FROM item WHERE key = ?1
            """
        )
        insert = try connection.prepare("INSERT INTO item_field VALUES (?1, ?2, ?3, ?4, ?5)")
        delete = try connection.prepare("DELETE FROM item_field WHERE item = ?1")
    }

    package func holder(of code: ItemCode) throws(DatabaseError) -> ItemKey? {
        try byCode.bind(values: code.text).first { $0.itemKey(0) }
    }

    func holder(ofAlias sku: SKU) throws(DatabaseError) -> ItemKey? {
        try byAlias.bind(values: sku.text).first { $0.itemKey(0) }
    }

    func firstSKU(_ key: ItemKey) throws(DatabaseError) -> SKU? {
        try firstSKUByItem.bind(values: key.rawValue).first { SKU(unchecked: $0.text(0)) }
    }

    /// Returns the items whose SKU or unit has been changed.
    func renamedItems() throws(DatabaseError) -> [ItemKey] {
        try connection.prepare(
            """
            SELECT item FROM item_field INDEXED BY item_alias WHERE name = 'alias'
            UNION SELECT item FROM item_field INDEXED BY item_unit_change WHERE name = 'unit_change'
            """
        ).all { $0.itemKey(0) }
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
            case nil where name == "alias": item.aliases.append(SKU(unchecked: byItem.text(1)))
            case nil where name == "first_sku": item.originalSKU = SKU(unchecked: byItem.text(1))
            case nil where name == "unit_change":
                item.unitChanges.append(
                    UnitChange(
                        sequence: byItem.unsigned(2),
                        formerDecimals: Int32(clamping: byItem.integer(1))
                    )
                )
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
        if item.isRenamed { try writeRenames(of: item, key) }
    }

    /// Writes an item's former SKUs and units; the place of a change of unit is its journal row.
    private func writeRenames(of item: Item, _ key: ItemKey) throws(DatabaseError) {
        func write(_ name: String, _ place: Int, _ value: String) throws(DatabaseError) {
            try insert.bind(values: key.rawValue, name, place, value, String?.none).run()
        }
        for (index, alias) in item.aliases.enumerated() { try write("alias", index, alias.text) }
        if let first = item.originalSKU { try write("first_sku", 0, first.text) }
        for change in item.unitChanges {
            try write("unit_change", Int(change.sequence), String(change.formerDecimals))
        }
    }
}

extension DatabaseReader {
    /// Reads the measures of all items that are not sold by the piece.
    package func measures() throws(DatabaseError) -> Measures {
        try rows.laterFields.measures()
    }
}
