package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the items of a search, each with its stock at the list's locations.
///
/// In a grouped search, all variants of a product follow each other, and count once towards the page's size.
package struct ProductList: ListQuery {
    package struct Row: Equatable, Sendable {
        package var item: Item
        package var total: StockTotal
        /// The item's levels at those of ``ProductList/itemized`` that have one.
        package var levels: [Level]
    }

    package struct Level: Equatable, Sendable {
        package var site: Site
        package var level: StockLevel
    }

    /// The maximum number of locations whose levels a row has.
    package static let itemizedMax = 24

    /// The only item to list, whatever its state.
    package var sku: SKU?
    /// The search, whose page size and token are replaced by those of the request.
    package var search: ItemSearch
    /// The locations whose levels each row has beside its total; those that the list doesn't cover are left out.
    package var itemized: [LocationID] = []

    package init(sku: SKU? = nil, search: ItemSearch = ItemSearch()) {
        self.sku = sku
        self.search = search
    }

    package var needsSearchIndex: Bool { sku == nil && search.needsIndex }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let shown = Set(try itemized.map(context.reader.knownLocation))
        if let sku {
            guard let found = try context.reader.item(sku) else {
                throw LedgerQueryError.itemNotFound(sku)
            }
            return context.page([try row(found.item, showing: shown, context)])
        }
        var search = search
        let affordable = context.scansLeft / max(1, context.locations.count)
        search.pageSize = max(1, min(context.request.size, affordable))
        search.pageToken = context.request.token
        let found = try ItemSearcher(context.reader).search(search).page
        let items = found.items.flatMap { item -> [Item] in
            // The list of a product's variants is limited, so it may lack the one that matched.
            let variants = found.variants[item.product] ?? []
            return variants.contains { $0.sku == item.sku } ? variants : variants + [item]
        }
        let rows = try items.map { try row($0, showing: shown, context) }
        return ListPage(rows: rows, nextPageToken: found.nextPageToken, time: context.now)
    }

    private func row(
        _ item: Item,
        showing shown: Set<LocationKey>,
        _ context: ListContext
    ) throws -> Row {
        var row = Row(item: item, total: StockTotal(), levels: [])
        for (key, level) in try context.levels(of: try context.reader.knownItem(item.sku)) {
            try row.total.add(level)
            guard shown.contains(key.location) else { continue }
            row.levels.append(Level(site: try context.site(key.location), level: level))
        }
        return row
    }
}

/// Lists the prices and attributes that locations override, by location and then by item.
package struct OfferList: ListQuery {
    package struct Row: Equatable, Sendable {
        package var offer: Offer
        package var title: String
        package var measure: Measure
    }

    package var sku: SKU?

    package init(sku: SKU? = nil) { self.sku = sku }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let first = LevelKey(rawValue: try context.cursor()?[0] ?? 0)
        let item = try sku.map(context.reader.knownItem)
        let statement = try context.reader.prepare(
            "SELECT key, body FROM offer WHERE key BETWEEN ?1 AND ?2 ORDER BY key"
        )
        var rows: [Row] = []
        for location in context.locations where location >= first.location {
            let start = max(first, LevelKey(location: location, item: item ?? ItemKey(0)))
            let end = LevelKey(location: location, item: item ?? ItemKey(.max))
            statement.bind(values: start.rawValue, end.rawValue)
            defer { statement.reset() }
            while try statement.step() {
                let key = LevelKey(rawValue: statement.unsigned(0))
                guard !context.isFull(rows) else { return context.page(rows, next: [key.rawValue]) }
                let offer = try RowReader.offer(statement, 1)
                context.decodesLeft -= 1 + offer.attributes.count
                let item = try context.label(key.item)
                rows.append(Row(offer: offer, title: item.title, measure: item.measure))
            }
        }
        return context.page(rows)
    }
}
