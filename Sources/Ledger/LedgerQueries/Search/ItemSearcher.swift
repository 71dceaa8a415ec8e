import Barcodes
package import Ledger
package import LedgerDatabase
import SQLiteSupport

/// Finds items by words of their titles and options, by SKU prefix or by barcode.
///
/// A search by prefix alone is ordered by SKU, and any other by creation. Both orders are the same on every node, and a
/// page continues after a key, so its cost does not depend on earlier pages. Other orders, filters and facets examine
/// every match, using a ``CatalogueIndex``.
package struct ItemSearcher {
    let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// Returns a page of matching items, and the log position at which it was read.
    package func search(
        _ query: ItemSearch
    ) throws(LedgerQueryError) -> (page: ItemPage, position: Position) {
        try LedgerQueryError.checkPageSize(query.pageSize, max: ItemSearch.pageSizeMax)
        let words = try query.words()
        let prefix = query.skuPrefix ?? ""
        // Append a character before validating, because a prefix may end with a space but a SKU may not.
        guard prefix.isEmpty || SKU(prefix.utf8.count < 64 ? prefix + "-" : prefix) != nil else {
            throw .malformed(field: "sku_prefix", reason: "must be the beginning of a SKU")
        }
        return try reader.runQuery {
            let position = try reader.header().ledger.position
            if let item = try item(withCode: query.text) ?? item(labelled: query),
                item.sku.text.hasPrefix(prefix),
                query.includes(item)
            {
                var page = ItemPage(items: [item], nextPageToken: nil)
                if query.wantsFacets { page.facets = [] }
                if query.groupsProducts, !item.product.isEmpty {
                    page.variants[item.product] = try variants(of: item.product, query)
                }
                return (page, position)
            }
            // Text of signs alone has no words to look up, and would otherwise match every item.
            if words.isEmpty, query.text?.allSatisfy(\.isWhitespace) == false {
                let facets: [Attribute]? = query.wantsFacets ? [] : nil
                return (ItemPage(items: [], nextPageToken: nil, facets: facets), position)
            }
            if query.isRefined {
                return (try refinedPage(query, words, at: position), position)
            }
            var page =
                words.isEmpty && !prefix.isEmpty
                ? try pageBySKU(query, prefix) : try page(query, words, prefix)
            if query.wantsFacets { page.facets = try facets(query, words, at: position) }
            return (page, position)
        }
    }

    private func item(labelled query: ItemSearch) throws(DatabaseError) -> Item? {
        guard let text = query.text, !query.scaleLabels.isEmpty,
            let label = Barcode(text, layouts: ScaleLayout.list(query.scaleLabels)).scaleLabel,
            let key = try reader.rows.laterFields.holder(of: ItemCode(scaleCode: "\(label.item)"))
        else { return nil }
        return try reader.rows.item(key)
    }

    private func item(withCode text: String?) throws(DatabaseError) -> Item? {
        guard let words = text?.split(separator: " "), !words.isEmpty else { return nil }
        for code in Barcode(words.joined(separator: " ")).candidates where !code.contains(" ") {
            if let key = try reader.rows.laterFields.holder(of: ItemCode(code)) {
                return try reader.rows.item(key)
            }
        }
        return nil
    }

    private func page(_ query: ItemSearch, _ words: [String], _ prefix: String) throws -> ItemPage {
        let fingerprint = query.fingerprint
        let after = try query.pageToken.map { try PageToken.number($0, fingerprint) } ?? 0
        let (source, key) =
            words.isEmpty
            ? ("item i WHERE 1", "i.key")
            : ("item_search s JOIN item i ON i.key = s.rowid WHERE item_search MATCH ?3", "s.rowid")
        let statement = try reader.prepare(
            """
            SELECT \(ItemColumns.names(of: "i")), i.key FROM \(source) \(query.filterClause)
            \(prefix.isEmpty ? "" : "AND sku >= ?4 AND sku < ?5")
            AND \(key) > ?1 ORDER BY \(key) LIMIT ?2
            """
        )
        if !words.isEmpty {
            statement.bind(3, try TextMatch(words, isForgiving: false, in: reader).expression)
        }
        if !prefix.isEmpty { statement.bindPrefix(prefix, 4, 5) }
        statement.bind(values: min(after, UInt64(Int64.max)), query.pageSize + 1)
        var page = PageRows<Item>(query.pageSize, reader.limits)
        var last: UInt64 = 0
        while try statement.step() {
            guard !page.isFull else {
                let token = PageToken(fingerprint: fingerprint, number: last)
                return ItemPage(items: page.rows, nextPageToken: token.text)
            }
            last = statement.unsigned(6)
            page.append(try item(statement))
        }
        return ItemPage(items: page.rows, nextPageToken: nil)
    }

    private func pageBySKU(_ query: ItemSearch, _ prefix: String) throws -> ItemPage {
        let fingerprint = query.fingerprint
        let cursor = try query.pageToken.map { try PageToken.cursor($0, fingerprint) }
        let after = String(decoding: cursor ?? [], as: UTF8.self)
        let statement = try reader.prepare(
            """
            SELECT \(ItemColumns.names), key FROM item i
            WHERE sku > ?1 AND sku >= ?3 AND sku < ?4 \(query.filterClause)
            ORDER BY sku LIMIT ?2
            """
        )
        statement.bind(values: after, query.pageSize + 1)
        statement.bindPrefix(prefix, 3, 4)
        var page = PageRows<Item>(query.pageSize, reader.limits)
        while try statement.step() {
            if page.isFull, let last = page.rows.last {
                let cursor = Array(last.sku.text.utf8)
                let token = PageToken(fingerprint: fingerprint, cursor: cursor)
                return ItemPage(items: page.rows, nextPageToken: token.text)
            }
            page.append(try item(statement))
        }
        return ItemPage(items: page.rows, nextPageToken: nil)
    }

    /// Reads an item from the statement's current row, which has the item in columns 0 to 5 and its key in column 6.
    private func item(_ statement: Statement) throws(DatabaseError) -> Item {
        let key = statement.itemKey(6)
        return try reader.rows.item(key, in: statement)
    }
}

extension ItemSearch {
    fileprivate var filterClause: String {
        let active = Item.State.active.rawValue
        return (includesArchived ? "" : "AND state = \(active) ")
            + (includesActive ? "" : "AND state <> \(active) ")
    }
}

extension Statement {
    /// Binds the lower and upper bounds of the strings that start with `prefix` to two parameters.
    func bindPrefix(_ prefix: String, _ first: Int32, _ end: Int32) {
        bind(first, prefix)
        bind(end, ItemSearch.end(ofPrefix: prefix))
    }
}
