package import Ledger
import LedgerDatabase
import SQLiteSupport

/// What a row of a ranking by item is about: one item, or the items of a group.
package struct ItemSubject: Equatable, Sendable {
    /// The product or the value that the items share, which is empty if they have none.
    package var group = ""
    /// The SKU, if the row can only be about one item.
    package var sku: SKU?
    package var title: String
    package var measure = Measure.piece
}

/// Assigns the catalogue's items to the rows of a report, by their present product or attribute.
///
/// A group's row has the key of the group's oldest item, so it is ranked and looked up like the row of an item.
package struct ItemGroups: Sendable {
    package private(set) var grouping: ItemGrouping?
    /// The product or the value of each item that has one.
    private var values: [ItemKey: String] = [:]
    private var oldest: [String: ItemKey] = [:]
    /// The key of the row that the items without a value share, or nil if each of them has its own.
    private var rest: ItemKey?

    /// Creates the groups in which each item has its own row.
    package init() {}

    init(_ grouping: ItemGrouping?, _ ledger: DatabaseReader) throws(DatabaseError) {
        self.grouping = grouping
        switch grouping {
        case nil: return
        case .product?:
            let row = try ledger.prepare(
                "SELECT item, value FROM item_field WHERE name = 'product'"
            )
            while try row.step() { values[row.item] = row.text(1) }
        case .attribute(let name)?:
            try readValues(named: name, ledger)
            // Keys are given out in order, so the first key without a value is an item's if any item has no value.
            rest = (UInt32(1)...).lazy.map { ItemKey($0) }.first { [values] in values[$0] == nil }
        }
        for (key, value) in values { oldest[value] = min(key, oldest[value] ?? key) }
    }

    private mutating func readValues(
        named name: String,
        _ ledger: DatabaseReader
    ) throws(DatabaseError) {
        let attribute = try ledger.prepare(
            "SELECT item, value FROM item_attribute WHERE name = ?1 AND value <> ''"
        )
        attribute.bind(1, name)
        while try attribute.step() { values[attribute.item] = attribute.text(1) }
        let options = try ledger.prepare(
            "SELECT item, value FROM item_field WHERE name = 'options' AND instr(value, ?1)"
        )
        options.bind(1, name + "=")
        // Many items have the same options, which are parsed only once.
        var parsed: [String: String] = [:]
        while try options.step() {
            let text = options.text(1)
            let value =
                parsed[text] ?? [Attribute](optionsText: text)?.first { $0.name == name }?.value
                ?? ""
            parsed[text] = value
            if !value.isEmpty { values[options.item] = value }
        }
    }

    /// Returns the key of the row that includes a level, whose item is replaced by the oldest of its group.
    func key(of level: LevelKey) -> LevelKey {
        guard grouping != nil else { return level }
        let item = values[level.item].flatMap { oldest[$0] } ?? rest ?? level.item
        return LevelKey(location: level.location, item: item)
    }

    /// Returns what the row with an item's key is about.
    func subject(_ key: ItemKey, _ item: Item) -> ItemSubject {
        let value = values[key] ?? ""
        return switch grouping {
        case .attribute?: ItemSubject(group: value, title: value)
        case .product? where !value.isEmpty: ItemSubject(group: value, title: item.productName)
        default: ItemSubject(sku: item.sku, title: item.displayName, measure: item.measure)
        }
    }
}

extension Statement {
    /// The item's key in the first column.
    fileprivate var item: ItemKey { ItemKey(UInt32(truncatingIfNeeded: integer(0))) }
}
