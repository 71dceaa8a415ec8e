package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the stock levels that were ever written, now or as of a past moment.
///
/// The levels of a search are ordered by item and then by location, and all others by location and then by item. Items
/// and locations are in creation order.
package struct LevelList: ListQuery {
    package struct Row: Equatable, Sendable {
        package var item: ItemLabel
        /// The level's location, without its agent if the level is a past one.
        package var site: Site
        package var level: StockLevel
        /// The minimum and maximum, which are nil for a past level.
        package var limits: ReorderLimits?
    }

    /// The number of decoded records that the lookup of a past level counts as, because it searches the journal index.
    static let pastLevelCost = 8
    /// The maximum number of changes of a level that is checked for never having had stock.
    private static let emptyChangesMax: UInt64 = 16

    package var sku: SKU?
    /// Words of a title, the beginning of a SKU, or a barcode; it is ignored if there is a `sku`.
    package var text: String?
    package var filter: LevelFilter?
    package var moment: AsOf?

    package init(
        sku: SKU? = nil,
        text: String? = nil,
        filter: LevelFilter? = nil,
        moment: AsOf? = nil
    ) {
        self.sku = sku
        self.text = text
        self.filter = filter
        self.moment = moment
    }

    package var needsSearchIndex: Bool { sku == nil && text != nil }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let first = LevelKey(rawValue: try context.cursor()?[0] ?? 0)
        let end = try moment.map { try HistoryReader(context.reader).end($0, context.header) }
        var rows: [Row] = []
        func take(_ key: LevelKey) throws -> Bool {
            guard !context.isFull(rows) else { return false }
            if let row = try row(key, before: end, context) { rows.append(row) }
            return true
        }
        let next =
            if sku != nil || text != nil {
                try visitByItem(from: first, context, take)
            } else {
                try visitByLocation(from: first, context, take)
            }
        return context.page(rows, next: next.map { [$0.rawValue] })
    }

    /// Returns a level's row if it passes the filter, as of the journal row before `end` if there is one.
    private func row(_ key: LevelKey, before end: UInt64?, _ context: ListContext) throws -> Row? {
        context.decodesLeft -= end == nil ? 1 : Self.pastLevelCost
        let level =
            if let end {
                try HistoryReader(context.reader).level(key, before: end)
            } else {
                try context.reader.level(key)
            }
        let limits = end == nil ? try context.reader.reorderLimits(key) : nil
        guard let level else { return nil }
        let item = try context.label(key.item)
        guard filter?.matches(level, in: item.measure, minimum: limits?.minimum) ?? true else {
            return nil
        }
        if filter == .soldOut, try wasNeverStocked(level, at: key, context) { return nil }
        var row = Row(
            item: item,
            site: try context.site(key.location),
            level: level,
            limits: limits
        )
        if end != nil { row.site.agent = nil }
        let isDiscontinued = row.item.isArchived || row.site.location.state == .closed
        return isDiscontinued && filter?.findsShortages == true ? nil : row
    }

    /// Whether a level has only ever expected goods, or got a stock policy.
    private func wasNeverStocked(
        _ level: StockLevel,
        at key: LevelKey,
        _ context: ListContext
    ) throws -> Bool {
        let (cut, last) = (try context.reader.rows.cut().sequence, context.header.journalSequence)
        guard level.onHand | level.reserved == 0, level.version <= Self.emptyChangesMax, cut < last
        else { return false }
        let sequences = try context.reader.sequences(
            IndexTermRange(IndexTerm(key)),
            in: cut + 1...last,
            newestFirst: false,
            limit: 2 * Int(Self.emptyChangesMax)
        )
        var version: UInt64 = 0
        for sequence in sequences where version < level.version {
            let row = try context.reader.anyRow(sequence)
            context.decodesLeft -= 1
            guard let move = row.movements.first(where: { $0.key == key }) else { continue }
            // Each movement raises the version by one, so a gap means that earlier rows are gone.
            guard move.onHand | move.reserved == 0, move.after.version == version + 1 else {
                return false
            }
            version += 1
        }
        return version == level.version
    }

    /// Passes the levels of the selected items to `take` until it refuses one, and returns where to continue.
    private func visitByItem(
        from first: LevelKey,
        _ context: ListContext,
        _ take: (LevelKey) throws -> Bool
    ) throws -> LevelKey? {
        var skus = sku.map { [$0] } ?? []
        var hasMore = false
        if sku == nil {
            var search = ItemSearch(
                text: text,
                includesArchived: true,
                pageSize: context.request.size
            )
            search.isForgiving = true
            let after = UInt64(max(first.item.rawValue, 1) - 1)
            search.pageToken = PageToken(fingerprint: search.fingerprint, number: after).text
            let found = try ItemSearcher(context.reader).search(search).page
            (skus, hasMore) = (found.items.map(\.sku), found.nextPageToken != nil)
        }
        let items = try skus.map(context.reader.knownItem)
        for item in items {
            for (key, _) in try context.levels(of: item) where item != first.item || key >= first {
                guard try take(key) else { return key }
            }
        }
        guard hasMore, let last = items.last else { return nil }
        return LevelKey(location: LocationKey(0), item: ItemKey(last.rawValue + 1))
    }

    /// Passes the levels that may match to `take` until it refuses one, and returns where to continue.
    private func visitByLocation(
        from first: LevelKey,
        _ context: ListContext,
        _ take: (LevelKey) throws -> Bool
    ) throws -> LevelKey? {
        // SQLite has only the current values, so it can't filter past ones.
        let scan = try LevelScan(moment == nil ? filter : nil, from: first, context)
        for location in context.locations where location >= first.location {
            if filter?.findsShortages == true, try context.site(location).location.state == .closed
            {
                continue
            }
            var next: LevelKey? = max(first, LevelKey(location: location, item: ItemKey(0)))
            while let start = next {
                guard context.scansLeft > 0 else { return start }
                let chunk = try scan.chunk(from: start)
                for key in chunk.keys { guard try take(key) else { return key } }
                context.scansLeft -= chunk.scanned
                next = chunk.next
            }
        }
        return nil
    }
}

/// Finds the levels that may pass a filter, in chunks; pending changes can make a level match or not.
private struct LevelScan {
    /// The maximum number of rows that are scanned for one chunk, so that a page that fills early costs little.
    private static let chunkRows = 2_048

    private let context: ListContext
    private let boundary: Statement
    private let matches: Statement
    /// The scan of the minimums, if the filter depends on them.
    private let points: ReorderPointScan?
    private let pending: [LocationKey: [LevelKey]]

    init(_ filter: LevelFilter?, from first: LevelKey, _ context: ListContext) throws(DatabaseError)
    {
        self.context = context
        let rows = "\(filter?.source ?? "level WHERE 1") AND key BETWEEN ?1 AND ?2"
        boundary = try context.reader.prepare(
            "SELECT count(*), max(key) FROM (SELECT key FROM \(rows) ORDER BY key LIMIT ?3)"
        )
        let hasMeasuredItems = try context.reader.hasMeasuredItems()
        let condition = filter?.condition(hasMeasuredItems: hasMeasuredItems) ?? "1"
        matches = try context.reader.prepare("SELECT key FROM \(rows) AND \(condition)")
        points = filter?.usesMinimum == true ? try ReorderPointScan(context.reader) : nil
        var keys: [LevelKey] = []
        if let filter, let lowest = context.locations.first, let highest = context.locations.last {
            let start = StoreRecordKey.keyRange(min(max(lowest, first.location), highest))
                .lowerBound
            let end = StoreRecordKey.keyRange(highest).upperBound
            let measure = hasMeasuredItems ? LevelFilter.finestMeasure : .piece
            keys = try context.reader.overlay().keys(in: start...end) {
                filter.matches($0, in: measure)
            }
        }
        pending = Dictionary(grouping: keys, by: \.location)
    }

    /// Returns the sorted candidates among the next rows of one location, and the key after them if it may have more.
    func chunk(
        from start: LevelKey
    ) throws(DatabaseError) -> (keys: [LevelKey], scanned: Int, next: LevelKey?) {
        let limit = min(Self.chunkRows, context.scansLeft)
        let end = StoreRecordKey.keyRange(start.location).upperBound
        boundary.bind(values: start.rawValue, end, limit)
        defer { boundary.reset() }
        _ = try boundary.step()
        let scanned = Int(boundary.integer(0))
        let last = scanned < limit ? end : boundary.unsigned(1)
        matches.bind(values: start.rawValue, last)
        let changed = (pending[start.location] ?? []).filter { $0 >= start && $0.rawValue <= last }
        var minimums: [(key: LevelKey, minimum: Quantity)] = []
        try points?.forEach(in: start.rawValue...last) { minimums.append(($0, $1.minimum)) }
        var found = try matches.keys().map(LevelKey.init(rawValue:))
        for (key, minimum) in minimums where try context.reader.level(key).sellable <= minimum {
            found.append(key)
        }
        let keys = Set(found + changed).sorted()
        return (keys, scanned, last < end ? LevelKey(rawValue: last + 1) : nil)
    }
}
