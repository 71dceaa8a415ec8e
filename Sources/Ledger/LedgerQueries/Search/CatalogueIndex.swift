import Ledger
import LedgerDatabase
import SQLiteSupport

/// What filters, orders and facets need of all items, in one reader's memory and as of its read transaction.
///
/// Those look at every item that is found, which takes SQLite a microsecond or more and this some nanoseconds.
final class CatalogueIndex {
    struct Row {
        var price: Int64 = 0
        /// Its letters as a number; the greatest where there is no price.
        var currency = UInt32.max
        var isActive = false
    }

    /// Of all items, in their order; the other arrays are by key.
    private(set) var keys: [Int] = []
    private(set) var rows: [Row] = []
    /// As they are sorted by.
    private(set) var titles = Runs<UInt8>()
    private(set) var attributes = Runs<UInt32>()
    private(set) var numbers = AttributeNumbers()
    /// What was found since the last edit.
    var cache = SearchResultCache()
    private var position: Position
    private let itemRows: Statement
    private let attributeRows: Statement

    /// Reads all items; `position` is that of the read transaction under way.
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
        try read(0...Int.max)
    }

    /// Nothing is ever taken out, so one that edits have filled is better read anew.
    var needsRebuild: Bool { titles.isMostlyWasted || attributes.isMostlyWasted }

    /// Reads the items that were edited on the way to the read transaction under way.
    func advance(to position: Position, by edits: ItemEdits) throws(DatabaseError) {
        guard position != self.position else { return }
        let edited = edits.keys(after: self.position)
        if !edited.isEmpty { cache = SearchResultCache() }
        for key in edited { try read(key...key) }
        self.position = position
    }

    private func read(_ range: ClosedRange<Int>) throws(DatabaseError) {
        for statement in [itemRows, attributeRows] {
            statement.bind(1, Int64(range.lowerBound))
            statement.bind(2, Int64(range.upperBound))
        }
        defer {
            itemRows.reset()
            attributeRows.reset()
        }
        var (text, run) = ([UInt8](), [UInt32]())
        var hasAttribute = try attributeRows.step()
        while try itemRows.step() {
            let key = Int(itemRows.integer(0))
            try readItem(key, through: &text)
            run.removeAll(keepingCapacity: true)
            // Damage may leave attributes without their item.
            while hasAttribute, attributeRows.integer(0) <= key {
                if attributeRows.integer(0) == key { run.append(try readAttribute(through: &text)) }
                hasAttribute = try attributeRows.step()
            }
            attributes.set(run, at: key)
        }
    }

    /// `text` is room to work in.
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

    private func readAttribute(through text: inout [UInt8]) throws(DatabaseError) -> UInt32 {
        text.removeAll(keepingCapacity: true)
        try attributeRows.withBytes(1) { text += $0 }
        let nameBytes = text.count
        text.append(UInt8(ascii: ":"))
        try attributeRows.withBytes(2) { text += $0 }
        return numbers.add(text, nameBytes: nameBytes)
    }
}
