import Ledger
import LedgerDatabase
import SQLiteSupport

/// The state of reading one page of a ``ListQuery``: its locations, its remaining work and the names looked up so far.
package final class ListContext {
    let reader: DatabaseReader
    let header: LedgerHeader
    let request: PageRequest
    let now: LogTime
    /// The keys of the locations that the list covers, in ascending order.
    let locations: [LocationKey]
    /// The number of rows that may still be skipped; see ``ListLimits/scannedMax``.
    var scansLeft: Int
    /// The number of records that may still be decoded; see ``ListLimits/decodedMax``.
    var decodesLeft: Int

    /// The ids of ``locations``, or nil if the list covers the whole chain.
    private let selection: Set<LocationID>?
    private let fingerprint: UInt64
    private let refreshed: (StoreAgent) -> StoreAgent
    private let labelByKey: Statement
    private let laterLabelByKey: Statement
    private var labels: [ItemKey: ItemLabel] = [:]
    private var sites: [LocationKey: Site] = [:]

    init(
        _ reader: DatabaseReader,
        _ header: LedgerHeader,
        _ request: PageRequest,
        _ limits: ListLimits,
        fingerprint: UInt64,
        now: LogTime,
        refreshed: @escaping (StoreAgent) -> StoreAgent
    ) throws {
        self.reader = reader
        self.header = header
        self.request = request
        self.fingerprint = fingerprint
        self.now = now
        self.refreshed = refreshed
        (scansLeft, decodesLeft) = (limits.scannedMax, limits.decodedMax)
        labelByKey = try reader.prepare("SELECT sku, title, state FROM item WHERE key = ?1")
        laterLabelByKey = try reader.prepare("SELECT name, value FROM item_field WHERE item = ?1")
        var selection = request.scope.map(Set.init)
        if let location = request.location {
            _ = try reader.knownLocation(location)
            selection = selection?.intersection([location]) ?? [location]
        }
        self.selection = selection
        locations =
            try selection?.compactMap { try reader.locationKey($0) }.sorted()
            ?? reader.prepare("SELECT key FROM location ORDER BY key").all { $0.locationKey(0) }
    }

    var coversAllLocations: Bool { selection == nil }

    func covers(_ location: LocationID) -> Bool { selection?.contains(location) ?? true }

    // MARK: Paging

    /// Whether a page with these rows must end, because it is full or its work is used up.
    func isFull(_ rows: some Collection) -> Bool {
        rows.count >= request.size || decodesLeft <= 0 || scansLeft <= 0
    }

    /// Returns the numbers at which the previous page stopped, or nil for the first page.
    func cursor(count: Int = 1) throws(LedgerQueryError) -> [UInt64]? {
        guard let token = request.token else { return nil }
        let bytes = try PageToken.cursor(token, fingerprint)
        guard bytes.count == 8 * count else { throw PageToken.foreignToken }
        let numbers = (0..<count).map { PageToken.number(in: bytes[8 * $0..<8 * $0 + 8]) }
        // SQLite's integers are signed.
        guard numbers.allSatisfy({ $0 <= Int64.max }) else { throw PageToken.foreignToken }
        return numbers
    }

    /// Returns a page, whose successor gets `next` as its cursor.
    func page<Row>(_ rows: [Row], next: [UInt64]? = nil) -> ListPage<Row> {
        let cursor = next?.flatMap { withUnsafeBytes(of: $0.littleEndian) { Array($0) } }
        let token = cursor.map { PageToken(fingerprint: fingerprint, cursor: $0).text }
        return ListPage(rows: rows, nextPageToken: token, time: now)
    }

    // MARK: Lookups

    func label(_ key: ItemKey) throws(DatabaseError) -> ItemLabel {
        if let label = labels[key] { return label }
        labelByKey.bind(1, key.rawValue)
        defer { labelByKey.reset() }
        guard try labelByKey.step() else {
            throw DatabaseError(.corrupt, "item \(key.rawValue) is missing from the database")
        }
        var label = ItemLabel(
            sku: SKU(unchecked: labelByKey.text(0)),
            title: labelByKey.text(1),
            isArchived: labelByKey.integer(2) != Item.State.active.rawValue
        )
        try addLaterFields(of: key, to: &label)
        labels[key] = label
        return label
    }

    private func addLaterFields(of key: ItemKey, to label: inout ItemLabel) throws(DatabaseError) {
        let row = laterLabelByKey.bind(values: key.rawValue)
        defer { row.reset() }
        var (unit, decimals) = ("", 0)
        while try row.step() {
            switch row.text(0) {
            case "unit": unit = row.text(1)
            case "decimals": decimals = Int(row.integer(1))
            case "tolerance": label.tolerance = row.integer(1)
            case "product": label.product = row.text(1)
            case "product_title": label.productTitle = row.text(1)
            case "options":
                let options = [Attribute](optionsText: row.text(1)) ?? []
                label.title = Item.displayName(sku: label.sku, title: label.title, options: options)
            case "unit_change" where label.unitChanges.isEmpty:
                label.unitChanges = try reader.item(key)?.unitChanges ?? []
            default: break
            }
        }
        label.measure = Measure(unit: unit, decimals: decimals)
    }

    /// Returns the label of an item in a document; items are never deleted.
    func label(of sku: SKU) throws -> ItemLabel { try label(try reader.knownItem(sku)) }

    func site(_ key: LocationKey) throws(DatabaseError) -> Site {
        if let site = sites[key] { return site }
        guard let location = try reader.location(key) else {
            throw DatabaseError(.corrupt, "location \(key.rawValue) is missing from the database")
        }
        var site = Site(location: location)
        if case .agent(let agent)? = try reader.rows.storeRecord(.agent(key)) {
            site.agent = refreshed(agent)
        }
        sites[key] = site
        return site
    }

    /// Returns an item's levels at the list's locations, sorted by key.
    func levels(of item: ItemKey) throws(DatabaseError) -> [(key: LevelKey, level: StockLevel)] {
        if coversAllLocations { return try reader.levels(ofItem: item) }
        var levels: [(key: LevelKey, level: StockLevel)] = []
        for location in locations {
            let key = LevelKey(location: location, item: item)
            guard let stored = try reader.rows.level(key) else { continue }
            levels.append((key, try reader.overlay().newest(key) ?? stored))
        }
        return levels
    }

    /// Returns when a document was created and last changed, or nil where the journal's rows can't be read any more.
    func times(of name: Document.Name) throws(DatabaseError) -> DocumentTimes {
        var times = DocumentTimes()
        do throws(DatabaseError) {
            _ = try reader.newestRow(
                IndexTermRange(IndexTerm(hash: reader.hasher.hash(name))),
                before: header.journalSequence + 1
            ) { row in
                guard row.carried?.name == name else { return false }
                times.changed = times.changed ?? row.logTime
                if row.makesDocument { times.created = row.logTime }
                return row.makesDocument
            }
        } catch {
            guard error.code == .volumeMissing || error.code == .notKept else { throw error }
        }
        return times
    }

    /// Returns the current state of the document that a journal row in the database created, unless it was refused.
    func document(createdBy key: UInt64) throws(DatabaseError) -> (NewestDocument, DocumentTimes)? {
        decodesLeft -= 1
        guard let created = try reader.journalRow(key),
            let newest = try reader.rows.newest(madeBy: created)
        else { return nil }
        return (newest, DocumentTimes(created: created.logTime, changed: newest.changedAt))
    }
}

extension Statement {
    /// Runs the statement, and returns the first column of every row.
    func keys() throws(DatabaseError) -> [UInt64] { try all { $0.unsigned(0) } }
}
