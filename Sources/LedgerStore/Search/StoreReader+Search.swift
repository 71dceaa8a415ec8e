package import Ledger

/// Items by words of their titles and by the beginnings of their SKUs; a code finds its item alone.
///
/// With words, or without anything, in the order of their creation; by SKU alone, in the order of SKUs. Both are
/// the same on every node, and a page's cost is its own: pages go on behind a key, not at an offset.
extension StoreReader {
    /// A page of items, and the position that it is as of.
    package func search(
        _ query: ItemSearch
    ) throws(QuestionError) -> (page: ItemPage, position: Position) {
        guard (1...ItemSearch.pageSizeMax).contains(query.pageSize) else {
            throw .malformed(
                field: "page_size",
                reason: "must be 1 to \(ItemSearch.pageSizeMax)"
            )
        }
        let match = try query.matchExpression()
        let prefix = query.skuPrefix ?? ""
        // A letter more, since a SKU can go on where it can't end: after a blank.
        guard prefix.isEmpty || SKU(prefix.utf8.count < 64 ? prefix + "-" : prefix) != nil else {
            throw .malformed(field: "sku_prefix", reason: "must be the beginning of a SKU")
        }
        return try asking { reader in
            let position = try reader.header().ledger.position
            if let item = try reader.item(withCode: query.text), item.sku.text.hasPrefix(prefix),
                item.state == .active || query.includesArchived
            {
                return (ItemPage(items: [item], nextPageToken: nil), position)
            }
            let page =
                match == nil && !prefix.isEmpty
                ? try reader.pageBySKU(query, prefix)
                : try reader.pageByKey(query, match, prefix)
            return (page, position)
        }
    }

    private func item(withCode text: String?) throws(StoreError) -> Item? {
        guard let words = text?.split(separator: " "), words.count == 1,
            let key = try rows.laterFields?.holder(of: ItemCode(String(words[0])))
        else { return nil }
        return try rows.item(key)
    }

    private func pageByKey(
        _ query: ItemSearch,
        _ match: String?,
        _ prefix: String
    ) throws -> ItemPage {
        let fingerprint = query.fingerprint
        let after = try query.pageToken.map { try PageToken.number($0, fingerprint) } ?? 0
        let (source, key) =
            match == nil
            ? ("item i", "i.key") : ("item_search s JOIN item i ON i.key = s.rowid", "s.rowid")
        var conditions = ["\(key) > ?1"]
        if match != nil { conditions.append("item_search MATCH ?3") }
        if !query.includesArchived {
            conditions.append("i.state = \(Item.State.active.rawValue)")
        }
        if !prefix.isEmpty { conditions.append("i.sku >= ?4 AND i.sku < ?5") }
        let statement = try prepare(
            """
            SELECT \(ItemColumns.names(of: "i")), i.key FROM \(source)
            WHERE \(conditions.joined(separator: " AND ")) ORDER BY \(key) LIMIT ?2
            """
        )
        statement.bind(1, min(after, UInt64(Int64.max)))
        statement.bind(2, Int64(query.pageSize) + 1)
        if let match { statement.bind(3, match) }
        if !prefix.isEmpty { statement.bindPrefix(prefix, 4, 5) }
        var items: [Item] = []
        var last: UInt64 = 0
        while try statement.step() {
            guard items.count < query.pageSize else {
                let token = PageToken(fingerprint: fingerprint, number: last)
                return ItemPage(items: items, nextPageToken: token.text)
            }
            last = statement.unsigned(6)
            items.append(try item(statement))
        }
        return ItemPage(items: items, nextPageToken: nil)
    }

    private func pageBySKU(_ query: ItemSearch, _ prefix: String) throws -> ItemPage {
        let fingerprint = query.fingerprint
        var after = ""
        if let text = query.pageToken {
            do throws(PageToken.Flaw) {
                let token = try PageToken(text, fingerprint: fingerprint)
                after = String(decoding: token.place, as: UTF8.self)
            } catch {
                throw QuestionError.malformed(field: "page_token", reason: error.reason)
            }
        }
        let states =
            query.includesArchived ? "" : "AND state = \(Item.State.active.rawValue)"
        let statement = try prepare(
            """
            SELECT \(ItemColumns.names), key FROM item
            WHERE sku > ?1 AND sku >= ?3 AND sku < ?4 \(states)
            ORDER BY sku LIMIT ?2
            """
        )
        statement.bind(1, after)
        statement.bind(2, Int64(query.pageSize) + 1)
        statement.bindPrefix(prefix, 3, 4)
        var items: [Item] = []
        while try statement.step() {
            if items.count == query.pageSize, let last = items.last {
                let place = Array(last.sku.text.utf8)
                let token = PageToken(fingerprint: fingerprint, place: place)
                return ItemPage(items: items, nextPageToken: token.text)
            }
            items.append(try item(statement))
        }
        return ItemPage(items: items, nextPageToken: nil)
    }

    /// The item in the columns 0 to 5, its key in column 6.
    private func item(_ statement: Statement) throws(StoreError) -> Item {
        let key = ItemKey(UInt32(truncatingIfNeeded: statement.integer(6)))
        return try rows.item(key, in: statement)
    }
}

extension Statement {
    /// Binds the bounds of what begins with a prefix.
    fileprivate func bindPrefix(_ prefix: String, _ first: Int32, _ end: Int32) {
        bind(first, prefix)
        bind(end, ItemSearch.end(ofPrefix: prefix))
    }
}
