import Ledger
import LedgerDatabase
import SQLiteSupport

/// The searches that use a ``CatalogueIndex``; call them within a read transaction at `position`.
extension ItemSearcher {
    func refinedPage(
        _ query: ItemSearch,
        _ words: [String],
        at position: Position
    ) throws -> ItemPage {
        let after = try query.pageToken.map { try PageToken.number($0, query.fingerprint) } ?? 0
        let found = try find(query, words, after: Int(clamping: after), at: position)
        var page = PageRows<Item>(query.pageSize, reader.limits)
        var byProduct: [String: [Item]] = [:]
        for key in found.keys where !page.isFull {
            let item = try existingItem(key)
            page.append(item)
            guard query.groupsProducts, !item.product.isEmpty else { continue }
            let variants = try variants(of: item.product, query)
            byProduct[item.product] = variants
            page.charge(for: variants)
        }
        var result = ItemPage(items: page.rows, nextPageToken: nil, variants: byProduct)
        if page.rows.count < found.keys.count {
            let last = UInt64(found.keys[page.rows.count - 1])
            result.nextPageToken = PageToken(fingerprint: query.fingerprint, number: last).text
        }
        if query.wantsFacets { result.facets = found.facets }
        return result
    }

    /// Returns the first variants of a product whose state and measure suit the search, as many as fit into a page.
    func variants(of product: String, _ query: ItemSearch) throws(DatabaseError) -> [Item] {
        var variants = PageRows<Item>(ItemSearch.variantsMax, reader.limits)
        for key in try keys(ofProduct: product) where !variants.isFull {
            let item = try existingItem(key)
            if query.includes(item) { variants.append(item) }
        }
        return variants.rows
    }

    private func keys(ofProduct product: String) throws(DatabaseError) -> [Int] {
        let statement = try reader.prepare(
            "SELECT item FROM item_field WHERE name = 'product' AND value = ?1 ORDER BY item"
        )
        return try statement.bind(values: product).integers()
    }

    private func existingItem(_ key: Int) throws(DatabaseError) -> Item {
        guard let item = try reader.item(ItemKey(UInt32(key))) else {
            throw DatabaseError(.corrupt, "item \(key) is missing from the database")
        }
        return item
    }

    /// Returns only the facets of a search, for when SQLite supplies the page of items.
    func facets(
        _ query: ItemSearch,
        _ words: [String],
        at position: Position
    ) throws(DatabaseError) -> [Attribute] {
        try find(query, words, after: 0, at: position).facets
    }

    private func find(
        _ query: ItemSearch,
        _ words: [String],
        after: Int,
        at position: Position
    ) throws(DatabaseError) -> (keys: [Int], facets: [Attribute]) {
        let index = try catalogueIndex(at: position)
        let fingerprint = query.cacheKey(after: after)
        let result: SearchResult
        if let cached = index.cache[fingerprint] {
            result = cached
        } else {
            // A damaged full-text index may return the key of an item that doesn't exist.
            let candidates =
                try candidates(query, words)?.filter(index.rows.indices.contains) ?? index.keys
            result = index.find(query, among: candidates, after: after)
            index.cache.insert(result, for: fingerprint)
        }
        return (result.keys, result.facets.map(index.numbers.attribute))
    }

    /// Returns the reader's index, brought up to date or rebuilt.
    private func catalogueIndex(at position: Position) throws(DatabaseError) -> CatalogueIndex {
        // Detach the index while updating it, so that an error drops it instead of leaving it half updated.
        var cached = reader.searchIndex.take() as? CatalogueIndex
        if cached?.needsRebuild == true { cached = nil }
        try cached?.advance(to: position, by: reader.itemEdits)
        let index = if let cached { cached } else { try CatalogueIndex(reader, at: position) }
        reader.searchIndex = index
        return index
    }

    /// Returns the sorted keys of the items that match the words, SKU prefix and product, or nil without any.
    private func candidates(_ query: ItemSearch, _ words: [String]) throws(DatabaseError) -> [Int]?
    {
        var bySKU: [Int]?
        if let prefix = query.skuPrefix, !prefix.isEmpty { bySKU = try keys(fromSKU: prefix) }
        if let product = query.product {
            let variants = try keys(ofProduct: product)
            bySKU = bySKU.map { variants.filter(Set($0).contains) } ?? variants
        }
        guard !words.isEmpty else { return bySKU.map(Self.ordered) }
        let match = try TextMatch(words, isForgiving: query.isForgiving, in: reader)
        let matches = try reader.prepare(
            "SELECT rowid FROM item_search WHERE item_search MATCH ?1 ORDER BY rowid"
        )
        var found = try matches.bind(values: match.expression).integers()
        if !match.prefixes.isEmpty {
            for prefix in match.prefixes { found += try keys(fromSKU: prefix) }
            found = Self.ordered(found)
        }
        return bySKU.map { found.filter(Set($0).contains) } ?? found
    }

    private func keys(fromSKU prefix: String) throws(DatabaseError) -> [Int] {
        let statement = try reader.prepare(
            """
            SELECT key FROM item WHERE sku >= ?1 AND sku < ?2
            UNION ALL SELECT item FROM item_field WHERE name = 'alias' AND value >= ?1 AND value < ?2
            """
        )
        statement.bindPrefix(prefix, 1, 2)
        return try statement.integers()
    }

    /// Sorts and deduplicates keys with a bitmap, because a short prefix can match every item.
    private static func ordered(_ keys: [Int]) -> [Int] {
        var isThere = [Bool](repeating: false, count: (keys.max() ?? 0) + 1)
        for key in keys { isThere[key] = true }
        return isThere.indices.filter { isThere[$0] }
    }
}

extension Statement {
    /// Runs the statement, and returns the first column of every row.
    fileprivate func integers() throws(DatabaseError) -> [Int] { try all { Int($0.integer(0)) } }
}
