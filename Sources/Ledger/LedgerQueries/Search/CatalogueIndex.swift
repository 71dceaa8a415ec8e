import Ledger
import LedgerDatabase
import SQLiteSupport

/// One reader's in-memory copy of the item data that filters, sorting and facets need.
///
/// Those operations examine every matching item, which takes nanoseconds here and at least a microsecond in SQLite.
final class CatalogueIndex {
    struct Row {
        var price: Int64 = 0
        /// The currency code packed into a number, or the maximum value if the item has no price.
        var currency = UInt32.max
        /// The number that the index gave the item's product, or 0 if the item is no variant.
        var product: UInt32 = 0
        var isActive = false
    }

    /// The keys of all items in ascending order; the other arrays are indexed by key.
    private(set) var keys: [Int] = []
    private(set) var rows: [Row] = []
    /// Each item's title, folded to lower case without accents for sorting.
    private(set) var titles = Runs<UInt8>()
    private(set) var attributes = Runs<UInt32>()
    private(set) var numbers = AttributeNumbers()
    /// The results of searches since the last edit of any item.
    var cache = SearchResultCache()
    private var products: [String: UInt32] = [:]
    private var position: Position
    private let itemRows: Statement
    private let attributeRows: Statement
    /// The products and options of items.
    private let fieldRows: Statement

    /// Loads all items; `position` is that of the current read transaction.
    init(_ reader: DatabaseReader, at position: Position) throws(DatabaseError) {
        self.position = position
        itemRows = try reader.prepare(
            """
            SELECT key, title, price, currency, state FROM item
            WHERE key BETWEEN ?1 AND ?2 ORDER BY key
            """
        )
        attributeRows = try reader.prepare(
            "SELECT item, name, value FROM item_attribute WHERE item BETWEEN ?1 AND ?2 ORDER BY item"
        )
        fieldRows = try reader.prepare(
            """
            SELECT item, name, value FROM item_field
            WHERE item BETWEEN ?1 AND ?2 AND name IN ('product', 'options') ORDER BY item
            """
        )
        try read(0...Int.max)
    }

    /// Whether edits have left so much unused data in the index that it should be rebuilt.
    var needsRebuild: Bool { titles.isMostlyWasted || attributes.isMostlyWasted }

    /// Reloads the items that were edited between the index's last position and `position`.
    func advance(to position: Position, by edits: ItemEdits) throws(DatabaseError) {
        guard position != self.position else { return }
        let edited = edits.keys(after: self.position)
        if !edited.isEmpty { cache = SearchResultCache() }
        for key in edited { try read(key...key) }
        self.position = position
    }

    private func read(_ range: ClosedRange<Int>) throws(DatabaseError) {
        for statement in [itemRows, attributeRows, fieldRows] {
            statement.bind(values: range.lowerBound, range.upperBound)
        }
        defer {
            itemRows.reset()
            attributeRows.reset()
            fieldRows.reset()
        }
        var (text, run) = ([UInt8](), [UInt32]())
        var hasAttribute = try attributeRows.step()
        var hasField = try fieldRows.step()
        while try itemRows.step() {
            let key = Int(itemRows.integer(0))
            try readItem(key, through: &text)
            run.removeAll(keepingCapacity: true)
            // A damaged database may contain attributes without an item, so skip those.
            while hasAttribute, attributeRows.integer(0) <= key {
                if attributeRows.integer(0) == key { run.append(try readAttribute(through: &text)) }
                hasAttribute = try attributeRows.step()
            }
            while hasField, fieldRows.integer(0) <= key {
                if fieldRows.integer(0) == key { run += readField(fieldRows, of: key) }
                hasField = try fieldRows.step()
            }
            attributes.set(run, at: key)
        }
    }

    /// Copies the current row of `itemRows` into the index; `text` is a reusable scratch buffer.
    private func readItem(_ key: Int, through text: inout [UInt8]) throws(DatabaseError) {
        if key >= rows.count { keys.append(key) }
        rows.lengthen(through: key, with: Row())
        rows[key] = Row(
            price: itemRows.integer(2),
            currency: try itemRows.withBytes(3) { letters in
                letters.isEmpty ? .max : letters.reduce(0) { $0 << 8 | UInt32($1) }
            },
            isActive: itemRows.integer(4) == Item.State.active.rawValue
        )
        text.removeAll(keepingCapacity: true)
        try itemRows.withBytes(1) { Spelling.fold($0, into: &text) }
        titles.set(text, at: key)
    }

    /// Notes an item's product, or returns the numbers of its options, which filters treat as attributes.
    private func readField(_ row: Statement, of key: Int) -> [UInt32] {
        let value = row.text(2)
        switch row.text(1) {
        case "product":
            if products[value] == nil { products[value] = UInt32(products.count + 1) }
            rows[key].product = products[value] ?? 0
        default:
            return ([Attribute](optionsText: value) ?? []).map {
                numbers.add(Array("\($0.name):\($0.value)".utf8), nameBytes: $0.name.utf8.count)
            }
        }
        return []
    }

    private func readAttribute(through text: inout [UInt8]) throws(DatabaseError) -> UInt32 {
        text.removeAll(keepingCapacity: true)
        try attributeRows.withBytes(1) { text += $0 }
        let nameBytes = text.count
        text.append(UInt8(ascii: ":"))
        try attributeRows.withBytes(2) { text += $0 }
        return numbers.add(text, nameBytes: nameBytes)
    }
}
