import Ledger
import LedgerDatabase
import SQLiteSupport

/// Receives the rows and the faults that a ``VerifyWalk`` finds.
protocol VerifyVisitor {
    /// Receives a violation that the walk itself found, such as an unreadable row.
    mutating func fault(_ invariant: Int, _ detail: String)
    mutating func visit(_ item: Item, key: ItemKey)
    mutating func visit(_ location: Location, key: LocationKey)
    /// Receives a stock level; `names` is the hash of its SKU and location id.
    mutating func visit(_ level: StockLevel, key: LevelKey, names: UInt64)
    mutating func visit(_ offer: Offer, key: LevelKey)
    /// Receives a store record; `name` describes its level or store, and `names` hashes its level's SKU and location.
    mutating func visit(_ record: StoreRecord, key: StoreRecordKey, names: UInt64, name: String)
    /// Receives a level's opening balance, which is its state after the last archived journal row.
    mutating func open(_ level: StockLevel, key: LevelKey)
    mutating func open(_ edited: EditedName, edits: Int64)
    /// Receives an archived row that remains in the database for its document, before that document is visited.
    mutating func visit(retained row: JournalRow)
    /// Receives a journal row, before any document that it created is visited.
    mutating func visit(_ row: JournalRow, bytes: RawSpan) throws(DatabaseError)
    /// Receives the current state of the document that the last visited row created.
    mutating func visit(_ now: NewestDocument)
    /// Receives an entry of the identity index, unless it has expired.
    mutating func visit(_ identity: IdentityEntry)
    /// Receives an entry of the journal index.
    mutating func visit(_ entry: JournalIndexEntry)
}

/// Reads the whole database once, in one read transaction and in bounded memory.
///
/// A row that cannot be read is reported, and the walk continues after it. Tables that are keyed by journal sequence
/// are read in step with the journal.
final class VerifyWalk {
    let connection: Connection
    let rows: RowReader
    /// The last archived journal row; the database holds every row after it.
    let cut: UInt64
    private let overlay: LevelOverlay
    private let isCancelled: () -> Bool
    private let progress: (VerifyProgress) -> Void
    /// The hash of each item's first SKU by key; at 8 bytes per item, this is the only memory that grows with the catalogue.
    private(set) var skuHashes: [UInt64] = [0]
    private(set) var locationHashes: [UInt64] = [0]
    private var steps: UInt64 = 0

    init(
        _ connection: Connection,
        _ rows: RowReader,
        _ overlay: LevelOverlay,
        progress: @escaping (VerifyProgress) -> Void,
        isCancelled: @escaping () -> Bool
    ) throws(DatabaseError) {
        cut = try rows.cut().sequence
        self.connection = connection
        self.rows = rows
        self.overlay = overlay
        self.progress = progress
        self.isCancelled = isCancelled
    }

    func walk(
        _ header: LedgerHeader,
        _ phase: String,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        try visitItems(header, &visitor)
        try visitLocations(header, &visitor)
        try visitLevels(&visitor)
        try visitOffers(&visitor)
        try visitStoreRecords(&visitor)
        if cut > 0 { try visitOpening(&visitor) }
        try visitJournal(header, phase, &visitor)
    }

    private func visitOpening(_ visitor: inout some VerifyVisitor) throws(DatabaseError) {
        beginPhase()
        let levels = try connection.prepare("SELECT \(LevelColumns.names), key FROM opening_level")
        while try levels.step() {
            try step("opening levels", of: 0)
            let key = LevelKey(rawValue: levels.unsigned(LevelColumns.count))
            visitor.open(LevelColumns.level(levels), key: key)
        }
        let edits = try connection.prepare("SELECT sku, location, count FROM opening_edit")
        while try edits.step() {
            let name = EditedName(sku: edits.text(0), location: edits.text(1))
            visitor.open(name, edits: edits.integer(2))
        }
    }

    /// Counts one row, and periodically reports progress and checks for cancellation.
    func step(_ phase: String, of total: UInt64) throws(DatabaseError) {
        steps += 1
        guard steps.isMultiple(of: 8_192) else { return }
        guard !isCancelled() else {
            throw DatabaseError(.cancelled, "the verification was cancelled")
        }
        progress(VerifyProgress(phase: phase, done: steps, total: total))
    }

    func beginPhase() { steps = 0 }

    /// Combines the hashes of a SKU and a location id.
    @inline(__always)
    static func names(_ sku: UInt64, _ location: UInt64) -> UInt64 {
        BalanceHash.of(sku, location)
    }

    static func names(_ sku: SKU, _ location: LocationID) -> UInt64 {
        names(SlotHash.of(sku.text), SlotHash.of(location.text))
    }

    // MARK: - Catalogue and levels

    private func visitItems(
        _ header: LedgerHeader,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        beginPhase()
        skuHashes = [0]
        let statement = try connection.prepare(
            "SELECT \(ItemColumns.names), key FROM item ORDER BY key"
        )
        while try statement.step() {
            try step("items", of: UInt64(header.lastItemKey))
            let key = statement.itemKey(6)
            fill(&skuHashes, up: key.rawValue, "item", &visitor)
            do throws(DatabaseError) {
                let item = try rows.item(key, in: statement)
                skuHashes.append(SlotHash.of(item.firstSKU.text))
                visitor.visit(item, key: key)
            } catch {
                try reportDamage(error, "item \(key.rawValue)", &visitor)
                skuHashes.append(0)
            }
        }
        fill(&skuHashes, up: header.lastItemKey &+ 1, "item", &visitor)
        if skuHashes.count > Int(header.lastItemKey) + 1 {
            visitor.fault(10, "there are items beyond the last key \(header.lastItemKey)")
        }
    }

    private func visitLocations(
        _ header: LedgerHeader,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        beginPhase()
        locationHashes = [0]
        let statement = try connection.prepare(
            "SELECT \(LocationColumns.names), key FROM location ORDER BY key"
        )
        while try statement.step() {
            let key = statement.locationKey(7)
            fill(&locationHashes, up: key.rawValue, "location", &visitor)
            do throws(DatabaseError) {
                let location = try LocationColumns.location(statement, rows.locationFields)
                locationHashes.append(SlotHash.of(location.id.text))
                visitor.visit(location, key: key)
            } catch {
                try reportDamage(error, "location \(key.rawValue)", &visitor)
                locationHashes.append(0)
            }
        }
        fill(&locationHashes, up: header.lastLocationKey &+ 1, "location", &visitor)
        if locationHashes.count > Int(header.lastLocationKey) + 1 {
            visitor.fault(10, "there are locations beyond the last key \(header.lastLocationKey)")
        }
    }

    /// Reports any keys that are missing before `key`, because keys have no gaps, and pads `hashes` for them.
    private func fill(
        _ hashes: inout [UInt64],
        up key: UInt32,
        _ kind: String,
        _ visitor: inout some VerifyVisitor
    ) {
        guard hashes.count < Int(key), key < LedgerLimits.itemsMax + 2 else { return }
        let first = hashes.count
        let count = Int(key) - first
        hashes.append(contentsOf: repeatElement(0, count: count))
        visitor.fault(10, "\(kind) \(first) is missing, as are the \(count - 1) after it")
    }

    private func visitLevels(_ visitor: inout some VerifyVisitor) throws(DatabaseError) {
        beginPhase()
        let statement = try connection.prepare(
            "SELECT \(LevelColumns.names), key, item FROM level ORDER BY key"
        )
        while try statement.step() {
            try step("levels", of: 0)
            let key = LevelKey(rawValue: statement.unsigned(LevelColumns.count))
            let item = Int(key.item.rawValue)
            let location = Int(key.location.rawValue)
            guard skuHashes.indices.contains(item), item > 0,
                locationHashes.indices.contains(location), location > 0
            else {
                visitor.fault(10, "level \(describe(key)) refers to an unknown item or location")
                continue
            }
            if statement.integer(LevelColumns.count + 1) != Int64(item) {
                visitor.fault(10, "level \(describe(key)) is indexed under the wrong item")
            }
            let level = overlay.newest(key) ?? LevelColumns.level(statement)
            visitor.visit(
                level,
                key: key,
                names: Self.names(skuHashes[item], locationHashes[location])
            )
            try checkConflicts(of: level, key, &visitor)
        }
        try visitChangedLevels(&visitor)
    }

    /// Checks that every level with a pending change also has a row in the `level` table.
    private func visitChangedLevels(
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        for key in overlay.keys {
            let own = try rows.level(key)
            if own != nil { continue }
            visitor.fault(10, "level \(describe(key)) has a pending change, but no row of its own")
        }
    }

    /// Returns a level including its pending changes, or nil if it doesn't exist.
    func level(_ key: LevelKey) throws(DatabaseError) -> StockLevel? {
        if let newest = overlay.newest(key) { return newest }
        return try rows.level(key)
    }

    private func visitOffers(_ visitor: inout some VerifyVisitor) throws(DatabaseError) {
        beginPhase()
        let statement = try connection.prepare("SELECT key, body FROM offer ORDER BY key")
        while try statement.step() {
            try step("offers", of: 0)
            let key = LevelKey(rawValue: statement.unsigned(0))
            do throws(DatabaseError) {
                visitor.visit(try RowReader.offer(statement, 1), key: key)
            } catch {
                try reportDamage(error, "the offer of \(describe(key))", &visitor)
            }
        }
    }

    /// Describes a level by its SKU and location id, falling back to their keys if those can't be read.
    func describe(_ key: LevelKey) -> String {
        let sku = try? rows.sku(key.item)
        let location = try? rows.location(key.location)?.id
        return "\(sku?.text ?? "item \(key.item.rawValue)") at "
            + "\(location?.text ?? "location \(key.location.rawValue)")"
    }

    /// Reports a damaged row as a fault so that the walk can continue, and rethrows any other error.
    func reportDamage(
        _ error: DatabaseError,
        _ what: String,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        guard error.code == .corrupt, error.sqliteCode == 0 else { throw error }
        visitor.fault(10, "\(what) can't be read: \(error.message)")
    }
}
